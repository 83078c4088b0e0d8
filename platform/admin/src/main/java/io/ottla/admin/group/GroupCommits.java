package io.ottla.admin.group;

import io.ottla.admin.Visibility;
import io.ottla.clients.KafkaResults;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/**
 * The groups that have offsets in some partitions, with all their offsets. It has only groups that the caller may describe.
 *
 * @param byGroup sorted by name
 * @param complete false if a coordinator did not answer, or if ACLs may hide a group from the caller
 */
public record GroupCommits(Map<String, GroupPositions> byGroup, boolean complete) {
    private static final int TIMEOUT_MS = 3_000;
    private static final int GROUPS_PER_MS = 2;

    /** Asks all coordinators. Blocks. */
    public static GroupCommits of(Admin admin, Collection<TopicPartition> partitions) {
        return all(admin).in(partitions);
    }

    /** Those of them that have offsets in these partitions. */
    public GroupCommits in(Collection<TopicPartition> partitions) {
        Set<TopicPartition> chosen = Set.copyOf(partitions);
        Map<String, GroupPositions> found = new TreeMap<>(byGroup);
        found.values()
                .removeIf(positions ->
                        Collections.disjoint(chosen, positions.offsets().keySet()));
        return new GroupCommits(found, complete);
    }

    /** Every group, also one without offsets. Blocks. */
    public static GroupCommits all(Admin admin) {
        ListGroupsResult listed = admin.listGroups(new ListGroupsOptions().timeoutMs(TIMEOUT_MS));
        boolean complete = KafkaResults.result(listed.errors()).isEmpty() && Visibility.ofCluster(admin);
        // Naming the partitions would multiply them by the groups in the request and in the response.
        List<KafkaFuture<GroupPositions>> answers = new ArrayList<>();
        KafkaResults.result(listed.valid()).stream()
                .collect(Collectors.partitioningBy(
                        group -> group.type().equals(Optional.of(GroupType.SHARE)),
                        Collectors.mapping(GroupListing::groupId, Collectors.toList())))
                .forEach((shared, groups) ->
                        answers.addAll(new PositionQuery(admin, TIMEOUT_MS + groups.size() / GROUPS_PER_MS)
                                .ask(groups, shared)
                                .values()));
        Map<String, GroupPositions> byGroup = new TreeMap<>();
        for (KafkaFuture<GroupPositions> answer : answers) {
            try {
                GroupPositions positions = KafkaResults.result(answer);
                byGroup.put(positions.group(), positions);
            } catch (ApiException failure) {
                complete &= failure instanceof GroupIdNotFoundException;
            }
        }
        return new GroupCommits(byGroup, complete);
    }
}
