package io.ottla.actors.node;

import io.ottla.actors.controller.StallReport;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds this node's stalled log directories, and the leaders that it cannot reach (safety rule M11). Part of {@link SelfCheck}. */
final class StallWatch {
    private static final long STUCK_MS = 1_000;

    private final int nodeId;
    private final BrokerParts parts;
    private final SuspendedCoordinators coordinators;

    /** For how long each leader's node has not answered, without the pauses of this process. */
    private final Map<Integer, Long> unreachedMs = new HashMap<>();

    /** The pings to the replicas in stalled directories. */
    private final Map<PartitionHandle, Ping> pings = new HashMap<>();

    StallWatch(int nodeId, BrokerParts parts, SuspendedCoordinators coordinators) {
        this.nodeId = nodeId;
        this.parts = parts;
        this.coordinators = coordinators;
    }

    /** Returns the report for the controller; empty if nothing is stalled or unreachable. */
    Optional<StallReport> look(MetadataImage image, long nowMs, long elapsedMs, long stallMs) {
        Set<Path> stalled = parts.disks().findStalled(elapsedMs, stallMs);
        findStuck(parts.disks().allStalled() ? Set.of() : stalled, elapsedMs);
        List<StallReport.Replica> replicas = stalled.isEmpty() ? List.of() : giveWay(image, stalled);
        List<Integer> unreachable = unreachable(nowMs, elapsedMs, stallMs);
        if (stalled.isEmpty()) {
            return unreachable.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new StallReport(StallReport.Disks.NONE, List.of(), unreachable));
        }
        return Optional.of(
                parts.disks().allStalled()
                        ? new StallReport(StallReport.Disks.ALL, List.of(), unreachable)
                        : new StallReport(StallReport.Disks.SOME, replicas, unreachable));
    }

    /**
     * Marks the replicas in these directories that do not answer a ping. The appends that wait for them would fill the memory that the
     * other directories need. A replica that still writes while only a read hangs is not marked.
     */
    private void findStuck(Set<Path> stalled, long elapsedMs) {
        pings.keySet().removeIf(replica -> {
            boolean isOver = Collections.disjoint(stalled, replica.neededDirectories());
            if (isOver) {
                replica.setStalled(false);
            }
            return isOver;
        });
        if (stalled.isEmpty()) {
            return;
        }
        for (PartitionHandle replica : parts.partitions().all()) {
            if (!Collections.disjoint(stalled, replica.neededDirectories())) {
                Ping ping = pings.computeIfAbsent(replica, _ -> new Ping());
                replica.setStalled(ping.look(replica, elapsedMs) >= STUCK_MS);
            }
        }
    }

    /** Keeps one ping at a time outstanding to a replica. */
    private static final class Ping {
        private volatile boolean answered = true;
        private long waitedMs;

        /** Sends a new ping if the last one was answered. Returns how long the outstanding ping has waited. */
        long look(PartitionHandle replica, long elapsedMs) {
            if (answered) {
                answered = false;
                waitedMs = 0;
                replica.tell(new Partition.Ping(() -> answered = true));
            } else {
                waitedMs += elapsedMs;
            }
            return waitedMs;
        }
    }

    /**
     * Marks the replicas in stalled directories as superseded if another replica leads, because their blocked actors cannot handle that
     * change. Returns the stalled replicas that share an ISR with others, leaders first.
     */
    private List<StallReport.Replica> giveWay(MetadataImage image, Set<Path> stalled) {
        List<StallReport.Replica> leaders = new ArrayList<>();
        List<StallReport.Replica> followers = new ArrayList<>();
        for (PartitionHandle replica : parts.partitions().all()) {
            PartitionImage partition = replica.in(image).orElse(null);
            if (partition == null || Collections.disjoint(stalled, replica.neededDirectories())) {
                continue;
            }
            if (partition.leader() != nodeId && replica.supersede(partition.leaderEpoch())) {
                coordinators.suspend(replica);
            }
            if (partition.isr().contains(nodeId) && partition.isr().size() > 1) {
                (partition.leader() == nodeId ? leaders : followers)
                        .add(new StallReport.Replica(replica.id().topicId(), partition.partition()));
            }
        }
        if (leaders.size() + followers.size() > StallReport.MAX_REPLICAS) {
            // Replicas that stay in their ISRs must not fill every report.
            Collections.shuffle(leaders);
            Collections.shuffle(followers);
        }
        leaders.addAll(followers);
        return leaders.subList(0, Math.min(leaders.size(), StallReport.MAX_REPLICAS));
    }

    private List<Integer> unreachable(long nowMs, long elapsedMs, long stallMs) {
        Map<Integer, Long> silent = parts.replication().leaders().silentLeaders();
        unreachedMs.keySet().retainAll(silent.keySet());
        silent.forEach((leader, sinceMs) ->
                unreachedMs.merge(leader, 0L, (before, _) -> Math.min(before + elapsedMs, nowMs - sinceMs)));
        return unreachedFor(stallMs);
    }

    /** The leader nodes that had not answered for at least {@code ms} at the last check. */
    List<Integer> unreachedFor(long ms) {
        return unreachedMs.entrySet().stream()
                .filter(leader -> leader.getValue() >= ms)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
