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

/**
 * Finds what this node cannot do: log directories that are stalled, and leaders that it cannot reach (safety rule M11). Part of
 * {@link SelfCheck}.
 */
final class StallWatch {
    private static final long STUCK_MS = 1_000;

    private final int nodeId;
    private final BrokerParts parts;
    private final SuspendedCoordinators coordinators;

    /** For how long each leader's node has not answered, without the pauses of this process. */
    private final Map<Integer, Long> unreachedMs = new HashMap<>();

    /** Of the replicas in stalled directories. */
    private final Map<PartitionHandle, Ping> pings = new HashMap<>();

    StallWatch(int nodeId, BrokerParts parts, SuspendedCoordinators coordinators) {
        this.nodeId = nodeId;
        this.parts = parts;
        this.coordinators = coordinators;
    }

    /** What to tell the controller; nothing while all is well. */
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
     * Marks the replicas of these directories that take no command. The records that wait for them would fill the memory that the other
     * directories need. One that still writes, beside a read that hangs, is left alone.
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
                Ping ping = pings.computeIfAbsent(replica, unused -> new Ping());
                replica.setStalled(ping.look(replica, elapsedMs) >= STUCK_MS);
            }
        }
    }

    /** One question at a time to a replica. */
    private static final class Ping {
        private volatile boolean answered = true;
        private long waitedMs;

        /** Returns how long the open question has waited. */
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
     * The actors of a stalled directory may not get to the news that another replica leads, so their clients are sent away here. Returns
     * the replicas that others wait for.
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
                unreachedMs.merge(leader, 0L, (before, unused) -> Math.min(before + elapsedMs, nowMs - sinceMs)));
        return unreachedFor(stallMs);
    }

    /** The leaders that had not answered for so long at the last look. */
    List<Integer> unreachedFor(long ms) {
        return unreachedMs.entrySet().stream()
                .filter(leader -> leader.getValue() >= ms)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
