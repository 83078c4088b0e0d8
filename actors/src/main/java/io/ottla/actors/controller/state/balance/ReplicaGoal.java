package io.ottla.actors.controller.state.balance;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Moves replicas from the brokers with the most to those with the fewest, until no allowed move narrows the gap. */
final class ReplicaGoal {
    private static final String THINGS = "replicas";

    private final Plan plan;
    private final List<BrokerModel> brokers;
    private final Spread spread;
    private final TopicShares shares;
    private final Map<BrokerModel, Source> sources = new HashMap<>();

    /** A broker that gives replicas. */
    private final class Source {
        final BrokerModel broker;
        final Offers offers;

        /** The indexes of the target brokers that can take none of this broker's replicas. */
        final BitSet exhausted = new BitSet();

        /** For each rack, whether any of this broker's replicas may move there. It saves a search for each broker of that rack. */
        final Map<Integer, Boolean> mayGoToRack = new HashMap<>();

        Source(BrokerModel broker) {
            this.broker = broker;
            offers = new Offers(broker, broker.held, shares);
        }
    }

    ReplicaGoal(Plan plan) {
        this.plan = plan;
        brokers = plan.cluster.usableBrokers();
        spread = new Spread(brokers, broker -> broker.replicas);
        shares = new TopicShares(plan.cluster, false);
    }

    /** Plans nothing while all brokers are near their share, unless the goal has {@code started}. */
    void plan(boolean started) {
        int before = plan.moves.size();
        boolean moved = true;
        while (moved) {
            moved = moveOne();
        }
        Optional<String> obstacle = spread.isUneven() ? Optional.of(obstacle()) : Optional.empty();
        if (!started && !spread.wasUneven()) {
            plan.keepFirst(before);
        }
        obstacle.ifPresent(why -> plan.cannotMeet(Goal.REPLICAS, spread.extremes(THINGS) + "; " + why));
    }

    private boolean moveOne() {
        brokers.sort(
                (one, other) -> one.replicas == other.replicas ? one.id - other.id : one.replicas - other.replicas);
        for (int high = brokers.size() - 1; high > 0 && isGap(high, 0); high--) {
            Source source = sources.computeIfAbsent(brokers.get(high), Source::new);
            for (int low = 0; isGap(high, low); low++) {
                BrokerModel target = brokers.get(low);
                if (!source.exhausted.get(target.index) && tryMove(source, target)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isGap(int high, int low) {
        return brokers.get(high).replicas - brokers.get(low).replicas > 1;
    }

    private boolean tryMove(Source source, BrokerModel target) {
        BrokerModel from = source.broker;
        boolean possible = target.room() >= 0
                && source.mayGoToRack.computeIfAbsent(
                        target.rack,
                        rack -> from.held.stream()
                                .anyMatch(replica ->
                                        plan.mayLeave(replica) && replica.partition.racksAllow(from.rack, rack)));
        Optional<ReplicaModel> replica = possible
                ? source.offers.take(target, offered -> plan.mayLeave(offered) && plan.fits(offered, target))
                : Optional.empty();
        replica.ifPresentOrElse(
                taken -> plan.move(Goal.REPLICAS, taken, target, spread.reason(from, target, THINGS)),
                () -> source.exhausted.set(target.index));
        return replica.isPresent();
    }

    private String obstacle() {
        BrokerModel lowest = spread.lowest();
        if (lowest.vacated) {
            return "an operator has moved replicas away from broker " + lowest.id
                    + ", so it gets none until 'ottla cluster balance --execute'";
        }
        if (lowest.room() < 0) {
            return "the log directories of broker " + lowest.id + " are cordoned, failed or above "
                    + plan.cluster.settings.lowPercent() + " % of their disks";
        }
        BrokerModel highest = spread.highest();
        List<ReplicaModel> staying = highest.held.stream()
                .filter(replica -> replica.broker == highest && replica.partition.on(lowest) == null)
                .toList();
        boolean racksForbid = !staying.isEmpty()
                && staying.stream().noneMatch(replica -> replica.partition.racksAllow(highest.rack, lowest.rack));
        return racksForbid
                ? "a move would put more replicas of a partition into one rack"
                : Obstacles.of(plan, staying);
    }
}
