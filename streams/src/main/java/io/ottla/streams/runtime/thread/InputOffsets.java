package io.ottla.streams.runtime.thread;

import io.ottla.streams.task.OffsetMetadata;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** How far the inputs of an active task are fetched and committed. Any thread may read the committed offsets and the lag. */
final class InputOffsets {
    /** What Kafka Streams reports for an offset that is not known yet. */
    private static final long UNKNOWN = -1;

    private final Set<TopicPartition> inputs;
    private final Map<TopicPartition, OffsetAndMetadata> committed = new ConcurrentHashMap<>();
    private final Map<TopicPartition, OffsetAndMetadata> fetched = new HashMap<>();
    private final Map<TopicPartition, Long> lastRecords = new ConcurrentHashMap<>();
    private final Map<TopicPartition, Long> ends = new ConcurrentHashMap<>();

    /** The first commit covers every input, so that the marks of this run replace those of the last. */
    private final Set<TopicPartition> unmarked;

    InputOffsets(Set<TopicPartition> inputs) {
        this.inputs = inputs;
        unmarked = new HashSet<>(inputs);
    }

    void startAt(TopicPartition input, OffsetAndMetadata offset) {
        committed.put(input, offset);
        fetched.put(input, offset);
    }

    Map<TopicPartition, OffsetAndMetadata> committed() {
        return committed;
    }

    /** Notes the offset behind a fetch, which may lie behind transaction markers. */
    void fetchedUpTo(TopicPartition input, OffsetAndMetadata next) {
        fetched.put(input, next);
    }

    void received(TopicPartition input, ConsumerRecord<?, ?> last) {
        lastRecords.put(input, last.offset());
        fetchedUpTo(input, new OffsetAndMetadata(last.offset() + 1, last.leaderEpoch(), ""));
    }

    /** Buffered records were discarded, so they no longer count as fetched. */
    void rewind() {
        fetched.putAll(committed);
    }

    void learnEnd(TopicPartition input, OptionalLong lag) {
        lag.ifPresent(behind ->
                ends.put(input, Objects.requireNonNull(fetched.get(input)).offset() + behind));
    }

    /**
     * The offsets that differ from the committed ones.
     *
     * @param processed the task's own offsets, which count while an input has buffered records
     */
    Map<TopicPartition, OffsetAndMetadata> uncommitted(
            Map<TopicPartition, OffsetAndMetadata> processed,
            Predicate<TopicPartition> buffered,
            OffsetMetadata.Marks marks) {
        Map<TopicPartition, OffsetAndMetadata> changed = new HashMap<>();
        committed.forEach((input, last) -> {
            OffsetAndMetadata own = processed.getOrDefault(input, last);
            OffsetAndMetadata at = buffered.test(input) ? own : Objects.requireNonNull(fetched.get(input));
            String metadata = OffsetMetadata.withMarks(
                    own.metadata(), input.partition() == 0 ? marks : marks.withoutChangelogs());
            OffsetAndMetadata next = new OffsetAndMetadata(at.offset(), at.leaderEpoch(), metadata);
            if (unmarked.contains(input) || !next.equals(last)) {
                changed.put(input, next);
            }
        });
        return changed;
    }

    void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        committed.replaceAll(offsets::getOrDefault);
        unmarked.clear();
    }

    /** The input offsets after the last commit, as of the last fetch. */
    long lag() {
        return committed.entrySet().stream()
                .mapToLong(input -> Math.max(
                        0,
                        ends.getOrDefault(input.getKey(), 0L) - input.getValue().offset()))
                .sum();
    }

    Map<TopicPartition, Long> committedOffsets() {
        return inputs.stream()
                .collect(Collectors.toUnmodifiableMap(
                        input -> input,
                        input -> Optional.ofNullable(committed.get(input))
                                .map(OffsetAndMetadata::offset)
                                .orElse(UNKNOWN)));
    }

    /** The offset of the last record that each input has delivered. */
    Map<TopicPartition, Long> lastOffsets() {
        return inputs.stream()
                .collect(Collectors.toUnmodifiableMap(
                        input -> input, input -> lastRecords.getOrDefault(input, UNKNOWN)));
    }
}
