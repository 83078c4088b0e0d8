package io.ottla.tier.restore;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.Retirement;
import io.ottla.tier.format.TakeOver;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * What the store has of one topic.
 *
 * @param folder the topic's folder
 * @param newest the manifest that was written last; it has the topic's name and settings
 * @param partitions partition n at index n
 * @param adopted the topic folders that it has taken over
 * @param mark says that a cluster has taken it over
 * @param retired says that its cluster only kept it
 */
public record FoundTopic(
        String folder,
        Manifest newest,
        List<FoundPartition> partitions,
        List<String> adopted,
        Optional<TakeOver> mark,
        Optional<Retirement> retired) {

    /** Whether it is the copy of a topic that was not tiered. A restore loads that onto the disks. */
    public boolean isBackup() {
        return newest.topic().backup().isPresent();
    }

    /** The id that the topic had. */
    public Uuid topicId() {
        return newest.topic().backup().map(TopicFacts.Backup::topicId).orElseGet(this::folderId);
    }

    /** The id that the metadata has its folder under. */
    public Uuid folderId() {
        return Keys.idOf(folder);
    }

    /** The ids of the keys that the topic's records need. */
    public Set<String> keyIds() {
        return Stream.concat(
                        newest.topic().backup().map(TopicFacts.Backup::keyId).filter(id -> !id.isEmpty()).stream(),
                        pointers().stream().flatMap(pointer -> pointer.totals().keyIds().stream()))
                .collect(Collectors.toSet());
    }

    /** A time before which its manifests lack no record. */
    long wholeUntilMs() {
        return partitions.stream()
                .mapToLong(one -> one.manifest()
                        .filter(any -> one.state() == FoundPartition.State.WHOLE)
                        .map(Manifest::wholeUntilMs)
                        .orElse(-1L))
                .min()
                .orElse(-1);
    }

    /** The topic's name. */
    public String name() {
        return newest.topic().name();
    }

    /** The partitions that keep the topic from being restored. */
    public List<FoundPartition> incomplete() {
        return partitions.stream()
                .filter(one -> one.state() == FoundPartition.State.INCOMPLETE)
                .toList();
    }

    /** The pointer of partition n at index n. */
    public List<TierPointer> pointers() {
        return partitions.stream().map(FoundPartition::pointer).toList();
    }

    /** How many offsets it has. */
    public long offsets() {
        return partitions.stream()
                .mapToLong(one -> one.pointer().next() - one.pointer().start())
                .sum();
    }

    /** The first offset that the store lacks of partition n at index n. */
    public List<Long> ends() {
        return partitions.stream().map(one -> one.pointer().next()).toList();
    }

    /** Puts the object that limits a take-over to what was found. It must be there before the topic is created. */
    public void markTakenOver(ObjectStore store, String owner) throws IOException {
        TakeOver taken = new TakeOver(
                partitions.stream().map(one -> one.pointer().version()).toList(), Optional.of(owner), ends());
        store.put(Keys.takeOver(folder), Content.of(TierCodec.encode(taken)));
    }

    /** The change that creates this topic. With {@code takeOver} the cluster owns the objects from then on, and deletes them as they expire. */
    public TierChange.Restore restore(boolean takeOver) {
        return restore(takeOver, newest.topic().replicationFactor());
    }

    /** Like {@link #restore(boolean)}, but with this replication factor. */
    public TierChange.Restore restore(boolean takeOver, int replicas) {
        TopicFacts facts = newest.topic();
        return new TierChange.Restore(
                new Controller.NewTopic(name(), partitions.size(), replicas, Map.of(), facts.settings()),
                pointers(),
                partitions.stream().mapToInt(FoundPartition::highestEpoch).max().orElse(0),
                takeOver ? folders() : List.of(),
                origin(),
                Optional.empty(),
                Optional.empty(),
                facts.backup().filter(copy -> !copy.keyId().isEmpty()).isPresent());
    }

    /** A copy of this topic under another name. The given settings override its own. */
    public FoundTopic as(String name, Map<String, String> changed) {
        TopicFacts was = newest.topic();
        Map<String, String> settings = new TreeMap<>(was.settings());
        settings.putAll(changed);
        return new FoundTopic(
                folder,
                newest.of(new TopicFacts(name, was.partitions(), was.replicationFactor(), settings, was.backup())),
                partitions,
                adopted,
                mark,
                retired);
    }

    /** A copy of this topic without the records from these offsets on. The offset of partition n is at index n. */
    public FoundTopic below(List<Long> ends) {
        return new FoundTopic(
                folder,
                newest,
                partitions.stream()
                        .map(one -> one.partition() < ends.size() ? one.below(ends.get(one.partition())) : one)
                        .toList(),
                adopted,
                mark,
                retired);
    }

    /** Its folder, and those that it has taken over. */
    public List<String> folders() {
        return Stream.concat(Stream.of(folder), adopted.stream()).toList();
    }

    /** A copy of this topic that is known to have taken these folders over too. */
    public FoundTopic owning(List<String> more) {
        return new FoundTopic(
                folder,
                newest,
                partitions,
                Stream.concat(adopted.stream(), more.stream()).distinct().toList(),
                mark,
                retired);
    }

    /** The topic folders that have its records, besides its own. */
    public List<String> needs() {
        return partitions.stream()
                .flatMap(one -> one.needs().stream())
                .filter(one -> !one.equals(folder))
                .distinct()
                .sorted()
                .toList();
    }

    /** The folders that a topic which is restored from this one may take over (safety rule D2). */
    private List<String> origin() {
        return Stream.of(folders(), needs(), newest.origin())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** Whether it ends later than another copy of its topic in some partition. */
    public boolean goesBeyond(FoundTopic other) {
        return partitions.stream()
                .anyMatch(one -> one.pointer().hasRecords()
                        && (one.partition() >= other.partitions.size()
                                || one.pointer().end()
                                        > other.partitions
                                                .get(one.partition())
                                                .pointer()
                                                .next()));
    }

    /** Whether it is whole and longer than another copy, which was not written since. */
    boolean continues(FoundTopic other) {
        return wholeUntilMs() >= 0
                && goesBeyond(other)
                && !other.goesBeyond(this)
                && other.partitions.stream()
                        .allMatch(one -> !one.pointer().hasRecords()
                                || one.pointer().lastEpoch()
                                        <= partitions
                                                .get(one.partition())
                                                .pointer()
                                                .lastEpoch());
    }
}
