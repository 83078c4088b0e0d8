package io.ottla.actors.partition.state;

import io.ottla.actors.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a leader's replicas during one leader epoch, and derives the high watermark and the ISR to propose (safety
 * rules R1 to R3).
 *
 * <pre>
 *   committed ISR --propose--> proposed ISR (until the metadata shows a later state, or the controller refuses)
 *   maximal ISR = committed + proposed: the watermark waits for all of these
 * </pre>
 *
 * A leader whose disk is full hands over by proposing an ISR without itself (safety rule R7).
 *
 * <p>Pure: time is an argument. Owned by the leading partition actor. An append to a partition without followers allocates nothing.
 */
public final class LeaderState {
    /** The high watermark waits for a follower outside the ISR for this long after the follower last caught up. */
    private static final long OUTSIDER_TIMEOUT_MS = 2_000;

    /** For a slow follower, the high watermark waits this many of its fetch rounds instead. Joining the ISR takes two. */
    private static final int OUTSIDER_TIMEOUT_ROUNDS = 3;

    /** The pause after the controller has refused a proposal. No fetch triggers a proposal to join during the pause. */
    private static final long REFUSAL_PAUSE_MS = 1_000;

    private final int nodeId;
    private final Brokers brokers;
    private final long epochStart;
    private PartitionImage partition;
    private ReplicationRules rules;
    private LogEnd own;
    private FollowerProgress[] followers = new FollowerProgress[0];
    private Set<Integer> maximalIsr = Set.of();
    private @Nullable IsrChange proposed;
    private long highWatermark;
    private long deletedBelow;
    private boolean hasRoom = true;
    private boolean handOverRefused;
    private boolean awaitsOutsider;
    private long pausedUntilMs = Long.MIN_VALUE;

    /**
     * Creates the state of a newly elected leader.
     *
     * @param nodeId the leader
     * @param partition the partition as the controller decided it
     * @param own the end of the leader's log, where the new epoch starts
     * @param highWatermark the last high watermark that this replica knew; it never decreases (rule R3)
     */
    public LeaderState(
            int nodeId,
            PartitionImage partition,
            ReplicationRules rules,
            LogEnd own,
            long highWatermark,
            Brokers brokers,
            long nowMs) {
        this.nodeId = nodeId;
        this.brokers = brokers;
        this.epochStart = own.endOffset();
        this.own = own;
        this.rules = rules;
        this.highWatermark = highWatermark;
        this.partition = partition;
        assign(nowMs);
        advance(nowMs);
    }

    /** Records the leader's new log end and safe end. Returns whether the watermark moved. */
    public boolean appended(long endOffset, long safeEnd, long nowMs) {
        for (FollowerProgress follower : followers) {
            if (endOffset > own.endOffset()) {
                follower.leaderGrows(own.endOffset(), nowMs);
            }
        }
        own = new LogEnd(endOffset, safeEnd);
        return advance(nowMs);
    }

    /** A follower has fetched. Returns whether the watermark moved. */
    public boolean fetched(FollowerFetch fetch, long nowMs) {
        for (FollowerProgress follower : followers) {
            if (follower.id() == fetch.replica()) {
                follower.fetched(fetch, nowMs);
                return advance(nowMs);
            }
        }
        return false;
    }

    /** A follower has ended its fetching in this session. Returns whether the watermark moved. */
    public boolean left(int replica, long session, long nowMs) {
        for (FollowerProgress follower : followers) {
            if (follower.id() == replica) {
                follower.leaves(session);
            }
        }
        return advance(nowMs);
    }

    /** Applies new partition metadata of the same leader epoch. Returns whether the watermark moved. */
    public boolean decided(PartitionImage decided, long nowMs) {
        if (decided.leaderEpoch() != partition.leaderEpoch()) {
            throw new IllegalStateException("leader of epoch " + partition.leaderEpoch()
                    + " was given the state of epoch " + decided.leaderEpoch());
        }
        if (decided.partitionEpoch() <= partition.partitionEpoch()) {
            return false;
        }
        for (FollowerProgress follower : followers) {
            if (partition.isr().contains(follower.id()) && !decided.isr().contains(follower.id())) {
                follower.dropped();
            }
        }
        partition = decided;
        proposed = null;
        assign(nowMs);
        return advance(nowMs);
    }

    /** The settings have changed. Returns whether the watermark moved. */
    public boolean configured(ReplicationRules newRules, long nowMs) {
        rules = newRules;
        return advance(nowMs);
    }

    /** Sets whether the leader's own disk has room. A hand-over that the controller has refused may be proposed again after this call. */
    public void setRoom(boolean ownDiskHasRoom) {
        hasRoom = ownDiskHasRoom;
        handOverRefused = false;
    }

    /** A follower may join the ISR only once its log start has reached this offset. Otherwise its election would bring deleted records back. */
    public void setDeletedBelow(long offset) {
        deletedBelow = offset;
    }

    /** Whether appends must be refused, because another replica is about to lead and needs the whole log. */
    public boolean isHandingOver() {
        return (proposed != null && !proposed.includes(nodeId)) || !successors().isEmpty();
    }

    /** The replicas in sync that could lead instead of a leader whose disk is full. */
    private List<FollowerProgress> successors() {
        if (hasRoom || handOverRefused) {
            return List.of();
        }
        return Arrays.stream(followers)
                .filter(follower -> partition.isr().contains(follower.id())
                        && follower.hasRoom()
                        && !follower.hasLeft()
                        && brokers.mayBeInSync(follower.id(), follower.brokerEpoch()))
                .toList();
    }

    /** Re-evaluates what depends on time or on the state of the brokers. Returns whether the watermark moved. */
    public boolean elapsed(long nowMs) {
        return advance(nowMs);
    }

    /**
     * The ISR to propose now: without the followers that lag, and with those that have caught up. Empty if the ISR needs no change, or
     * while another proposal is in flight. The high watermark waits for a proposed replica from this call on.
     */
    public Optional<IsrChange> propose(long nowMs) {
        return proposing(due(nowMs));
    }

    /**
     * The ISR to propose after a refusal, if it differs from the refused one. The metadata that explains the refusal may have arrived while
     * the proposal was in flight, when it could trigger no new one. If it arrives later, it triggers a proposal then.
     */
    public Optional<IsrChange> proposeInsteadOf(IsrChange refused, long nowMs) {
        return proposing(due(nowMs).filter(change -> !change.equals(refused)));
    }

    /** Whether a refused proposal waits for {@link #proposeAfterPause}. */
    public boolean isPaused() {
        return pausedUntilMs != Long.MIN_VALUE;
    }

    /** The ISR to propose once the pause after a refusal is over. On an idle partition, no fetch would trigger that proposal. */
    public Optional<IsrChange> proposeAfterPause(long nowMs) {
        if (!isPaused() || nowMs < pausedUntilMs) {
            return Optional.empty();
        }
        pausedUntilMs = Long.MIN_VALUE;
        // A follower that has fallen behind meanwhile may hang. If it does not, its next fetch triggers a proposal.
        boolean idles = Arrays.stream(followers)
                .anyMatch(follower -> !partition.isr().contains(follower.id()) && follower.end() >= own.endOffset());
        return idles ? propose(nowMs) : Optional.empty();
    }

    private Optional<IsrChange> proposing(Optional<IsrChange> change) {
        change.ifPresent(wanted -> {
            proposed = wanted;
            maximalIsr = maximalIsr();
        });
        return change;
    }

    private Optional<IsrChange> due(long nowMs) {
        if (proposed != null || followers.length == 0) {
            return Optional.empty();
        }
        List<FollowerProgress> successors = successors();
        // The successors need the whole log: the leader has acknowledged records above the high watermark to producers
        // with acks=1.
        if (!successors.isEmpty() && successors.stream().allMatch(follower -> follower.end() >= own.endOffset())) {
            List<IsrChange.InSync> isr = successors.stream()
                    .map(follower -> new IsrChange.InSync(follower.id(), follower.brokerEpoch()))
                    .toList();
            return Optional.of(new IsrChange(partition.leaderEpoch(), partition.partitionEpoch(), isr));
        }
        List<IsrChange.InSync> wanted = new ArrayList<>();
        boolean differs = false;
        wanted.add(new IsrChange.InSync(nodeId, -1));
        for (FollowerProgress follower : followers) {
            boolean isIn = partition.isr().contains(follower.id());
            boolean shallBeIn = isIn ? mayStay(follower, nowMs) : mayJoin(follower, nowMs);
            differs |= isIn != shallBeIn;
            if (shallBeIn) {
                wanted.add(new IsrChange.InSync(follower.id(), follower.brokerEpoch()));
            }
        }
        return differs
                ? Optional.of(new IsrChange(partition.leaderEpoch(), partition.partitionEpoch(), wanted))
                : Optional.empty();
    }

    /**
     * Handles the controller's answer to a proposal. Unless the answer is a definite refusal, the proposed replicas stay in the maximal ISR
     * until the metadata shows a later partition epoch. Returns whether the watermark moved.
     */
    public boolean answered(IsrChange change, Errors error, long nowMs) {
        boolean refused = error == Errors.INELIGIBLE_REPLICA || error == Errors.INVALID_REQUEST;
        if (!change.equals(proposed) || !refused) {
            return false;
        }
        handOverRefused |= !change.includes(nodeId);
        pausedUntilMs = nowMs + REFUSAL_PAUSE_MS;
        proposed = null;
        maximalIsr = maximalIsr();
        return advance(nowMs);
    }

    /** Whether this follower has caught up and should be proposed. */
    public boolean isReadyToJoin(int replica, long nowMs) {
        if (proposed != null || nowMs < pausedUntilMs || partition.isr().contains(replica)) {
            return false;
        }
        for (FollowerProgress follower : followers) {
            if (follower.id() == replica) {
                return mayJoin(follower, nowMs);
            }
        }
        return false;
    }

    /** Everything below this offset is on every replica in sync. */
    public long highWatermark() {
        return highWatermark;
    }

    /** Whether the watermark waits for a follower outside the ISR, so that time alone may move it. */
    public boolean awaitsOutsider() {
        return awaitsOutsider;
    }

    /** The {@link LogEnd#safeEnd} of the leader's log. */
    public long safeEnd() {
        return own.safeEnd();
    }

    /** Whether enough replicas are in sync to take acks=all. */
    public boolean enoughInSync() {
        return partition.isr().size() >= partition.minInSync(rules.minInSyncReplicas());
    }

    /** Whether the replica is one of the partition's. */
    public boolean isAssigned(int replica) {
        return partition.replicas().contains(replica);
    }

    /** Whether the partition has replicas other than the leader. */
    public boolean hasFollowers() {
        return followers.length > 0;
    }

    /** The lowest log start among the leader and the followers that are alive, in the maximal ISR or in the ELR. */
    public long lowWatermark(long ownLogStart) {
        long lowest = ownLogStart;
        for (FollowerProgress follower : followers) {
            if (brokers.isAlive(follower.id())
                    || maximalIsr.contains(follower.id())
                    || partition.elr().contains(follower.id())) {
                lowest = Math.min(lowest, follower.logStart());
            }
        }
        return lowest;
    }

    /**
     * A follower with a full disk would block the next write. It stays in the ISR only while it has the whole log and the leader is full
     * too.
     */
    private boolean mayStay(FollowerProgress follower, long nowMs) {
        return follower.hasRoom()
                ? follower.keepsUp(own.endOffset(), nowMs, rules.maxLagMs())
                : !hasRoom && follower.end() >= own.endOffset();
    }

    /**
     * Rule R1: the follower has all committed records and all records of earlier epochs, still fetches, and its broker is eligible.
     * Reaching a high watermark that does not move proves no progress, so the follower must also pass the lag check.
     */
    private boolean mayJoin(FollowerProgress follower, long nowMs) {
        return !follower.hasLeft()
                && follower.hasRoom()
                && follower.keepsUp(own.endOffset(), nowMs, rules.maxLagMs())
                && follower.end() >= highWatermark
                && follower.end() >= epochStart
                && follower.logStart() >= deletedBelow
                && brokers.mayBeInSync(follower.id(), follower.brokerEpoch());
    }

    private void assign(long nowMs) {
        List<FollowerProgress> next = new ArrayList<>();
        for (int replica : partition.replicas()) {
            if (replica != nodeId) {
                next.add(known(replica)
                        .orElseGet(() -> new FollowerProgress(
                                replica, partition.isr().contains(replica) ? nowMs : Long.MIN_VALUE)));
            }
        }
        followers = next.toArray(FollowerProgress[]::new);
        maximalIsr = maximalIsr();
    }

    private Optional<FollowerProgress> known(int replica) {
        for (FollowerProgress follower : followers) {
            if (follower.id() == replica) {
                return Optional.of(follower);
            }
        }
        return Optional.empty();
    }

    private Set<Integer> maximalIsr() {
        Set<Integer> all = new LinkedHashSet<>(partition.isr());
        if (proposed != null) {
            proposed.isr().forEach(member -> all.add(member.brokerId()));
        }
        return all;
    }

    /**
     * Advances the high watermark (rules R1 and R2). It stays put while the ELR has members: one of them may be elected, and needs all
     * committed records.
     */
    private boolean advance(long nowMs) {
        awaitsOutsider = false;
        if (!enoughInSync() || !partition.elr().isEmpty()) {
            return false;
        }
        long lowest = own.safeEnd();
        for (FollowerProgress follower : followers) {
            if (follower.end() >= own.safeEnd()) {
                continue;
            }
            boolean inSync = maximalIsr.contains(follower.id());
            if (inSync || isAboutToJoin(follower, nowMs)) {
                awaitsOutsider |= !inSync;
                lowest = Math.min(lowest, follower.end());
            }
        }
        if (lowest <= highWatermark) {
            return false;
        }
        highWatermark = lowest;
        return true;
    }

    /** The high watermark waits for a follower that caught up a moment ago. Under load, the follower would otherwise never join the ISR. */
    private boolean isAboutToJoin(FollowerProgress follower, long nowMs) {
        long patienceMs = Math.max(OUTSIDER_TIMEOUT_MS, OUTSIDER_TIMEOUT_ROUNDS * follower.roundMs());
        return !follower.hasLeft()
                && follower.hasRoom()
                && follower.end() >= 0
                && follower.keepsUp(own.endOffset(), nowMs, Math.min(rules.maxLagMs(), patienceMs))
                && brokers.mayBeInSync(follower.id(), follower.brokerEpoch());
    }
}
