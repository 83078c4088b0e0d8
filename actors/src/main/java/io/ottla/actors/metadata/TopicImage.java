package io.ottla.actors.metadata;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.ottla.actors.metadata.MetadataEvent.MirrorPartitionChange;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * One topic.
 *
 * @param name its name
 * @param id its id, never used again once the topic is deleted
 * @param partitions partition n at index n
 * @param replicationFactor what was asked for; placement is clamped to the brokers there are (safety rule C7)
 * @param mirror its part in a link, if it ever had one
 */
public record TopicImage(
        String name,
        Uuid id,
        List<PartitionImage> partitions,
        int replicationFactor,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<MirrorImage> mirror) {
    public TopicImage {
        partitions = List.copyOf(partitions);
    }

    /** The partition with this number, if there is one. */
    public Optional<PartitionImage> partition(int number) {
        return number >= 0 && number < partitions.size() ? Optional.of(partitions.get(number)) : Optional.empty();
    }

    /** How many replicas this partition is to have: as many as an operator gave it, else as many as were asked for the topic. */
    public int wantedReplicas(PartitionImage partition) {
        return partition.copies() > 0 ? partition.copies() : replicationFactor;
    }

    /** The most replicas that one of its partitions has, without those that are being added. */
    public int mostReplicas() {
        return partitions.stream()
                .mapToInt(one -> one.replicas().size() - one.addingReplicas().size())
                .max()
                .orElse(0);
    }

    /** The state of its mirror; WRITABLE for an ordinary topic. */
    public MirrorImage.State mirrorState() {
        return mirror.map(MirrorImage::state).orElse(MirrorImage.State.WRITABLE);
    }

    /** Why clients may not change its records or partitions; empty if they may. */
    public Optional<String> writeRefusal() {
        return mirror.flatMap(present -> present.writeRefusal(name));
    }

    TopicImage withMirror(MetadataEvent.MirrorChanged event) {
        List<PartitionImage> all = new ArrayList<>(partitions);
        List<MirroredPartition> states = new ArrayList<>(all.size());
        mirror.ifPresent(before -> states.addAll(before.partitions()));
        states.addAll(Collections.nCopies(all.size() - states.size(), MirroredPartition.NEW));
        for (MirrorPartitionChange change : event.changes()) {
            PartitionImage before = all.get(change.partition());
            all.set(change.partition(), before.skipLeaderEpochs(change.leaderEpoch() - before.leaderEpoch()));
            states.set(change.partition(), change.state());
        }
        MirrorImage after = new MirrorImage(event.link(), event.sourceTopicId(), event.state(), states);
        return new TopicImage(name, id, all, replicationFactor, Optional.of(after));
    }

    TopicImage withPartitionsAdded(List<PartitionImage> more) {
        List<PartitionImage> all = new ArrayList<>(partitions);
        all.addAll(more);
        return new TopicImage(name, id, all, replicationFactor, mirror);
    }

    /** The partitions that these changes name, changed; all of them are of this topic. */
    TopicImage withChanges(List<PartitionChange> changes) {
        List<PartitionImage> all = new ArrayList<>(partitions);
        changes.forEach(change ->
                all.set(change.partition(), all.get(change.partition()).after(change)));
        return new TopicImage(name, id, all, replicationFactor, mirror);
    }

    TopicImage withReplicationFactor(int changed) {
        return new TopicImage(name, id, partitions, changed, mirror);
    }

    TopicImage withLeaderEpoch(List<Integer> numbers, int leaderEpoch) {
        List<PartitionImage> all = new ArrayList<>(partitions);
        for (int number : numbers) {
            PartitionImage before = all.get(number);
            all.set(number, before.skipLeaderEpochs(leaderEpoch - before.leaderEpoch()));
        }
        return new TopicImage(name, id, all, replicationFactor, mirror);
    }

    TopicImage skipLeaderEpochs(int count) {
        return new TopicImage(
                name,
                id,
                partitions.stream().map(one -> one.skipLeaderEpochs(count)).toList(),
                replicationFactor,
                mirror);
    }
}
