package io.ottla.actors.controller.state.balance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Picks the moves of a plan that begin now. */
final class Starts {
    /** The most leader moves in one round, so that few clients have to find a new leader at the same time. */
    private static final int MAX_LEADER_MOVES = 200;

    private final ClusterModel cluster;
    private final Map<Integer, Integer> movesByBroker = new HashMap<>();
    private final Set<PartitionModel> busy = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Each broker's replicas with the running and the picked moves, but without the rest of the plan. */
    private final Map<Integer, Integer> replicas = new HashMap<>();

    private final List<Move> picked = new ArrayList<>();

    private Starts(Plan plan) {
        cluster = plan.cluster;
        cluster.brokers.forEach(broker -> replicas.put(broker.id, broker.replicas));
        plan.moves.forEach(move -> countReplica(move, -1));
        for (RunningMove move : cluster.running) {
            busy.add(move.partition());
            count(move.from(), move.to());
        }
    }

    /** Only the moves of the first goal that has any begin, because those of later goals build on them (safety rule B5). */
    static List<Move> of(Plan plan, Predicate<Move> mayBegin) {
        Starts starts = new Starts(plan);
        Goal goal =
                plan.moves.stream().filter(mayBegin).map(Move::goal).findFirst().orElse(null);
        for (Move move : plan.moves) {
            if (goal == null || move.goal().compareTo(goal) > 0) {
                break;
            }
            // Only a partition's first move may begin. Its later moves build on the first, even if that does not begin
            // now.
            boolean picked = starts.isFirstOfItsPartition(move) && mayBegin.test(move) && starts.pick(move);
            // A leader move may be part of a chain, so no later one may begin before it.
            if (!picked && move.kind() == Move.Kind.LEADER) {
                break;
            }
        }
        return starts.picked;
    }

    private boolean isFirstOfItsPartition(Move move) {
        PartitionModel partition = Objects.requireNonNull(cluster.find(move.topicId(), move.partition()));
        return busy.add(partition) && !partition.image.isReassigning();
    }

    private boolean pick(Move move) {
        boolean helps = move.goal() != Goal.REPLICAS
                || replicas.getOrDefault(move.from(), 0) - replicas.getOrDefault(move.to(), 0) > 1;
        if (!helps || !hasSlot(move)) {
            return false;
        }
        picked.add(move);
        count(move.from(), move.to());
        countReplica(move, 1);
        return true;
    }

    private void countReplica(Move move, int sign) {
        if (move.kind() == Move.Kind.REPLICA) {
            replicas.merge(move.from(), -sign, Integer::sum);
            replicas.merge(move.to(), sign, Integer::sum);
        }
    }

    private boolean hasSlot(Move move) {
        if (move.kind() == Move.Kind.LEADER) {
            return picked.size() < MAX_LEADER_MOVES;
        }
        int most = cluster.settings.movesPerBroker();
        return movesByBroker.getOrDefault(move.from(), 0) < most && movesByBroker.getOrDefault(move.to(), 0) < most;
    }

    private void count(int from, int to) {
        IntStream.of(from, to).distinct().forEach(broker -> movesByBroker.merge(broker, 1, Integer::sum));
    }
}
