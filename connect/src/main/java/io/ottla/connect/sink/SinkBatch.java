package io.ottla.connect.sink;

import io.ottla.connect.offsets.state.SinkProgress;
import io.ottla.connect.pipeline.Culprits;
import io.ottla.connect.state.Culprit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The records that a sink task has yet to accept. A batch on which an earlier run has failed is offered record by record.
 * That finds the record, and tells it from an outage, in which the first one fails.
 */
final class SinkBatch {
    private final List<SinkRecord> records = new ArrayList<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private final Optional<Culprit> suspect;
    private final boolean buffers;
    private boolean suspected;
    private boolean hasAcceptedSuspect;
    private Map<TopicPartition, Culprit.Span> lastAccepted = Map.of();

    /** A task that {@code buffers} may write a record, and fail on it, in a later call than the one that gave it. */
    SinkBatch(Optional<Culprit> suspect, boolean buffers) {
        this.buffers = buffers;
        this.suspect = suspect;
    }

    /** Adds what remains of the polled records after the transforms. */
    void add(List<SinkRecord> converted, ConsumerRecords<byte[], byte[]> polled) {
        records.addAll(converted);
        for (TopicPartition partition : polled.partitions()) {
            // An interceptor may drop the next offsets.
            var ofPartition = polled.records(partition);
            if (!ofPartition.isEmpty()) {
                ends.put(partition, ofPartition.get(ofPartition.size() - 1).offset() + 1);
            }
        }
        polled.nextOffsets().forEach((partition, next) -> ends.merge(partition, next.offset(), Math::max));
        suspected |= !converted.isEmpty()
                && suspect.filter(earlier -> earlier.overlaps(Culprits.of(spans(converted))))
                        .isPresent();
    }

    /** The records to offer next. */
    List<SinkRecord> next() {
        return List.copyOf(isSuspected() ? records.subList(0, 1) : records);
    }

    /** The task has accepted what {@link #next} gave. */
    void accept(List<SinkRecord> offered, SinkProgress<TopicPartition> progress) {
        hasAcceptedSuspect |= isSuspected();
        records.subList(0, offered.size()).clear();
        Map<TopicPartition, Culprit.Span> accepted = spans(offered);
        lastAccepted = accepted.isEmpty() ? lastAccepted : accepted;
        accepted.forEach((partition, span) -> {
            progress.accept(partition, span.last());
            progress.deliver(partition, span.last() + 1);
        });
        if (records.isEmpty()) {
            ends.forEach(progress::deliver);
            ends.clear();
            suspected = false;
        }
    }

    void remove(TopicPartition partition) {
        ends.remove(partition);
        records.removeIf(record -> partitionOf(record).equals(partition));
    }

    int size() {
        return records.size();
    }

    boolean isSuspected() {
        return suspected && !records.isEmpty();
    }

    /**
     * Whether a put that has just returned shows that suspected records get written. One that buffers shows that only in the next call,
     * and only if it has stored something in this run: a buffer fills during an outage too.
     */
    boolean provesWriting(SinkProgress<TopicPartition> progress) {
        return isSuspected() && (!buffers || (hasAcceptedSuspect && progress.hasStored()));
    }

    /**
     * What a put of these records has failed on. With a buffer, that may be any record since the last flush. The next run knows
     * the failure again by the last two calls alone, because it offers those records one by one.
     */
    Optional<Culprit> culprit(List<SinkRecord> offered, SinkProgress<TopicPartition> progress) {
        Map<TopicPartition, Culprit.Span> range = spans(offered);
        List<Culprit.Span> recent = new ArrayList<>(range.values());
        if (buffers) {
            Map<TopicPartition, Long> delivered = progress.delivered();
            progress.firstUnflushed().forEach((partition, first) -> {
                Culprit.Span given = range.get(partition);
                long last = given == null ? delivered.getOrDefault(partition, first + 1) - 1 : given.last();
                range.put(partition, new Culprit.Span(partition, first, last));
                Optional.ofNullable(lastAccepted.get(partition)).ifPresent(recent::add);
            });
        }
        return range.isEmpty()
                ? Optional.empty()
                : Optional.of(new Culprit(Culprits.of(range).text(), recent));
    }

    /** The records of one partition follow each other. */
    private static Map<TopicPartition, Culprit.Span> spans(List<SinkRecord> records) {
        Map<TopicPartition, Culprit.Span> spans = new LinkedHashMap<>();
        for (int first = 0, last = 0; last < records.size(); last++) {
            SinkRecord record = records.get(last);
            if (last + 1 == records.size() || !samePartition(record, records.get(last + 1))) {
                TopicPartition partition = partitionOf(record);
                spans.put(
                        partition,
                        new Culprit.Span(
                                partition, records.get(first).originalKafkaOffset(), record.originalKafkaOffset()));
                first = last + 1;
            }
        }
        return spans;
    }

    private static boolean samePartition(SinkRecord one, SinkRecord other) {
        return one.originalKafkaPartition().equals(other.originalKafkaPartition())
                && one.originalTopic().equals(other.originalTopic());
    }

    private static TopicPartition partitionOf(SinkRecord record) {
        return new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
    }
}
