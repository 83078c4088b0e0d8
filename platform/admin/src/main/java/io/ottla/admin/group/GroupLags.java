package io.ottla.admin.group;

import io.ottla.clients.KafkaResults;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;

/** The lag of all groups, from one question to each coordinator and each leader. */
public final class GroupLags {
    private static final int TIMEOUT_MS = 3_000;

    private GroupLags() {}

    /** By group. One without offsets is missing, and so is one whose coordinator or one of whose leaders does not answer. Blocks. */
    public static Map<String, Long> ofAll(Admin admin) {
        Collection<GroupPositions> groups = GroupCommits.all(admin).byGroup().values();
        Map<TopicPartition, Long> starts = offsets(admin, groups, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = offsets(admin, groups, OffsetSpec.latest());
        Map<String, Long> lags = new HashMap<>();
        for (GroupPositions group : groups) {
            List<Long> known = group.offsets().keySet().stream()
                    .flatMap(one -> Stream.ofNullable(
                            group.place(one, starts.get(one), ends.get(one)).lag()))
                    .toList();
            if (!known.isEmpty() && known.size() == group.offsets().size()) {
                lags.put(group.group(), known.stream().reduce(0L, Long::sum));
            }
        }
        return lags;
    }

    private static Map<TopicPartition, Long> offsets(Admin admin, Collection<GroupPositions> groups, OffsetSpec place) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        groups.forEach(group -> group.offsets().keySet().forEach(partition -> wanted.put(partition, place)));
        ListOffsetsResult asked = admin.listOffsets(wanted, new ListOffsetsOptions().timeoutMs(TIMEOUT_MS));
        Map<TopicPartition, Long> found = new HashMap<>();
        for (TopicPartition partition : wanted.keySet()) {
            try {
                found.put(
                        partition,
                        KafkaResults.result(asked.partitionResult(partition)).offset());
            } catch (ApiException unknown) {
                // The lag of its groups is unknown.
            }
        }
        return found;
    }
}
