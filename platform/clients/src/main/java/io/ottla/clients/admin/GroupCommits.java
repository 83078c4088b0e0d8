package io.ottla.clients.admin;

import io.ottla.clients.KafkaResults;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/**
 * The offsets that groups have committed in some partitions. It has only groups that the caller may describe.
 *
 * @param byGroup sorted by name; a group without such offsets is left out
 * @param complete false if a coordinator did not answer
 */
record GroupCommits(Map<String, Map<TopicPartition, Long>> byGroup, boolean complete) {
    private static final int TIMEOUT_MS = 3_000;

    /** Asks all coordinators. Blocks. */
    static GroupCommits of(Admin admin, Collection<TopicPartition> partitions) {
        ListGroupsResult listed = admin.listGroups(new ListGroupsOptions().timeoutMs(TIMEOUT_MS));
        boolean complete = KafkaResults.result(listed.errors()).isEmpty();
        // Naming the partitions would multiply them by the groups in the request and in the response.
        Map<String, ListConsumerGroupOffsetsSpec> wanted = new HashMap<>();
        KafkaResults.result(listed.valid())
                .forEach(group -> wanted.put(group.groupId(), new ListConsumerGroupOffsetsSpec()));
        Map<String, Map<TopicPartition, Long>> byGroup = new TreeMap<>();
        if (wanted.isEmpty()) {
            return new GroupCommits(byGroup, complete);
        }
        ListConsumerGroupOffsetsResult answers =
                admin.listConsumerGroupOffsets(wanted, new ListConsumerGroupOffsetsOptions().timeoutMs(TIMEOUT_MS));
        Set<TopicPartition> chosen = Set.copyOf(partitions);
        for (String group : wanted.keySet()) {
            try {
                KafkaResults.result(answers.partitionsToOffsetAndMetadata(group))
                        .forEach((partition, commit) -> {
                            if (commit != null && chosen.contains(partition)) {
                                byGroup.computeIfAbsent(group, unused -> new HashMap<>())
                                        .put(partition, commit.offset());
                            }
                        });
            } catch (ApiException failure) {
                complete &=
                        failure instanceof GroupAuthorizationException || failure instanceof GroupIdNotFoundException;
            }
        }
        return new GroupCommits(byGroup, complete);
    }
}
