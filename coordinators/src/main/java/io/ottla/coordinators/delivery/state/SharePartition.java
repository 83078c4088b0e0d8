package io.ottla.coordinators.delivery.state;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.StoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The delivery of one partition to one share group, during one leader epoch. Its invariants are Q1 to Q4 in {@code docs/invariants.md}.
 *
 * <p>A change takes effect in memory at once, and is answered when the share coordinator has stored it. Locks are never stored, so after
 * a failover whatever was held is available. After every call of a method, the host sends what {@link #takeCall} returns.
 */
public final class SharePartition {
    private final SharePartitionId id;
    private final int leaderEpoch;
    private final Host host;
    private StateSync sync = new StateSync();
    private @Nullable InFlight records;
    private int stateEpoch;
    private int loads;

    /** Nothing is delivered before this change is stored. */
    private long firstChange;

    private long nextExpiryMs = Long.MAX_VALUE;
    private Errors end = Errors.NONE;

    /** What a share partition needs from its surroundings. */
    public interface Host {
        /** The group's settings now. */
        DeliveryRules rules();

        /** Where a group without a start offset begins. */
        long resetOffset();

        /** Members have lost so many records, because their locks have expired. */
        default void locksExpired(long records) {}

        /** A fetch has acquired so many records. */
        default void acquired(long records) {}
    }

    /** A share partition that begins by loading its state. */
    public SharePartition(SharePartitionId id, int leaderEpoch, Host host, long nowMs) {
        this.id = id;
        this.leaderEpoch = leaderEpoch;
        this.host = host;
        load(nowMs);
    }

    private void load(long nowMs) {
        sync.refuseAll(Errors.NOT_LEADER_OR_FOLLOWER);
        sync = new StateSync();
        sync.changed(nowMs);
        records = null;
        loads++;
    }

    /** The request that is due at the share coordinator, if any. Its answer goes to {@link #answered}. */
    public Optional<StateCall> takeCall(long nowMs) {
        OptionalLong version = end == Errors.NONE ? sync.takeCall(nowMs) : OptionalLong.empty();
        if (version.isEmpty()) {
            return Optional.empty();
        }
        StateRequest request = records == null
                ? new StateRequest.Read(id, leaderEpoch)
                : new StateRequest.Write(
                        id, new StoredState(stateEpoch, leaderEpoch, records.start(), records.toStore()));
        return Optional.of(new StateCall(loads, version.getAsLong(), request));
    }

    /** The share coordinator has answered. Answers may come late and in any order. */
    public void answered(StateCall call, StateAnswer answer, long nowMs) {
        boolean read = call.request() instanceof StateRequest.Read;
        if (call.load() != loads || end != Errors.NONE || (read && records != null)) {
            return;
        }
        switch (answer.error()) {
            case NONE -> {
                if (read) {
                    loaded(answer.state(), nowMs);
                }
                sync.succeeded(call.version(), nowMs);
            }
            case FENCED_LEADER_EPOCH -> end(Errors.NOT_LEADER_OR_FOLLOWER);
            case FENCED_STATE_EPOCH, INVALID_REQUEST -> {
                // The state was reset or deleted. A read that finds none belongs to no member that was assigned this
                // partition.
                if (read) {
                    end(Errors.UNKNOWN_SERVER_ERROR);
                } else {
                    load(nowMs);
                }
            }
            default -> sync.failed(call.version(), answer.error(), nowMs);
        }
    }

    /** A start offset that the reset policy chose is stored first. Otherwise the next leader would choose a later one, and skip records. */
    private void loaded(StoredState state, long nowMs) {
        boolean unset = state.startOffset() < 0;
        records = new InFlight(unset ? host.resetOffset() : state.startOffset(), state.batches());
        stateEpoch = state.stateEpoch();
        firstChange = unset ? sync.changed(nowMs) : 0;
        sync.holdAnswers();
    }

    /** Ends it for good, and refuses who waits. */
    public void end(Errors error) {
        end = error;
        records = null;
        sync.refuseAll(error);
    }

    /** Why it has ended; NONE while it lasts. */
    public Errors ending() {
        return end;
    }

    /** Answers when the coordinator has confirmed that the state in memory was not reset or deleted. */
    public void confirm(Reply<Receipt> reply, long nowMs) {
        if (records != null) {
            sync.changed(nowMs);
        }
        await(reply, nowMs);
    }

    private void await(Reply<Receipt> reply, long nowMs) {
        if (end == Errors.NONE) {
            sync.await(reply, nowMs);
        } else {
            reply.complete(Receipt.of(end));
        }
    }

    /** Begins to choose records for a fetch; empty if none can be delivered below this offset. */
    public Optional<Selection> select(Demand demand, long readableEnd) {
        if (records == null
                || !sync.isStored(firstChange)
                || sync.failure() != Errors.NONE
                || demand.maxRecords() <= 0) {
            return Optional.empty();
        }
        DeliveryRules rules = host.rules();
        long next = records.next(rules.maxInFlight());
        return next < 0 || next >= readableEnd
                ? Optional.empty()
                : Optional.of(new Selection(records, rules, demand, next));
    }

    /** Locks the chosen records for their member. Nothing may have changed since {@link #select}. */
    public List<Acquired> acquire(Selection selection, long nowMs) {
        InFlight inFlight = Objects.requireNonNull(records);
        long untilMs = nowMs + host.rules().lockMs();
        int together = (int) selection.chosen.stream()
                .filter(run -> run.standing().deliveryCount() == 0)
                .mapToLong(Run::size)
                .sum();
        List<Acquired> acquired = new ArrayList<>();
        for (Run run : selection.chosen) {
            inFlight.change(
                    run.first(),
                    run.last(),
                    standing -> standing.acquired(selection.demand.member(), untilMs, together));
            append(
                    acquired,
                    new Acquired(run.first(), run.last(), run.standing().deliveryCount() + 1));
            nextExpiryMs = Math.min(nextExpiryMs, untilMs);
        }
        host.acquired(selection.size());
        return acquired;
    }

    private static void append(List<Acquired> all, Acquired next) {
        Acquired previous = all.isEmpty() ? null : all.get(all.size() - 1);
        if (previous != null
                && previous.last() + 1 == next.first()
                && previous.deliveryCount() == next.deliveryCount()) {
            all.set(all.size() - 1, new Acquired(previous.first(), next.last(), next.deliveryCount()));
        } else {
            all.add(next);
        }
    }

    /** Archives the offsets in which a selection found nothing to deliver, and returns whether there were any. */
    public boolean skip(Selection selection, long nowMs) {
        selection.skipped.forEach(run ->
                archive(run.first(), run.last(), standing -> standing.state() == DeliveryState.AVAILABLE, nowMs));
        return !selection.skipped.isEmpty();
    }

    /** Archives what the log has lost. A failed record still gets its dead letter. */
    public void logStartsAt(long offset, long nowMs) {
        if (records != null && offset > records.start()) {
            Predicate<Standing> open = standing ->
                    standing.state() == DeliveryState.AVAILABLE || standing.state() == DeliveryState.ACQUIRED;
            if (offset > records.end()
                    || records.overlapping(0, offset - 1).stream().anyMatch(run -> open.test(run.standing()))) {
                archive(0, offset - 1, open, nowMs);
            }
        }
    }

    private void archive(long first, long last, Predicate<Standing> which, long nowMs) {
        if (records != null) {
            records.change(
                    first, last, standing -> which.test(standing) ? standing.ended(DeliveryState.ARCHIVED) : standing);
            sync.changed(nowMs);
        }
    }

    /** Applies all of a member's verdicts or none. They must be in ascending order, and must not overlap. */
    public void acknowledge(String member, List<Acknowledgement> verdicts, Reply<Receipt> reply, long nowMs) {
        expireLocks(nowMs);
        InFlight inFlight = records;
        if (inFlight == null) {
            reply.complete(
                    end == Errors.NONE
                            ? new Receipt(
                                    Errors.INVALID_RECORD_STATE,
                                    "The member's locks have ended, because the partition has a new leader or the group was reset.")
                            : Receipt.of(end));
            return;
        }
        DeliveryRules rules = host.rules();
        Optional<Receipt> refusal = verdicts.stream()
                .flatMap(verdict -> verdict.refusal(member, inFlight, rules).stream())
                .findFirst();
        if (refusal.isPresent()) {
            reply.complete(refusal.get());
            return;
        }
        for (Acknowledgement one : verdicts) {
            inFlight.change(one.first(), one.last(), standing -> one.verdict().applyTo(standing, rules, nowMs));
            if (one.verdict() == AcknowledgementType.RENEW) {
                nextExpiryMs = Math.min(nextExpiryMs, nowMs + rules.lockMs());
            } else {
                sync.changed(nowMs);
            }
        }
        await(reply, nowMs);
    }

    /** Releases whatever a member holds, because its session has ended. */
    public void release(String member, long nowMs) {
        release(standing -> standing.isHeldBy(member), nowMs);
    }

    private long release(Predicate<Standing> which, long nowMs) {
        DeliveryRules rules = host.rules();
        long released = records == null ? 0 : records.changeAll(which, standing -> standing.released(rules));
        if (released > 0) {
            sync.changed(nowMs);
        }
        return released;
    }

    private void expireLocks(long nowMs) {
        if (nowMs >= nextExpiryMs) {
            host.locksExpired(release(
                    standing -> standing.state() == DeliveryState.ACQUIRED && standing.lockedUntilMs() <= nowMs,
                    nowMs));
            nextExpiryMs = inState(DeliveryState.ACQUIRED)
                    .mapToLong(run -> run.standing().lockedUntilMs())
                    .min()
                    .orElse(Long.MAX_VALUE);
        }
    }

    private Stream<Run> inState(DeliveryState state) {
        return records == null ? Stream.empty() : records.runs().stream().filter(run -> run.state() == state);
    }

    /** The records that wait for their dead letters, in order. */
    public List<Run> failed() {
        return inState(DeliveryState.ARCHIVING).toList();
    }

    /** Archives failed records, because their dead letters are committed or the group has no dead-letter queue any more. */
    public void buried(List<Run> failed, int load, long nowMs) {
        if (load == loads) {
            failed.forEach(run ->
                    archive(run.first(), run.last(), standing -> standing.state() == DeliveryState.ARCHIVING, nowMs));
        }
    }

    /** How often it has begun to load its state. Results of work that began before the last time are void. */
    public int loads() {
        return loads;
    }

    /** When {@link #onTime} has something to do at the earliest, steady clock. */
    public long nextDeadlineMs() {
        return end == Errors.NONE ? Math.min(nextExpiryMs, sync.nextDeadlineMs()) : Long.MAX_VALUE;
    }

    /** Ends the locks and the waits that are over. */
    public void onTime(long nowMs) {
        expireLocks(nowMs);
        sync.refuseLate(nowMs);
    }

    /** Whether it may be forgotten: nothing is left to store, and no dead letter is owed. */
    public boolean isSettled() {
        return records == null || (sync.isSettled() && failed().isEmpty());
    }

    /** Whether the limit of records in flight keeps it from delivering. */
    public boolean isFull() {
        return records != null && records.next(host.rules().maxInFlight()) < 0;
    }

    /** Its records, counted; empty while its state is not loaded. */
    public Optional<DeliveryTally> tally() {
        return Optional.ofNullable(records).map(DeliveryTally::of);
    }

    /** Why the share coordinator keeps it from delivering, if it does. */
    public Optional<Stall> stall() {
        return end != Errors.NONE || sync.failure() == Errors.NONE
                ? Optional.empty()
                : Optional.of(new Stall(
                        "its state cannot be " + (records == null ? "read" : "stored") + ": " + sync.failure(),
                        sync.behindSinceMs()));
    }
}
