package io.ottla.server.stats;

import io.ottla.coordinators.delivery.state.QueueFigures;
import io.ottla.coordinators.group.GroupList;
import io.ottla.coordinators.group.state.GroupListing;
import io.ottla.coordinators.group.state.GroupPhase;
import io.ottla.coordinators.group.state.consumer.ConsumerPhase;
import io.ottla.coordinators.share.state.Drops;
import io.ottla.limits.heap.Allowance;
import io.ottla.protocol.Broker;
import io.ottla.server.stats.GroupQuery.Position;
import io.ottla.web.metrics.BrokerStats.GroupCounts;
import io.ottla.web.metrics.BrokerStats.GroupOffset;
import io.ottla.web.metrics.BrokerStats.Groups;
import io.ottla.web.metrics.BrokerStats.Jobs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** States, members, offsets and lag of the groups that this node coordinates. Blocks while it queries them. */
record GroupStats(Broker broker, HighWatermarks highWatermarks) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int GROUPS_AT_ONCE = 200;

    /** What a group or an offset takes on its way into a scrape. */
    private static final int FIGURE_BYTES = 400;

    private static final Comparator<GroupListing> ORDER = Comparator.comparing(
                    (GroupListing group) -> group.state().equals(GroupPhase.EMPTY.label()))
            .thenComparing(GroupListing::groupId);

    private static final Map<String, List<String>> STATES = Map.of(
            GroupListing.CONSUMER, List.of("Empty", "Assigning", "Reconciling", "Stable", "Dead"),
            GroupListing.SHARE, List.of("Empty", "Stable", "Dead"),
            GroupListing.STREAMS, List.of("Empty", "NotReady", "Assigning", "Reconciling", "Stable", "Dead"));

    /** Leaves out the groups for which the time or the heap does not suffice, and those without members first. */
    Groups read() {
        Deadline deadline = Deadline.after(TIMEOUT);
        Optional<List<GroupListing>> listed = list(deadline);
        List<GroupListing> groups =
                listed.orElse(List.of()).stream().sorted(ORDER).toList();
        Map<String, Integer> members = new HashMap<>();
        List<Position> commits = new ArrayList<>();
        long taken = 0;
        try {
            for (int from = 0; from < groups.size(); from += GROUPS_AT_ONCE) {
                ask(groups.subList(from, Math.min(groups.size(), from + GROUPS_AT_ONCE)), deadline, members, commits);
                long more = (long) FIGURE_BYTES * (members.size() + commits.size()) - taken;
                if (deadline.hasPassed() || !Allowance.LISTS.tryTake(more)) {
                    break;
                }
                taken += more;
            }
            // Some clients commit -1 to say that they have no position, and a share group has none before its first
            // fetch.
            commits.removeIf(commit -> commit.offset() < 0);
            return new Groups(listed.map(this::countByState), members, withLag(commits, deadline));
        } finally {
            Allowance.LISTS.giveBack(taken);
        }
    }

    private void ask(
            List<GroupListing> groups, Deadline deadline, Map<String, Integer> members, List<Position> commits) {
        for (GroupQuery query : groups.stream()
                .map(listing -> GroupQuery.start(broker, listing))
                .toList()) {
            deadline.await(query.members())
                    .orElse(OptionalInt.empty())
                    .ifPresent(count -> members.put(query.group(), count));
            deadline.await(query.positions()).ifPresent(commits::addAll);
        }
    }

    Optional<GroupCounts> counts() {
        return list(Deadline.after(TIMEOUT)).map(this::countByState);
    }

    private Optional<List<GroupListing>> list(Deadline deadline) {
        CompletableFuture<GroupList> list = new CompletableFuture<>();
        broker.groups().list(list::complete);
        return deadline.await(list).map(GroupList::groups);
    }

    private List<GroupOffset> withLag(List<Position> commits, Deadline deadline) {
        Map<TopicPartition, Long> ends =
                highWatermarks.read(commits.stream().map(Position::partition).toList());
        List<GroupOffset> offsets = new ArrayList<>();
        for (Position commit : commits) {
            TopicPartition partition = commit.partition();
            Long end = ends.get(partition);
            OptionalLong lag = end == null
                    ? OptionalLong.empty()
                    : OptionalLong.of(Math.max(0, end - commit.offset() - commit.finished()));
            Optional<QueueFigures> figures = deadline.await(commit.figures()).flatMap(found -> found);
            offsets.add(new GroupOffset(
                    commit.group(),
                    partition.topic(),
                    partition.partition(),
                    commit.offset(),
                    figures.map(found -> OptionalLong.of(found.lag())).orElse(lag),
                    figures.map(found -> jobs(
                            found,
                            deadline.await(commit.deadLetters()).map(open -> open.get(partition.partition()))))));
        }
        return offsets;
    }

    private static Jobs jobs(QueueFigures figures, Optional<Long> deadLetters) {
        long ageMs = figures.oldestOffset() < 0 ? 0 : figures.oldestAgeMs();
        Drops drops = figures.drops();
        return new Jobs(
                figures.waiting(),
                figures.held(),
                figures.delayed(),
                ageMs < 0 ? OptionalLong.empty() : OptionalLong.of(ageMs),
                Map.of("rejected", drops.rejected(), "delivery_limit", drops.exhausted(), "retention", drops.removed()),
                deadLetters);
    }

    /** In the consumer protocol, Assigning counts as PreparingRebalance and Reconciling as CompletingRebalance. */
    private GroupCounts countByState(List<GroupListing> groups) {
        Map<String, Long> counts = countByState(groups, Set.of(GroupListing.CLASSIC, GroupListing.CONSUMER));
        Map<String, Integer> byProtocol = new HashMap<>(Map.of(GroupListing.CLASSIC, 0));
        Map<String, Map<String, Integer>> byState = new HashMap<>();
        STATES.forEach((kind, states) -> {
            Map<String, Long> ofKind = countByState(groups, Set.of(kind));
            byProtocol.put(kind, 0);
            byState.put(kind, states.stream().collect(Collectors.toMap(state -> state, state -> count(ofKind, state))));
        });
        groups.forEach(group -> byProtocol.merge(group.kind(), 1, Integer::sum));
        return new GroupCounts(
                count(counts, GroupPhase.EMPTY.label()),
                count(counts, GroupPhase.STABLE.label()),
                count(counts, GroupPhase.PREPARING_REBALANCE.label()) + count(counts, ConsumerPhase.ASSIGNING.label()),
                count(counts, GroupPhase.COMPLETING_REBALANCE.label())
                        + count(counts, ConsumerPhase.RECONCILING.label()),
                count(counts, GroupPhase.DEAD.label()),
                byProtocol,
                byState,
                broker.groups().rebalances());
    }

    private static Map<String, Long> countByState(List<GroupListing> groups, Set<String> kinds) {
        return groups.stream()
                .filter(group -> kinds.contains(group.kind()))
                .collect(Collectors.groupingBy(GroupListing::state, Collectors.counting()));
    }

    private static int count(Map<String, Long> counts, String state) {
        return counts.getOrDefault(state, 0L).intValue();
    }
}
