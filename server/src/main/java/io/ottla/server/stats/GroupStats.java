package io.ottla.server.stats;

import io.ottla.coordinators.group.GroupList;
import io.ottla.coordinators.group.state.ConsumerGroupCommand;
import io.ottla.coordinators.group.state.FetchedOffsets;
import io.ottla.coordinators.group.state.GroupCommand;
import io.ottla.coordinators.group.state.GroupListing;
import io.ottla.coordinators.group.state.GroupPhase;
import io.ottla.coordinators.group.state.consumer.ConsumerPhase;
import io.ottla.protocol.Broker;
import io.ottla.web.metrics.BrokerStats.GroupCounts;
import io.ottla.web.metrics.BrokerStats.GroupOffset;
import io.ottla.web.metrics.BrokerStats.Groups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** States, members, offsets and lag of the groups that this node coordinates. Blocks while it queries them. */
record GroupStats(Broker broker, HighWatermarks highWatermarks) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private record Query(
            String group, CompletableFuture<FetchedOffsets> offsets, CompletableFuture<OptionalInt> members) {}

    private record Commit(String group, TopicPartition partition, long offset) {}

    Groups read() {
        Deadline deadline = Deadline.after(TIMEOUT);
        Optional<List<GroupListing>> listed = list(deadline);
        List<Query> queries = listed.orElse(List.of()).stream().map(this::query).toList();

        Map<String, Integer> members = new HashMap<>();
        List<Commit> commits = new ArrayList<>();
        for (Query query : queries) {
            deadline.await(query.members())
                    .orElse(OptionalInt.empty())
                    .ifPresent(count -> members.put(query.group(), count));
            deadline.await(query.offsets())
                    .ifPresent(fetched -> fetched.offsets()
                            .forEach((partition, committed) ->
                                    commits.add(new Commit(query.group(), partition, committed.offset()))));
        }
        // Some clients commit -1 to say that they have no position.
        commits.removeIf(commit -> commit.offset() < 0);
        return new Groups(listed.map(GroupStats::countByState), members, withLag(commits));
    }

    Optional<GroupCounts> counts() {
        return list(Deadline.after(TIMEOUT)).map(GroupStats::countByState);
    }

    private Optional<List<GroupListing>> list(Deadline deadline) {
        CompletableFuture<GroupList> list = new CompletableFuture<>();
        broker.groups().list(list::complete);
        return deadline.await(list).map(GroupList::groups);
    }

    private Query query(GroupListing listing) {
        String group = listing.groupId();
        CompletableFuture<FetchedOffsets> offsets = new CompletableFuture<>();
        broker.groups().tell(new GroupCommand.FetchOffsets(group, Optional.empty(), false, offsets::complete));
        CompletableFuture<OptionalInt> members = new CompletableFuture<>();
        GroupCommand describe = listing.kind().equals(GroupListing.CONSUMER)
                ? new ConsumerGroupCommand.Describe(
                        group, found -> members.complete(size(found.error(), found.members())))
                : new GroupCommand.Describe(group, found -> members.complete(size(found.error(), found.members())));
        broker.groups().tell(describe);
        return new Query(group, offsets, members);
    }

    private static OptionalInt size(Errors error, List<?> members) {
        return error == Errors.NONE ? OptionalInt.of(members.size()) : OptionalInt.empty();
    }

    private List<GroupOffset> withLag(List<Commit> commits) {
        Map<TopicPartition, Long> ends =
                highWatermarks.read(commits.stream().map(Commit::partition).toList());
        List<GroupOffset> offsets = new ArrayList<>();
        for (Commit commit : commits) {
            TopicPartition partition = commit.partition();
            Long end = ends.get(partition);
            OptionalLong lag = end == null ? OptionalLong.empty() : OptionalLong.of(Math.max(0, end - commit.offset()));
            offsets.add(
                    new GroupOffset(commit.group(), partition.topic(), partition.partition(), commit.offset(), lag));
        }
        return offsets;
    }

    /** In the consumer protocol, Assigning counts as PreparingRebalance and Reconciling as CompletingRebalance. */
    private static GroupCounts countByState(List<GroupListing> groups) {
        Map<String, Long> counts =
                groups.stream().collect(Collectors.groupingBy(GroupListing::state, Collectors.counting()));
        return new GroupCounts(
                count(counts, GroupPhase.EMPTY.label()),
                count(counts, GroupPhase.STABLE.label()),
                count(counts, GroupPhase.PREPARING_REBALANCE.label()) + count(counts, ConsumerPhase.ASSIGNING.label()),
                count(counts, GroupPhase.COMPLETING_REBALANCE.label())
                        + count(counts, ConsumerPhase.RECONCILING.label()),
                count(counts, GroupPhase.DEAD.label()));
    }

    private static int count(Map<String, Long> counts, String state) {
        return counts.getOrDefault(state, 0L).intValue();
    }
}
