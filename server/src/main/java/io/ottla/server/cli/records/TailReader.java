package io.ottla.server.cli.records;

import io.ottla.records.search.Range;
import io.ottla.records.search.RangeReader;
import io.ottla.records.search.RecordFilter;
import io.ottla.records.search.TimeSearch;
import io.ottla.records.search.TopicSearch;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.Present;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Words;
import io.ottla.server.cli.topic.Topics;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Reads the partitions of a topic up to their current end offsets, or follows them. */
final class TailReader {
    private static final Duration POLL = Duration.ofMillis(500);

    /** An offset above this is more likely a time in epoch milliseconds. */
    private static final long LARGEST_LIKELY_OFFSET = 1_000_000_000_000L;

    private final Consumer<byte[], byte[]> consumer;
    private final PrintStream err;
    private final boolean wholeTopic;
    private final Map<TopicPartition, Long> starts;
    private final Map<TopicPartition, Long> ends;

    /** The high watermarks, from before the ends were read. Empty unless open transactions are left out. */
    private final Map<TopicPartition, Long> written;

    private TailReader(
            Consumer<byte[], byte[]> consumer,
            List<TopicPartition> partitions,
            boolean wholeTopic,
            Map<TopicPartition, Long> written,
            PrintStream err) {
        this.consumer = consumer;
        this.err = err;
        this.wholeTopic = wholeTopic;
        this.written = new HashMap<>(written);
        this.starts = consumer.beginningOffsets(partitions);
        this.ends = new HashMap<>(consumer.endOffsets(partitions));
        consumer.assign(partitions);
    }

    /** A reader of a topic that must exist, of all its partitions or of one. */
    static TailReader of(
            ClusterOptions cluster,
            Consumer<byte[], byte[]> consumer,
            String topic,
            @Nullable Integer partition,
            boolean committedOnly,
            PrintStream err) {
        List<TopicPartition> all = partitions(cluster, consumer, topic);
        List<TopicPartition> wanted = partition == null ? all : List.of(new TopicPartition(topic, partition));
        if (partition != null && !all.containsAll(wanted)) {
            throw new CommandFailure(
                    "topic '" + topic + "' has partitions 0 to " + (all.size() - 1) + ", but no " + partition);
        }
        return new TailReader(
                consumer, wanted, partition == null, committedOnly ? highWatermarks(cluster, wanted) : Map.of(), err);
    }

    private static Map<TopicPartition, Long> highWatermarks(ClusterOptions cluster, List<TopicPartition> partitions) {
        try (Admin admin = cluster.admin()) {
            return Topics.offsets(admin, partitions, OffsetSpec.latest());
        }
    }

    /** Reads nothing from this place on. */
    void endAt(TailStart place) {
        mistakenTime(place).ifPresent(mistake -> {
            throw new UsageError("--until: " + mistake);
        });
        Map<TopicPartition, Long> limits = Map.copyOf(positions(place));
        written.keySet().removeIf(partition -> Present.in(limits, partition) < Present.in(ends, partition));
        ends.putAll(limits);
    }

    /** Why the user may get fewer records than expected. */
    List<String> remarks(TailStart start) {
        return Stream.concat(
                        heldBack().map(remark -> remark + "; --isolation read_uncommitted shows them").stream(),
                        mistakenTime(start).stream())
                .toList();
    }

    /** Says so if an open transaction hides records. */
    Optional<String> heldBack() {
        Map<Integer, Long> held = new TreeMap<>();
        written.forEach((partition, end) -> held.put(partition.partition(), end - Present.in(ends, partition)));
        held.values().removeIf(count -> count <= 0);
        long offsets = held.values().stream().mapToLong(Long::longValue).sum();
        return held.isEmpty()
                ? Optional.empty()
                : Optional.of("an open transaction holds back " + Words.count(offsets, "offset") + " of partition "
                        + Words.commas(held.keySet()));
    }

    /** A search from the last written records to the starts. It waits for the transactions that are open now. */
    TopicSearch backwards(RecordFilter filter) {
        written.forEach((partition, end) -> ends.merge(partition, end, Math::max));
        return new TopicSearch(RangeReader.of(consumer), rangesFrom(starts), true, filter);
    }

    private Map<TopicPartition, Range> rangesFrom(Map<TopicPartition, Long> firsts) {
        Map<TopicPartition, Range> ranges = new HashMap<>();
        firsts.forEach((partition, first) -> ranges.put(partition, new Range(first, Present.in(ends, partition))));
        return ranges;
    }

    private Optional<String> mistakenTime(TailStart place) {
        return place instanceof TailStart.AtOffset at
                        && at.offset() > Math.max(LARGEST_LIKELY_OFFSET, Collections.max(ends.values()))
                ? Optional.of("offset " + at.offset() + " lies far beyond the end; for a time, write @" + at.offset())
                : Optional.empty();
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
        PollsToEnd polls = new PollsToEnd(consumer, ends, err);
        while (wantsMore && (follow || polls.hasMore())) {
            wantsMore = printer.print(follow ? followed() : polls.next());
        }
    }

    /** A partition that is added to the topic is read from its first record. */
    private Iterable<ConsumerRecord<byte[], byte[]>> followed() {
        String topic = ends.keySet().iterator().next().topic();
        List<TopicPartition> all = wholeTopic ? knownPartitions(topic) : List.of();
        if (all.size() > consumer.assignment().size()) {
            consumer.assign(all);
        }
        return consumer.poll(POLL);
    }

    private List<TopicPartition> knownPartitions(String topic) {
        try {
            return consumer.partitionsFor(topic, POLL).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList();
        } catch (RetriableException unknownNow) {
            return List.of();
        }
    }

    /** Like {@link #read}, but prints the matches of a search. Up to the present end, they come in order of time. */
    void search(TailStart start, boolean follow, RecordPrinter printer, TailSearch search) {
        Map<TopicPartition, Range> ranges =
                rangesFrom(start instanceof TailStart.LastRecords ? starts : positions(start));
        boolean wantsMore = start instanceof TailStart.LastRecords last
                ? search.printLast(RangeReader.of(consumer), ranges, last.count(), printer)
                : search.printAll(RangeReader.of(consumer), ranges, printer);
        consumer.resume(consumer.assignment());
        ends.forEach(consumer::seek);
        while (wantsMore && follow) {
            wantsMore = printer.print(search.matches(followed()));
        }
    }

    /** Sets the positions; what must be printed to get there is printed. */
    private boolean begin(TailStart start, RecordPrinter printer) {
        if (start instanceof TailStart.LastRecords last) {
            return printer.print(new LastRecordsReader(consumer, starts, ends, err).read(last.count()));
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
        Map<TopicPartition, Range> ranges = new HashMap<>();
        found.forEach((partition, at) -> {
            if (at != null && at.offset() < Present.in(ends, partition)) {
                ranges.put(partition, new Range(at.offset(), Present.in(ends, partition)));
            }
        });
        TimeSearch search = new TimeSearch(RangeReader.of(consumer), ranges, instant.toEpochMilli());
        while (!search.isDone()) {
            long began = System.nanoTime();
            if (!search.advance(() -> System.nanoTime() - began > PollsToEnd.IDLE_TIMEOUT.toNanos())) {
                PollsToEnd.remarkSilence(consumer, search.unfinished(), err);
            }
        }
        consumer.resume(consumer.assignment());
        Map<TopicPartition, Long> positions = new HashMap<>(ends);
        positions.putAll(search.found());
        return positions;
    }
}
