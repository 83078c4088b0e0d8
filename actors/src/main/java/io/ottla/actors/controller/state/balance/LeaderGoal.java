package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.LeaderRack;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reorders replicas until each broker is preferred leader of the same number of partitions. If the busiest broker shares no partition with
 * the idlest, preferred leaderships are passed along a chain of brokers.
 */
final class LeaderGoal {
    private static final String THINGS = "preferred leaders";

    private final Plan plan;
    private final List<BrokerModel> brokers;
    private final Spread spread;
    private final TopicShares shares;

    /** Indexed by the giving broker, then the receiving one. An entry is null until it is needed. */
    private final @Nullable Handover[][] handovers;

    /** The partitions whose preferred leadership one broker can pass to another. */
    private final class Handover {
        final List<ReplicaModel> firsts = new ArrayList<>();
        final Offers offers;

        /** How many of these partitions have not been passed to any broker yet. */
        int left;

        Handover(BrokerModel from) {
            offers = new Offers(from, firsts, shares);
        }
    }

    LeaderGoal(Plan plan) {
        this.plan = plan;
        brokers = plan.cluster.usableBrokers();
        spread = new Spread(brokers, broker -> broker.leaders);
        shares = new TopicShares(plan.cluster, true);
        handovers = new Handover[plan.cluster.brokers.size()][plan.cluster.brokers.size()];
    }

    /** Plans nothing while all brokers are near their share, unless the goal has {@code started}. */
    void plan(boolean started) {
        if (brokers.isEmpty() || spread.highest().leaders - spread.lowest().leaders < 2) {
            return;
        }
        for (PartitionModel partition : plan.cluster.partitions) {
            if (partition.free
                    && partition.replicas.size() > 1
                    && LeaderRack.of(plan.cluster.image, partition.topic.name()).isEmpty()) {
                for (ReplicaModel follower : partition.replicas.subList(1, partition.replicas.size())) {
                    Handover handover = handover(partition.replicas.get(0).broker, follower.broker);
                    handover.firsts.add(partition.replicas.get(0));
                    handover.left++;
                }
            }
        }
        int before = plan.moves.size();
        boolean moved = true;
        while (moved) {
            moved = moveOne();
        }
        boolean unreachable = spread.isUneven();
        if (!started && !spread.wasUneven()) {
            plan.keepFirst(before);
        }
        if (unreachable) {
            plan.cannotMeet(
                    Goal.LEADERS,
                    spread.extremes(THINGS) + "; the partitions have no replica on an idler broker, or are pinned,"
                            + " excluded or out of sync");
        }
    }

    private Handover handover(BrokerModel from, BrokerModel to) {
        Handover handover = handovers[from.index][to.index];
        if (handover == null) {
            handover = new Handover(from);
            handovers[from.index][to.index] = handover;
        }
        return handover;
    }

    private boolean moveOne() {
        brokers.sort((one, other) -> one.leaders == other.leaders ? one.id - other.id : one.leaders - other.leaders);
        BitSet seen = new BitSet();
        for (int high = brokers.size() - 1; brokers.get(high).leaders - brokers.get(0).leaders > 1; high--) {
            BrokerModel source = brokers.get(high);
            if (high + 1 < brokers.size() && brokers.get(high + 1).leaders > source.leaders) {
                seen.clear();
            }
            List<BrokerModel> chain = chainFrom(source, seen);
            if (!chain.isEmpty()) {
                // Pass from the end of the chain, so that no broker gains a leadership before it has given one.
                String reason = spread.reason(source, chain.get(0), THINGS);
                for (int i = 0; i + 1 < chain.size(); i++) {
                    pass(chain.get(i + 1), chain.get(i), reason);
                }
                return true;
            }
        }
        return false;
    }

    /**
     * The shortest chain from the source to a broker with at least two preferred leaders fewer; empty if there is none. The list begins
     * with that broker and ends with the source. Each broker in between has one fewer than the source.
     *
     * @param seen the brokers that failed searches have visited. They cannot help another source with the same count, so they are skipped
     */
    private List<BrokerModel> chainFrom(BrokerModel source, BitSet seen) {
        Map<BrokerModel, BrokerModel> giver = new HashMap<>();
        Deque<BrokerModel> reached = new ArrayDeque<>(List.of(source));
        seen.set(source.index);
        for (BrokerModel from = reached.poll(); from != null; from = reached.poll()) {
            for (BrokerModel to : brokers) {
                if (to.leaders < source.leaders && !seen.get(to.index) && handover(from, to).left > 0) {
                    seen.set(to.index);
                    giver.put(to, from);
                    reached.add(to);
                    if (source.leaders - to.leaders > 1) {
                        return Stream.iterate(to, Objects::nonNull, giver::get).toList();
                    }
                }
            }
        }
        return List.of();
    }

    private void pass(BrokerModel from, BrokerModel to, String reason) {
        PartitionModel partition = handover(from, to)
                .offers
                .take(to, first -> first.partition.replicas.get(0) == first)
                .orElseThrow()
                .partition;
        partition.replicas.stream().skip(1).forEach(follower -> handover(from, follower.broker).left--);
        plan.lead(Objects.requireNonNull(partition.on(to)), reason);
    }
}
