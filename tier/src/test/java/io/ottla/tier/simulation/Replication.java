package io.ottla.tier.simulation;

import io.ottla.actors.partition.state.FollowerLogView;
import io.ottla.actors.partition.state.FollowerState;
import io.ottla.actors.partition.state.FollowerState.Remedy;
import io.ottla.actors.partition.state.TierAlignment;
import io.ottla.storage.EpochEndOffset;
import io.ottla.storage.LogView;
import io.ottla.storage.PartitionLog;
import io.ottla.storage.ReadResult;
import io.ottla.storage.append.AppendResult;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** A follower's fetches, as {@code ReplicaReader} answers and {@code Following} takes them, and a leader's high watermark. */
final class Replication {
    private static final long LAG_MS = 1_000;

    /** Whether the leader of this epoch has found the follower's log to be a part of its own. */
    boolean matches;
    /** Until then the follower does not fetch. */
    long pausedUntilMs;

    private final SimulatedReplica replica;
    private final Cluster cluster;
    private final World world;
    private final PartitionLog log;
    private final Map<Integer, Long> followerEnds = new HashMap<>();
    private final Map<Integer, Long> fetchedAtMs = new HashMap<>();
    private long beganMs;
    private long electedAt;

    Replication(SimulatedReplica replica) {
        this.replica = replica;
        this.cluster = replica.process.cluster;
        this.world = cluster.world;
        this.log = replica.log;
    }

    void begin() {
        matches = false;
        followerEnds.clear();
        fetchedAtMs.clear();
        beganMs = world.nowMs();
        electedAt = log.view().logEndOffset();
    }

    void step() {
        if (replica.leads() && replica.isCurrent()) {
            commit();
        } else if (replica.role == SimulatedReplica.Role.FOLLOWING && world.nowMs() >= pausedUntilMs) {
            cluster.leaders().stream()
                    .filter(leader -> leader.id.equals(replica.id) && leader.epoch == replica.epoch)
                    .findFirst()
                    .ifPresent(this::fetch);
        }
    }

    private void commit() {
        long committed = log.view().logEndOffset();
        for (int member : cluster.journal.partition().isr()) {
            if (member != replica.leader) {
                committed = Math.min(committed, followerEnds.getOrDefault(member, 0L));
                if (world.nowMs() - fetchedAtMs.getOrDefault(member, beganMs) > LAG_MS) {
                    cluster.journal.leaveIsr(member);
                }
            }
        }
        log.updateHighWatermark(committed);
        replica.oracle.highWatermark = Math.max(replica.oracle.highWatermark, committed);
    }

    private void fetched(int follower, long offset) {
        followerEnds.put(follower, offset);
        fetchedAtMs.put(follower, world.nowMs());
        if (replica.isCurrent()
                && offset >= Math.max(electedAt, log.view().highWatermark())
                && !cluster.journal.partition().isr().contains(follower)) {
            List<Integer> isr = new ArrayList<>(cluster.journal.partition().isr());
            isr.add(follower);
            cluster.journal.change(replica.leader, false, isr);
        }
    }

    private void fetch(SimulatedReplica leader) {
        FollowerLogView own = new FollowerLogView(log.view());
        LogView theirs = leader.log.view();
        long offset = own.endOffset();
        EpochEndOffset end = theirs.endOffsetAsLeader(own.lastEpoch(), leader.epoch);
        boolean compares = own.lastEpoch() >= 0;
        if (compares && end.epoch() >= 0 && (end.epoch() < own.lastEpoch() || end.endOffset() < offset)) {
            align(FollowerState.onDivergence(own, end));
        } else if ((compares && end.epoch() < 0)
                || offset < theirs.logStartOffset()
                || offset > theirs.logEndOffset()) {
            align(FollowerState.onOutOfRange(own, theirs.logStartOffset(), theirs.highWatermark()));
        } else if (offset >= theirs.localStartOffset()) {
            leader.replication.fetched(replica.process.nodeId(), offset);
            take(theirs, offset);
        } else if (replica.tier.hasRecords() && replica.tier.end() >= theirs.localStartOffset()) {
            replica.alignment.begin(theirs.localStartOffset());
        }
    }

    private void take(LogView theirs, long offset) {
        ReadResult.Read read =
                (ReadResult.Read) theirs.read(offset, 200 + world.random.nextInt(1_000), theirs.logEndOffset(), true);
        ByteBuffer bytes = Batch.bytesOf(read.slice());
        if (bytes.hasRemaining()
                && log.appendAsFollower(MemoryRecords.readableRecords(bytes), replica.epoch, world.wallMs())
                        instanceof AppendResult.Rejected rejected) {
            world.trace("REJECTED", replica, rejected.message());
            return;
        }
        log.updateHighWatermark(theirs.highWatermark());
        log.advanceLogStart(theirs.logStartOffset());
        boolean first = !matches;
        matches = true;
        if (first && replica.isCurrent()) {
            cluster.replicaInvariants.checkMemory(replica);
        }
    }

    private void align(Remedy remedy) {
        world.trace("ALIGN", replica, remedy);
        matches = false;
        if (TierAlignment.replaces(remedy, log.view(), replica.tier)) {
            replica.alignment.begin(replica.tier.end());
        } else if (remedy instanceof Remedy.CutTo cut) {
            replica.survives(() -> log.truncateTo(cut.offset()));
        } else if (remedy instanceof Remedy.RestartAt restart) {
            replica.survives(() -> log.truncateFullyAndStartAt(restart.offset()));
        }
    }
}
