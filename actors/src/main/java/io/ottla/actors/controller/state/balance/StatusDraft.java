package io.ottla.actors.controller.state.balance;

import io.ottla.balance.BalanceStatus;
import io.ottla.balance.BalanceStatus.BrokerShare;
import io.ottla.balance.BalanceStatus.Pause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the status that operators see from a plan and the balancer's running moves. */
final class StatusDraft {
    private final ClusterModel cluster;
    private final List<BalanceStatus.Move> shown = new ArrayList<>();
    private final Map<Integer, Long> bytesIn = new HashMap<>();
    private final Map<Integer, Long> bytesOut = new HashMap<>();
    private int running;

    StatusDraft(ClusterModel cluster) {
        this.cluster = cluster;
    }

    /** Adds a move that has begun; call it before {@link #of}. */
    void running(Move move, RunningMove progress) {
        running++;
        add(move, progress.bytesLeft(), true, progress.whyItWaits().orElse(move.reason()));
    }

    BalanceStatus of(Plan plan, BalanceRun run, Optional<Pause> pause, List<BalanceStatus.Decommission> decommissions) {
        plan.moves.forEach(move -> add(move, move.bytes(), false, move.reason()));
        long busiest = Stream.concat(bytesIn.values().stream(), bytesOut.values().stream())
                .reduce(0L, Math::max);
        return new BalanceStatus(
                cluster.settings.mode().label(),
                run.executing(),
                run.draining().stream().map(DirectoryName::toString).sorted().toList(),
                pause.orElse(null),
                plan.moves.size(),
                running,
                bytesIn.values().stream().reduce(0L, Long::sum),
                (long) Math.ceil((double) busiest / cluster.settings.bytesPerSecond()),
                (int) cluster.partitions.stream()
                        .filter(partition -> partition.image.pinned())
                        .count(),
                List.copyOf(plan.unmet),
                shares(),
                List.copyOf(shown),
                decommissions);
    }

    private void add(Move move, long bytes, boolean begun, String reason) {
        bytesIn.merge(move.to(), bytes, Long::sum);
        PartitionModel partition = cluster.find(move.topicId(), move.partition());
        if (move.kind() == Move.Kind.REPLICA && partition != null) {
            bytesOut.merge(partition.image.leader(), bytes, Long::sum);
        }
        if (shown.size() < BalanceStatus.MAX_MOVES) {
            shown.add(move.shown(bytes, begun, reason));
        }
    }

    private List<BrokerShare> shares() {
        Map<Integer, int[]> counts = new HashMap<>();
        for (PartitionModel partition : cluster.partitions) {
            boolean first = true;
            for (Integer id : partition.image.replicas()) {
                if (!partition.image.addingReplicas().contains(id)) {
                    int[] replicasAndLeaders = counts.computeIfAbsent(id, _ -> new int[2]);
                    replicasAndLeaders[0]++;
                    replicasAndLeaders[1] += first ? 1 : 0;
                    first = false;
                }
            }
        }
        return cluster.brokers.stream()
                .map(broker -> share(broker, counts.getOrDefault(broker.id, new int[2])))
                .toList();
    }

    private BrokerShare share(BrokerModel broker, int[] replicasAndLeaders) {
        return new BrokerShare(
                broker.id,
                Objects.requireNonNull(cluster.image.brokers().get(broker.id))
                        .rack()
                        .orElse(null),
                replicasAndLeaders[0],
                broker.replicas,
                replicasAndLeaders[1],
                broker.leaders,
                broker.directories.stream()
                        .filter(directory -> !directory.load.failed())
                        .map(DirectoryModel::percent)
                        .max(Integer::compare)
                        .orElse(null));
    }
}
