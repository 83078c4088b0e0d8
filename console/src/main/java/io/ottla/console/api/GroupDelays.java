package io.ottla.console.api;

import io.ottla.admin.group.PartitionLag;
import io.ottla.records.search.Range;
import io.ottla.records.search.RangeReader;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/** A group's lag in time: the age of the oldest record that it has not committed, for each topic that the caller may read. */
record GroupDelays(Backend backend) {
    private static final int MAX_PARTITIONS = 50;
    private static final Duration LIMIT = Duration.ofSeconds(2);

    Endpoint endpoint() {
        return backend.getRecords(
                        "/group/delay", "Show the age of a group's oldest unread record by topic", this::delays)
                .asking("group")
                .answering("ConsoleGroupDelay")
                .needs(Parameters.onGroup(AclOperation.DESCRIBE));
    }

    /** Reads one record of each of the partitions with the most lag. */
    private Map<String, Object> delays(Call call) {
        GroupReader group = new GroupReader(backend, call);
        Map<TopicPartition, Long> committed = group.committed();
        committed.keySet().removeIf(one -> !call.rights().may(AclOperation.READ, AclResource.topic(one.topic())));
        Map<TopicPartition, Range> next = new HashMap<>();
        group.places(committed.keySet()).entrySet().stream()
                .filter(entry -> unread(entry.getValue()) > 0)
                .sorted(Comparator.comparingLong(entry -> -unread(entry.getValue())))
                .limit(MAX_PARTITIONS)
                .forEach(entry -> next.put(
                        entry.getKey(),
                        new Range(
                                firstUnread(entry.getValue()),
                                firstUnread(entry.getValue()) + unread(entry.getValue()))));
        return Map.of("delay_ms", next.isEmpty() ? Map.of() : backend.withRecords(call, reader -> ages(reader, next)));
    }

    private static long unread(PartitionLag place) {
        return Objects.requireNonNullElse(place.end(), 0L) - firstUnread(place);
    }

    private static long firstUnread(PartitionLag place) {
        return Math.max(
                Objects.requireNonNullElse(place.committed(), 0L), Objects.requireNonNullElse(place.start(), 0L));
    }

    /** Markers and open transactions are lag without a record to read. */
    private static Map<String, Long> ages(RangeReader reader, Map<TopicPartition, Range> unread) {
        Map<String, Long> ages = new TreeMap<>();
        long deadline = System.nanoTime() + LIMIT.toNanos();
        var _ = reader.read(
                unread,
                first -> {
                    if (first.timestamp() >= 0) {
                        ages.merge(
                                first.topic(), Math.max(0, System.currentTimeMillis() - first.timestamp()), Math::max);
                    }
                    return false;
                },
                () -> System.nanoTime() - deadline >= 0);
        return ages;
    }
}
