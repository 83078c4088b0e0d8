package io.ottla.admin.topic;

import io.ottla.admin.group.GroupCommits;
import io.ottla.admin.group.GroupPositions;
import io.ottla.clients.KafkaResults;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * What a topic holds and who reads it.
 *
 * @param records the offsets between start and end, which include transaction markers and compacted records; null if a
 *     leader did not answer
 * @param lastWriteMs the highest timestamp of a record; null if there is none or a leader did not answer
 * @param groups those with offsets in the topic that the caller may describe, by name
 * @param groupsComplete false if a coordinator did not answer, or if ACLs may hide a group from the caller
 */
public record TopicUse(
        @Nullable Long records, @Nullable Long lastWriteMs, List<Reader> groups, boolean groupsComplete) {
    private static final int TIMEOUT_MS = 3_000;

    /** A group and its lag in the topic; null if that is unknown. */
    public record Reader(String group, @Nullable Long lag) {}

    /** Asks about the partitions of one topic. Blocks. What does not answer in time is reported as unknown. */
    public static TopicUse of(Admin admin, List<TopicPartition> partitions) {
        return of(admin, partitions, () -> GroupCommits.all(admin));
    }

    /** The same, for a caller that asks about several topics and reads the groups once. */
    public static TopicUse of(Admin admin, List<TopicPartition> partitions, Supplier<GroupCommits> allGroups) {
        var startsAsked = ask(admin, partitions, OffsetSpec.earliest());
        var endsAsked = ask(admin, partitions, OffsetSpec.latest());
        var newestAsked = ask(admin, partitions, OffsetSpec.maxTimestamp());
        GroupCommits commits = allGroups.get().in(partitions);
        Map<TopicPartition, ListOffsetsResultInfo> starts = answer(startsAsked).orElse(Map.of());
        Map<TopicPartition, ListOffsetsResultInfo> ends = answer(endsAsked).orElse(Map.of());
        Long records = between(starts, ends);
        Long lastWriteMs = answer(newestAsked).orElse(Map.of()).values().stream()
                .map(ListOffsetsResultInfo::timestamp)
                .filter(time -> time >= 0 && !Objects.equals(records, 0L))
                .max(Long::compare)
                .orElse(null);
        List<Reader> readers = new ArrayList<>();
        commits.byGroup()
                .forEach((group, offsets) ->
                        readers.add(new Reader(group, ends.isEmpty() ? null : Long.valueOf(lag(offsets, ends)))));
        return new TopicUse(records, lastWriteMs, readers, commits.complete());
    }

    /** Only the number of records. */
    static @Nullable Long records(Admin admin, List<TopicPartition> partitions) {
        var startsAsked = ask(admin, partitions, OffsetSpec.earliest());
        var endsAsked = ask(admin, partitions, OffsetSpec.latest());
        return between(answer(startsAsked).orElse(Map.of()), answer(endsAsked).orElse(Map.of()));
    }

    private static @Nullable Long between(
            Map<TopicPartition, ListOffsetsResultInfo> starts, Map<TopicPartition, ListOffsetsResultInfo> ends) {
        return starts.isEmpty() || ends.isEmpty() ? null : Long.valueOf(Math.max(0, sum(ends) - sum(starts)));
    }

    private static long lag(GroupPositions group, Map<TopicPartition, ListOffsetsResultInfo> ends) {
        return ends.entrySet().stream()
                .mapToLong(end -> Objects.requireNonNullElse(
                        group.place(end.getKey(), null, end.getValue().offset()).lag(), 0L))
                .sum();
    }

    private static long sum(Map<TopicPartition, ListOffsetsResultInfo> offsets) {
        return offsets.values().stream()
                .mapToLong(ListOffsetsResultInfo::offset)
                .sum();
    }

    private static KafkaFuture<Map<TopicPartition, ListOffsetsResultInfo>> ask(
            Admin admin, List<TopicPartition> partitions, OffsetSpec place) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        partitions.forEach(partition -> wanted.put(partition, place));
        return admin.listOffsets(wanted, new ListOffsetsOptions().timeoutMs(TIMEOUT_MS))
                .all();
    }

    private static <T> Optional<T> answer(KafkaFuture<T> asked) {
        try {
            return Optional.of(KafkaResults.result(asked));
        } catch (ApiException unanswered) {
            return Optional.empty();
        }
    }
}
