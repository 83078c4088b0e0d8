package io.ottla.coordinators.delivery;

import akka.actor.typed.ActorRef;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.delivery.state.Acknowledgement;
import io.ottla.coordinators.delivery.state.DeliveryTally;
import io.ottla.coordinators.delivery.state.Emptiness;
import io.ottla.coordinators.delivery.state.Receipt;
import io.ottla.coordinators.delivery.state.Stall;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.storage.LogView;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A share partition for the rest of the node, during one leader epoch. A session holds it until it calls {@link #leave}. Thread-safe. */
public final class SharePartitionHandle {
    /** A failover of the share coordinator or of a dead-letter queue takes less than this. */
    private static final long STALLED_AFTER_MS = 5_000;

    final SharePartitionId id;
    final PartitionHandle replica;
    final int leaderEpoch;
    final String payer;
    final ShareCounters counters = new ShareCounters();

    /** How many sessions have taken it; guarded by {@link SharePartitions}. */
    long taken;

    private volatile @Nullable ActorRef<SharePartitionActor.Command> actor;
    private volatile Shown shown = new Shown(Optional.empty(), 0, Optional.empty(), false, Emptiness.NO_RECORDS, false);

    /** What the actor last published. With {@code blocked}, the stall keeps it from delivering. */
    record Shown(
            Optional<DeliveryTally> tally,
            long deadLetters,
            Optional<Stall> stall,
            boolean blocked,
            Emptiness emptiness,
            boolean ended) {}

    SharePartitionHandle(SharePartitionId id, PartitionHandle replica, int leaderEpoch, String payer) {
        this.id = id;
        this.replica = replica;
        this.leaderEpoch = leaderEpoch;
        this.payer = payer;
    }

    /** Applies a member's verdicts, and answers when they are stored. */
    public void acknowledge(String member, List<Acknowledgement> verdicts, Reply<Receipt> reply) {
        tell(new SharePartitionActor.Acknowledge(member, verdicts, reply));
    }

    /** Answers when the state is loaded, and is known not to have been reset since. */
    public void confirm(Reply<Receipt> reply) {
        tell(new SharePartitionActor.Confirm(reply));
    }

    /** Why it cannot deliver, once that has lasted for longer than a failover. */
    public Optional<String> blockage() {
        Shown now = shown;
        return now.stall()
                .filter(stall -> now.blocked() && Uptime.ms() - stall.sinceMs() >= STALLED_AFTER_MS)
                .map(Stall::reason);
    }

    /** Why a fetch gets nothing. */
    public Emptiness emptiness() {
        return shown.emptiness();
    }

    /** How many records members hold. */
    long locked() {
        return shown.tally().map(tally -> tally.held() - tally.leased()).orElse(0L);
    }

    /** A session gives the handle back. Its member loses what it holds. */
    void leave(String member) {
        tell(new SharePartitionActor.Leave(member));
    }

    /** Whether it can still deliver. */
    boolean lasts() {
        return !shown.ended() && view() != null;
    }

    /** The replica's view, or null when the leader epoch is over. */
    @Nullable
    PartitionView view() {
        PartitionView view = replica.leadingView();
        return view != null && view.leaderEpoch() == leaderEpoch ? view : null;
    }

    Optional<SharePartitionStats> stats(long nowMs) {
        Shown now = shown;
        PartitionView view = view();
        if (view == null || now.ended()) {
            return Optional.empty();
        }
        long lag = now.tally()
                .map(tally -> Math.max(0, view.log().highWatermark() - tally.startOffset() - tally.complete()))
                .orElse(0L);
        Optional<Stall> stall = now.stall()
                .filter(found -> nowMs - found.sinceMs() >= STALLED_AFTER_MS)
                .or(() -> now.tally().flatMap(tally -> beyondLog(tally, view.log(), nowMs)));
        return Optional.of(new SharePartitionStats(
                id.group(), replica.id().topicPartition(), now.tally(), lag, now.deadLetters(), stall, counters));
    }

    /** It follows a reset to an offset that does not exist yet. */
    private static Optional<Stall> beyondLog(DeliveryTally tally, LogView log, long nowMs) {
        return tally.endOffset() <= log.logEndOffset()
                ? Optional.empty()
                : Optional.of(new Stall(
                        "it has reached offset " + tally.endOffset() + ", but the log ends at " + log.logEndOffset()
                                + "; new records below that offset are skipped unless the group is reset",
                        nowMs));
    }

    void bind(ActorRef<SharePartitionActor.Command> ref) {
        actor = ref;
    }

    void show(Shown next) {
        shown = next;
    }

    void tell(SharePartitionActor.Command command) {
        Objects.requireNonNull(actor).tell(command);
    }
}
