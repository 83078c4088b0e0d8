package io.ottla.tier.restore;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.TierChange;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.TakeOver;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the store has of one topic.
 *
 * @param folder the topic's folder
 * @param newest the manifest that was written last; it has the topic's name and settings
 * @param partitions partition n at index n
 */
public record FoundTopic(String folder, Manifest newest, List<FoundPartition> partitions) {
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

    /** Puts the object that limits a take-over to what was found. It must be there before the topic is created. */
    public void markTakenOver(ObjectStore store) throws IOException {
        TakeOver taken = new TakeOver(
                partitions.stream().map(one -> one.pointer().version()).toList());
        store.put(Keys.takeOver(folder), Content.of(TierCodec.encode(taken)));
    }

    /** The change that creates this topic. With {@code takeOver} the cluster owns the objects from then on, and deletes them as they expire. */
    public TierChange.Restore restore(boolean takeOver) {
        return restore(takeOver, newest.topic().replicationFactor());
    }

    /** The same with another replication factor. */
    public TierChange.Restore restore(boolean takeOver, int replicas) {
        TopicFacts facts = newest.topic();
        return new TierChange.Restore(
                new Controller.NewTopic(name(), partitions.size(), replicas, Map.of(), facts.settings()),
                partitions.stream().map(FoundPartition::pointer).toList(),
                partitions.stream().mapToInt(FoundPartition::highestEpoch).max().orElse(0),
                takeOver ? folders() : List.of());
    }

    /** Its folder, and those that it has taken over. */
    public List<String> folders() {
        return Stream.concat(Stream.of(folder), newest.adopted().stream()).toList();
    }
}
