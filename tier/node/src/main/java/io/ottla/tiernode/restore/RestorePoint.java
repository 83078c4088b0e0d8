package io.ottla.tiernode.restore;

import io.ottla.tier.format.Manifest;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.state.CopyRules;
import io.ottla.tier.work.BackupSettings;
import io.ottla.tiernode.job.Steps;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

/**
 * Up to when restored topics are whole, and the offsets from which their groups repeat work and skip none (safety rule D3). A job that went
 * on from a later offset would never write the output that the store lacks.
 *
 * @param saved the lost cluster's states, the newest first
 */
record RestorePoint(SavedStates states, List<RestorePoint.Saved> saved) {

    static final String REPARTITION = "-repartition";

    /** A state with its tiered topics, by their folders, and the log ends of those that had no copy, by their names. */
    record Saved(StateIndex index, Map<String, StatePart.Tiered> topics, Map<String, List<Long>> uncopied) {}

    /** Reads the saved states, except those of the cluster that has this store id. */
    static RestorePoint of(SavedStates states, String ownStoreId) throws IOException {
        List<Saved> saved = new ArrayList<>();
        for (StateIndex index : states.allExcept(ownStoreId)) {
            Map<String, List<Long>> uncopied = new HashMap<>();
            states.visit(index, StateIndex.Kind.UNTIERED_TOPICS, part -> {
                part.untieredTopics().forEach(name -> uncopied.put(name, List.of(Long.MAX_VALUE)));
                part.untieredEnds().forEach(one -> uncopied.put(one.name(), one.logEnds()));
            });
            saved.add(new Saved(index, states.tieredTopics(Optional.of(index)), uncopied));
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

    /** Takes saved offsets back. */
    interface Rewinding {
        /**
         * The offset from which the group skips no work, with the metadata of the same state. Empty if it had none there yet, so that it
         * must read all.
         */
        Optional<StatePart.Offset> of(StatePart.Group group, StatePart.Offset newest);
    }

    /**
     * The newest state whose records are all in the store. Streams deletes a repartition topic's records once it has read them, often
     * before they are copied. If a state has such records under way, an earlier state counts, whose records were all read by then.
     */
    Optional<Saved> chosen(Steps steps, Map<String, List<Long>> ends, List<FoundTopic> found) throws IOException {
        List<Saved> stored = saved.stream()
                .dropWhile(state ->
                        !isStored(state, ends) || found.stream().anyMatch(topic -> lacksRecordsOf(state, topic)))
                .toList();
        List<FoundTopic> purged = found.stream()
                .filter(one -> one.isBackup() && one.name().endsWith(REPARTITION))
                .toList();
        if (stored.isEmpty() || purged.isEmpty()) {
            return stored.stream().findFirst();
        }
        Map<List<Object>, Long> read = new HashMap<>();
        visitOffsets(
                stored.get(0),
                (place, one) -> read.merge(List.of(one.topic(), one.partition()), one.offset(), Math::max));
        for (Saved state : stored) {
            if (purged.stream().noneMatch(topic -> isUnderWay(state, topic, read))) {
                return Optional.of(state);
            }
        }
        Saved oldest = stored.get(stored.size() - 1);
        purged.stream()
                .filter(topic -> isUnderWay(oldest, topic, read))
                .forEach(
                        topic -> steps.note(
                                "topic",
                                topic.name(),
                                "its application lagged, and has deleted records before they were copied. Its results may lack them, unless you reset it"));
        return Optional.of(oldest);
    }

    /** A state from before a topic's first copy does not say where its log ended, so only the time tells. */
    private boolean lacksRecordsOf(Saved state, FoundTopic topic) {
        return topic.isBackup()
                && state.uncopied().containsKey(topic.name())
                && wholeUntil(topic).toEpochMilli() < state.index().savedMs();
    }

    private static boolean isUnderWay(Saved state, FoundTopic topic, Map<List<Object>, Long> read) {
        List<Long> logEnds = Optional.ofNullable(state.topics().get(topic.folder()))
                .map(StatePart.Tiered::logEnds)
                .orElse(List.of());
        return topic.partitions().stream()
                .limit(logEnds.size())
                .anyMatch(one -> read.getOrDefault(List.of(topic.name(), one.partition()), 0L)
                        < Math.min(logEnds.get(one.partition()), one.pointer().start()));
    }

    /** The newest state with records or offsets that the logs lack now, and whose records they all have after a restore in place. */
    Optional<Saved> between(Map<TopicPartition, Long> now, Map<TopicPartition, Long> after) {
        return saved.stream()
                .filter(state -> (!isWithin(state, now)
                                || new StatePart.Untiered(
                                                Topic.GROUP_METADATA_TOPIC_NAME,
                                                state.uncopied()
                                                        .getOrDefault(Topic.GROUP_METADATA_TOPIC_NAME, List.of()))
                                        .isAheadOf(now))
                        && isWithin(state, after))
                .findFirst();
    }

    private static boolean isWithin(Saved state, Map<TopicPartition, Long> ends) {
        Map<String, List<Long>> then = new HashMap<>(state.uncopied());
        state.topics().values().forEach(one -> then.put(one.name(), one.logEnds()));
        return then.entrySet().stream()
                .filter(one -> !CopyRules.isRewrittenAtStart(one.getKey()) && !BackupSettings.isState(one.getKey()))
                .allMatch(one -> IntStream.range(0, one.getValue().size())
                        .allMatch(number -> one.getValue().get(number)
                                <= ends.getOrDefault(new TopicPartition(one.getKey(), number), 0L)));
    }

    Optional<Saved> oldest() {
        return saved.stream().reduce((newer, older) -> older);
    }

    /** Whether the topics end where their logs did at the newest state, and the groups get their offsets from that. */
    boolean isExact(Optional<Saved> chosen, List<FoundTopic> found) {
        return chosen.equals(saved.stream().findFirst())
                && chosen.isPresent()
                && found.stream()
                        .allMatch(topic -> topic.ends()
                                .equals(Optional.ofNullable(
                                                chosen.get().topics().get(topic.folder()))
                                        .map(StatePart.Tiered::logEnds)
                                        .orElse(List.of())));
    }

    /** Goes back to a {@link #chosen} state, or else to the oldest, and tells which. */
    Rewinding rewinding(Steps steps, Optional<Saved> stored) throws IOException {
        if (saved.isEmpty() || stored.equals(Optional.of(saved.get(0)))) {
            return (group, newest) -> Optional.of(newest);
        }
        Saved chosen = stored.orElse(saved.get(saved.size() - 1));
        steps.note(
                "state",
                "",
                "groups get their offsets of "
                        + Instant.ofEpochMilli(chosen.index().savedMs())
                        + (stored.isPresent()
                                ? ", because the store lacks later records. They repeat work, and skip none"
                                : ", the oldest that the store has. It lacks records from before then, so reset the groups that wrote those"));
        Map<List<Object>, StatePart.Offset> least = new HashMap<>();
        visitOffsets(chosen, least::put);
        Map<List<Object>, StatePart.Offset> then = Map.copyOf(least);
        // A group that was reset since then had that work still to do.
        for (Saved later : saved.subList(0, saved.indexOf(chosen))) {
            visitOffsets(
                    later,
                    (place, one) -> least.computeIfPresent(
                            place, (same, known) -> one.offset() < known.offset() ? one : known));
        }
        return (group, newest) -> {
            List<Object> place = place(group, newest);
            StatePart.Offset safe = least.get(place);
            if (safe == null || !group.share()) {
                return Optional.ofNullable(safe);
            }
            // The job of a letter that was handled later may have failed again, and the store may lack its new letter.
            String handled = Objects.requireNonNull(then.get(place)).metadata();
            return Optional.of(
                    new StatePart.Offset(safe.topic(), safe.topicId(), safe.partition(), safe.offset(), handled));
        };
    }

    private void visitOffsets(Saved state, BiConsumer<List<Object>, StatePart.Offset> visitor) throws IOException {
        states.visit(
                state.index(),
                StateIndex.Kind.GROUPS,
                part -> part.groups()
                        .forEach(group -> group.offsets().forEach(one -> visitor.accept(place(group, one), one))));
    }

    private static List<Object> place(StatePart.Group group, StatePart.Offset offset) {
        return List.of(group.name(), offset.topic(), offset.topicId(), offset.partition());
    }

    private static boolean isStored(Saved state, Map<String, List<Long>> ends) {
        return state.topics().entrySet().stream().allMatch(topic -> {
            List<Long> stored = ends.get(topic.getKey());
            return stored == null
                    || IntStream.range(0, topic.getValue().logEnds().size())
                            .allMatch(number ->
                                    topic.getValue().isWithin(number, number < stored.size() ? stored.get(number) : 0));
        });
    }
}
