package io.ottla.admin;

import static io.ottla.clients.KafkaResults.result;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.TopicPartition;

/** The default retention keeps a queue's unfinished jobs, and one that is set does not. So even a longer one can drop them. Blocks. */
record OldJobs(Admin admin, Predicate<String> topics) {
    /** The sentence for a retention that drops jobs of the share groups that the caller may see. */
    Optional<String> lossBy(long retentionMs, long nowMs) {
        if (retentionMs >= nowMs) {
            return Optional.empty();
        }
        List<String> groups = result(
                        admin.listGroups(ListGroupsOptions.forShareGroups()).valid())
                .stream()
                .map(GroupListing::groupId)
                .filter(group -> hasJobsBefore(group, nowMs - retentionMs))
                .sorted()
                .toList();
        return Optional.of("Unfinished jobs that are older than the new limit are deleted for good, without a dead"
                        + " letter. These queues have such jobs: " + String.join(", ", groups) + ".")
                .filter(words -> !groups.isEmpty());
    }

    private boolean hasJobsBefore(String group, long timeMs) {
        Map<TopicPartition, SharePartitionOffsetInfo> behind =
                new HashMap<>(result(admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(group)));
        behind.entrySet()
                .removeIf(start -> !topics.test(start.getKey().topic())
                        || start.getValue() == null
                        || start.getValue().lag().orElse(0L) == 0);
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        behind.keySet().forEach(partition -> asked.put(partition, OffsetSpec.forTimestamp(timeMs)));
        // Without a record that is young enough, the offset is -1.
        return result(admin.listOffsets(asked).all()).entrySet().stream()
                .anyMatch(young -> young.getValue().offset() < 0
                        || young.getValue().offset()
                                > Objects.requireNonNull(behind.get(young.getKey()))
                                        .startOffset());
    }
}
