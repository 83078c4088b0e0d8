package io.ottla.server.cli.records;

import io.ottla.records.search.Range;
import io.ottla.records.search.RangeReader;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.Present;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Reads the partitions of a topic up to their current end offsets, or follows them. */
final class TailReader {
    private static final Duration POLL = Duration.ofMillis(500);

    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Long> starts;
    private final Map<TopicPartition, Long> ends;

    private TailReader(Consumer<byte[], byte[]> consumer, List<TopicPartition> partitions) {
        this.consumer = consumer;
        this.starts = consumer.beginningOffsets(partitions);
        this.ends = consumer.endOffsets(partitions);
        consumer.assign(partitions);
    }

    /** A reader of a topic that must exist, of all its partitions or of one. */
    static TailReader of(
            ClusterOptions cluster, Consumer<byte[], byte[]> consumer, String topic, @Nullable Integer partition) {
        List<TopicPartition> all = partitions(cluster, consumer, topic);
        if (partition == null) {
            return new TailReader(consumer, all);
        }
        TopicPartition wanted = new TopicPartition(topic, partition);
        if (!all.contains(wanted)) {
            throw new CommandFailure(
                    "topic '" + topic + "' has partitions 0 to " + (all.size() - 1) + ", but no " + partition);
        }
        return new TailReader(consumer, List.of(wanted));
    }

    private static List<TopicPartition> partitions(
            ClusterOptions cluster, Consumer<byte[], byte[]> consumer, String topic) {
        List<PartitionInfo> found;
        try {
            found = consumer.partitionsFor(topic);
        } catch (UnknownTopicOrPartitionException e) {
            throw Topics.unknown(cluster, topic, e);
        }
        if (found.isEmpty()) {
            throw Topics.unknown(cluster, topic, new UnknownTopicOrPartitionException(topic));
        }
        return found.stream()
                .map(info -> new TopicPartition(topic, info.partition()))
                .sorted((a, b) -> Integer.compare(a.partition(), b.partition()))
                .toList();
    }

    /** Prints from the start on, to the present end or for ever, until the printer has enough. */
    void read(TailStart start, boolean follow, RecordPrinter printer) {
        boolean wantsMore = begin(start, printer);
        while (wantsMore && (follow || isBeforeEnd())) {
            wantsMore = printer.print(consumer.poll(POLL));
        }
    }

    /** The same for the matches of a search, which come in order of time up to the present end. */
    void search(TailStart start, boolean follow, RecordPrinter printer, TailSearch search) {
        Map<TopicPartition, Range> ranges = new HashMap<>();
        (start instanceof TailStart.LastRecords ? starts : positions(start))
                .forEach((partition, first) -> ranges.put(partition, new Range(first, Present.in(ends, partition))));
        boolean wantsMore = start instanceof TailStart.LastRecords last
                ? search.printLast(RangeReader.of(consumer), ranges, last.count(), printer)
                : search.printAll(RangeReader.of(consumer), ranges, printer);
        consumer.resume(consumer.assignment());
        ends.forEach(consumer::seek);
        while (wantsMore && follow) {
            wantsMore = printer.print(search.matches(consumer.poll(POLL)));
        }
    }

    /** Sets the positions; what must be printed to get there is printed. */
    private boolean begin(TailStart start, RecordPrinter printer) {
        if (start instanceof TailStart.LastRecords last) {
            return printer.print(new LastRecordsReader(consumer, starts, ends).read(last.count()));
        }
        positions(start).forEach(consumer::seek);
        return true;
    }

    private Map<TopicPartition, Long> positions(TailStart start) {
        if (start instanceof TailStart.Beginning) {
            return starts;
        }
        if (start instanceof TailStart.AtOffset at) {
            Map<TopicPartition, Long> positions = new HashMap<>(starts);
            positions.replaceAll(
                    (partition, first) -> Math.max(first, Math.min(at.offset(), Present.in(ends, partition))));
            return positions;
        }
        return start instanceof TailStart.AtTime at ? atTime(at.instant()) : ends;
    }

    private Map<TopicPartition, Long> atTime(Instant instant) {
        Map<TopicPartition, Long> wanted = new HashMap<>(ends);
        wanted.replaceAll((partition, end) -> instant.toEpochMilli());
        Map<TopicPartition, @Nullable OffsetAndTimestamp> found = consumer.offsetsForTimes(wanted);
        Map<TopicPartition, Long> positions = new HashMap<>(ends);
        found.forEach((partition, at) -> {
            if (at != null) {
                positions.put(partition, at.offset());
            }
        });
        return positions;
    }

    private boolean isBeforeEnd() {
        return ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue());
    }
}
