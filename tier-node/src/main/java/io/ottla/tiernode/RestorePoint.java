package io.ottla.tiernode;

import io.ottla.tier.format.Manifest;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/**
 * Up to when restored topics are whole, and the offsets from which their groups repeat work and skip none (safety rule D3). A job that went
 * on from a later offset would never write the output that the store lacks.
 *
 * @param saved the lost cluster's states, the newest first
 */
record RestorePoint(SavedStates states, List<RestorePoint.Saved> saved) {

    /** A state with its tiered topics, by their folders. */
    record Saved(StateIndex index, Map<String, StatePart.Tiered> topics) {}

    /** Without the states of the cluster that has this store id. */
    static RestorePoint of(SavedStates states, String ownStoreId) throws IOException {
        List<Saved> saved = new ArrayList<>();
        for (StateIndex index : states.allExcept(ownStoreId)) {
            saved.add(new Saved(index, states.tieredTopics(Optional.of(index))));
        }
        return new RestorePoint(states, saved);
    }

    /** The topic with the folders that its states say it has taken over. A quiet topic's manifests may not say so. */
    FoundTopic withAdopted(FoundTopic topic) {
        return topic.owning(saved.stream()
                .flatMap(state -> Optional.ofNullable(state.topics().get(topic.folder())).stream())
                .flatMap(one -> one.adopted().stream())
                .toList());
    }

    /** A time before which no partition of the topic lacks a record. */
    Instant wholeUntil(FoundTopic topic) {
        return Instant.ofEpochMilli(topic.partitions().stream()
                .mapToLong(one -> wholeUntilMs(topic, one))
                .min()
                .orElse(0));
    }

    private long wholeUntilMs(FoundTopic topic, FoundPartition partition) {
        long wholeMs = partition.manifest().map(Manifest::wholeUntilMs).orElse(0L);
        for (Saved state : saved) {
            StatePart.Tiered then = state.topics().get(topic.folder());
            if (then != null
                    && partition.partition() < then.logEnds().size()
                    && then.isWithin(partition.partition(), partition.pointer().next())) {
                wholeMs = Math.max(wholeMs, state.index().savedMs());
            }
        }
        return wholeMs;
    }

    /**
     * Takes a group's offsets back to those of the newest state whose records are all restored, or else of the oldest. Tells the job which.
     *
     * @param ends where the restored records of each partition end
     * @param folders those of the restored topics
     */
    UnaryOperator<StatePart.Group> rewinding(Job job, Map<TopicPartition, Long> ends, Set<String> folders)
            throws IOException {
        Optional<Saved> stored =
                saved.stream().filter(state -> isRestored(state, ends, folders)).findFirst();
        if (saved.isEmpty()
                || stored.filter(state -> state.index().equals(saved.get(0).index()))
                        .isPresent()) {
            return group -> group;
        }
        Saved chosen = stored.orElse(saved.get(saved.size() - 1));
        job.note(
                "state",
                "",
                "groups get their offsets of "
                        + Instant.ofEpochMilli(chosen.index().savedMs())
                        + (stored.isPresent()
                                ? ", because the store lacks later records. They repeat work, and skip none"
                                : ", the oldest that the store has. It lacks records from before then, so reset the groups that wrote those"));
        Map<List<Object>, Long> earlier = new HashMap<>();
        // A group that is younger than the chosen state gets its oldest offsets.
        for (Saved state : saved.subList(1, saved.indexOf(chosen) + 1)) {
            states.visit(
                    state.index(),
                    StateIndex.Kind.GROUPS,
                    part -> part.groups()
                            .forEach(group -> group.offsets()
                                    .forEach(offset ->
                                            earlier.merge(place(group, offset), offset.offset(), Math::min))));
        }
        return group -> new StatePart.Group(
                group.name(),
                group.share(),
                group.offsets().stream()
                        .map(one -> new StatePart.Offset(
                                one.topic(),
                                one.topicId(),
                                one.partition(),
                                Math.min(one.offset(), earlier.getOrDefault(place(group, one), one.offset())),
                                one.metadata()))
                        .toList(),
                group.settings());
    }

    private static List<Object> place(StatePart.Group group, StatePart.Offset offset) {
        return List.of(group.name(), offset.topic(), offset.topicId(), offset.partition());
    }

    private static boolean isRestored(Saved state, Map<TopicPartition, Long> ends, Set<String> folders) {
        return folders.stream()
                .flatMap(folder -> Optional.ofNullable(state.topics().get(folder)).stream())
                .allMatch(topic -> IntStream.range(0, topic.logEnds().size())
                        .allMatch(number -> topic.isWithin(
                                number, ends.getOrDefault(new TopicPartition(topic.name(), number), 0L))));
    }
}
