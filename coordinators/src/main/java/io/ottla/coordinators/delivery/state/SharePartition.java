package io.ottla.coordinators.delivery.state;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateBatch;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.StoredState;
import io.ottla.limits.conventions.KeyWaits;
import io.ottla.limits.conventions.LetterCall;
import io.ottla.storage.epoch.EpochStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The delivery of one partition to one share group, during one leader epoch. Its invariants are Q1 to Q5, Q7 and G7 in {@code docs/invariants.md}.
 *
 * <p>A change takes effect in memory at once, and is answered when the share coordinator has stored it. A member's lock is never stored, so
 * after a failover its records are available. A lease is stored. After every call of a method, the host sends what {@link #takeCall} returns.
 */
public final class SharePartition {
    private final SharePartitionId id;
    private final int leaderEpoch;
    private final Host host;
    private StateSync sync = new StateSync();
    private @Nullable InFlight records;
    private @Nullable StateWriter writes;
    private long writer;
    private int loads;
    private final Leases leases = new Leases();

    /** Nothing is delivered before this change is stored. */
    private long firstChange;

    private Errors end = Errors.NONE;

    /** What a share partition needs from its surroundings. */
    public interface Host {
        /** The group's settings now. */
        DeliveryRules rules();

        /** Where a group without a start offset begins. */
        long resetOffset();

        /** The wall clock, by which stored leases and delays end. */
        long wallMs();

        /** A random number above 0. */
        long draw();

        /** Where the leader epochs begin in the partition's log. */
        List<EpochStart> epochs();

        /** Whether the heap has room for the keys of more records. */
        default boolean hasRoom() {
            return true;
        }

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
        if (records != null) {
            records.runs().all().stream()
                    .filter(run -> run.standing().isLeased())
                    .forEach(run -> leases.expired(run, nowMs));
        }
        records = null;
        writes = null;
        writer = host.draw();
        loads++;
    }

    /** The request that is due at the share coordinator, if any. Its answer goes to {@link #answered}. */
    public Optional<StateCall> takeCall(long nowMs) {
        OptionalLong version = end == Errors.NONE ? sync.takeCall(nowMs) : OptionalLong.empty();
        if (version.isEmpty()) {
            return Optional.empty();
        }
        StateRequest request =
                writes == null ? new StateRequest.Read(id, leaderEpoch, writer, host.epochs()) : writes.next(id);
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
                } else if (writes != null && !sync.isStored(call.version())) {
                    writes.confirm((StateRequest.Write) call.request());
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
            default -> {
                if (writes != null && answer.error() == StateRequest.Write.WHOLE_STATE_NEEDED) {
                    writes.forgetConfirmed();
                }
                sync.failed(call.version(), answer.error(), nowMs);
            }
        }
    }

    /** A start offset that the reset policy chose is stored first. Otherwise the next leader would choose a later one, and skip records. */
    private void loaded(StoredState state, long nowMs) {
        boolean unset = state.startOffset() < 0;
        StoredRecords storedForm = new StoredRecords(host.wallMs() - nowMs);
        records = storedForm.load(unset ? host.resetOffset() : state.startOffset(), state, host.rules(), nowMs);
        writes = new StateWriter(state, leaderEpoch, writer, storedForm, records);
        firstChange = unset ? sync.changed(nowMs) : 0;
        sync.holdAnswers();
    }

    /** Ends it for good, and refuses who waits. */
    public void end(Errors error) {
        end = error;
        records = null;
        writes = null;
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
        return select(demand, 0, readableEnd);
    }

    /** Like {@link #select(Demand, long)}, but the records before {@code from} stay as they are. */
    public Optional<Selection> select(Demand demand, long from, long readableEnd) {
        if (records == null
                || !sync.isStored(firstChange)
                || sync.failure() != Errors.NONE
                || demand.maxRecords() <= 0) {
            return Optional.empty();
        }
        DeliveryRules rules = host.rules();
        KeyOrder order = order(records, rules);
        long next = records.next(rules, standing -> demand.wants(standing, rules), from);
        return next < 0 || next >= readableEnd || (order != null && next >= order.end())
                ? Optional.empty()
                : Optional.of(new Selection(records, rules, demand, next));
    }

    private static @Nullable KeyOrder order(InFlight records, DeliveryRules rules) {
        if (rules.byKey() != (records.order() != null)) {
            records.startOrder(rules.byKey());
        }
        return records.order();
    }

    /** Begins to read the keys that it needs before it can deliver more; empty if it needs none below this offset. */
    public Optional<KeyScan> scanKeys(long readableEnd) {
        DeliveryRules rules = host.rules();
        KeyOrder order = records == null ? null : order(records, rules);
        if (records == null || order == null) {
            return Optional.empty();
        }
        if (order.end() < records.end()) {
            // The scan leaves finished records out, and the next leader must not deliver them after their successors.
            firstChange = sync.lastChange();
        }
        return Optional.of(new KeyScan(records, order, rules, host.hasRoom()))
                .filter(scan -> scan.nextOffset() < readableEnd && scan.wantsMore());
    }

    /** The records that wait for their keys. */
    public KeyWaits keyWaits() {
        return keys().map(KeyOrder::waits).orElse(KeyWaits.NONE);
    }

    /** What the keys take on the heap. */
    public long keyBytes() {
        return keys().map(KeyOrder::bytes).orElse(0L);
    }

    private Optional<KeyOrder> keys() {
        return Optional.ofNullable(records).map(InFlight::order);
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
                    run.first(), run.last(), standing -> standing.acquired(selection.demand, untilMs, together));
            append(
                    acquired,
                    new Acquired(run.first(), run.last(), run.standing().deliveryCount() + 1));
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

    /** Archives the offsets in which a selection found no record, and sets aside those that wait for their keys. Returns whether there were any. */
    public boolean skip(Selection selection, long nowMs) {
        for (Run run : selection.passed) {
            Objects.requireNonNull(records).change(run.first(), run.last(), standing -> standing.behindKey(true));
        }
        for (Run run : selection.skipped) {
            Objects.requireNonNull(records).skip(run.first(), run.last());
            sync.changed(nowMs);
        }
        return !selection.skipped.isEmpty() || !selection.passed.isEmpty();
    }

    /** Archives what the log has lost. */
    public void logStartsAt(long offset, long nowMs) {
        if (records != null && offset > records.start() && records.removeBelow(offset)) {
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
            UnaryOperator<Standing> verdict = standing -> one.verdict().applyTo(standing, rules, nowMs);
            if (one.verdict() == AcknowledgementType.GAP) {
                inFlight.change(one.first(), one.last(), verdict);
            } else {
                inFlight.settle(one.first(), one.last(), verdict);
            }
            if (one.verdict() != AcknowledgementType.RENEW) {
                sync.changed(nowMs);
            }
        }
        await(reply, nowMs);
    }

    /**
     * Decides calls on leases, each by itself. Its state must be loaded.
     *
     * @param member whose locks become leases
     * @param stored told when the answers hold; they do not after an error
     */
    public List<LeaseAnswer> lease(String member, List<LeaseCall> calls, Reply<Receipt> stored, long nowMs) {
        expireLocks(nowMs);
        List<LeaseAnswer> answers = leases.decide(member, calls, Objects.requireNonNull(records), host.rules(), nowMs);
        if (calls.stream().anyMatch(call -> call.kind() != LeaseCall.Kind.LOOK)) {
            sync.changed(nowMs);
        }
        await(stored, nowMs);
        return answers;
    }

    /**
     * Decides calls on dead letters, each by itself. Its state must be loaded.
     *
     * @param stored told when the answers hold; they do not after an error
     */
    public List<LetterCall.Answer> redrive(List<LetterCall> calls, long logStart, Reply<Receipt> stored, long nowMs) {
        InFlight inFlight = Objects.requireNonNull(records);
        long redriven = inFlight.runs().redriven();
        List<LetterCall.Answer> answers = calls.stream()
                .map(call -> Redrives.decide(call, inFlight, logStart))
                .toList();
        long change = sync.changed(nowMs);
        if (inFlight.runs().redriven() > redriven) {
            // The next leader would redrive a letter again whose job was delivered before that was stored.
            firstChange = change;
            inFlight.startOrder(host.rules().byKey());
        }
        await(stored, nowMs);
        return answers;
    }

    /** Where the letter of this record is, if it was redriven. */
    public Optional<Redrives.Place> letterOf(long offset) {
        long letter = records == null ? 0 : records.at(offset).letter();
        return records == null || letter == 0
                ? Optional.empty()
                : Optional.of(Redrives.place(letter, records.handled()));
    }

    /** The letter of this redriven record is gone. */
    public void letterIsGone(long offset, long nowMs) {
        Objects.requireNonNull(records).forgetLetter(offset);
        sync.changed(nowMs);
    }

    /** Releases whatever a member holds, because its session has ended. */
    public void release(String member, long nowMs) {
        DeliveryRules rules = host.rules();
        if (records != null
                && !records.settleAll(standing -> standing.isHeldBy(member), held -> held.abandoned(rules, nowMs))
                        .isEmpty()) {
            sync.changed(nowMs);
        }
    }

    private void expireLocks(long nowMs) {
        if (records != null && nowMs >= records.nextEndMs()) {
            for (Run run : records.expire(host.rules(), nowMs)) {
                if (run.standing().isLeased()) {
                    leases.expired(run, nowMs);
                }
                host.locksExpired(run.size());
                sync.changed(nowMs);
            }
        }
    }

    /**
     * The records that wait for their dead letters, in order. A failure that is not stored is left out: this leader may be deposed, and the
     * next one may take the record's acceptance.
     */
    public List<Run> failed() {
        List<Run> failed = new ArrayList<>();
        for (StateBatch batch : writes == null ? List.<StateBatch>of() : writes.storedFailures()) {
            for (Run run : records == null ? List.<Run>of() : records.runs().overlapping(batch.first(), batch.last())) {
                if (run.state() == DeliveryState.ARCHIVING) {
                    failed.add(run.within(batch.first(), batch.last()));
                }
            }
        }
        return failed;
    }

    /** Archives failed records, because their dead letters are committed or the group has no dead-letter queue any more. */
    public void buried(List<Run> failed, int load, long nowMs) {
        if (load != loads || records == null) {
            return;
        }
        for (Run run : failed) {
            records.change(
                    run.first(),
                    run.last(),
                    standing -> standing.state() == DeliveryState.ARCHIVING ? Standing.FINISHED : standing);
            sync.changed(nowMs);
        }
    }

    /** How often it has begun to load its state. Results of work that began before the last time are void. */
    public int loads() {
        return loads;
    }

    /** When {@link #onTime} has something to do at the earliest, steady clock. */
    public long nextDeadlineMs() {
        long nextEndMs = records == null ? Long.MAX_VALUE : Math.min(records.nextEndMs(), leases.neededUntilMs());
        return end == Errors.NONE ? Math.min(nextEndMs, sync.nextDeadlineMs()) : Long.MAX_VALUE;
    }

    /** Ends the locks and the waits that are over. */
    public void onTime(long nowMs) {
        expireLocks(nowMs);
        leases.onTime(nowMs);
        sync.refuseLate(nowMs);
    }

    /** Whether it may be forgotten: nothing is left to store, no dead letter is owed, and no lease runs or has just expired. */
    public boolean isSettled() {
        return records == null
                || (sync.isSettled()
                        && records.tally().awaitingDeadLetter() == 0
                        && leases.neededUntilMs() == Long.MAX_VALUE
                        && records.tally().held() == 0);
    }

    /** Whether a limit keeps it from delivering: that of records in flight, of delayed ones, or of those that wait for their keys. */
    public boolean isFull() {
        long next = records == null ? 0 : records.next(host.rules(), Standing::isDue, 0);
        return next < 0 || (isFullOfKeys() && next >= keys().orElseThrow().end());
    }

    /** Whether so many records wait for their keys that it looks at no further ones. */
    public boolean isFullOfKeys() {
        KeyOrder order = records == null ? null : records.order();
        return order != null && order.waiting() > 0 && (order.waiting() >= KeyScan.MAX_WAITING || !host.hasRoom());
    }

    /** From where on a limit keeps records back, if one does. */
    public OptionalLong limitOffset() {
        if (records != null && records.tally().room(host.rules()) <= 0) {
            return OptionalLong.of(records.end());
        }
        return isFullOfKeys() ? OptionalLong.of(keys().orElseThrow().end()) : OptionalLong.empty();
    }

    /** Its records, counted; empty while its state is not loaded. */
    public Optional<DeliveryTally> tally() {
        return Optional.ofNullable(records).map(InFlight::tally);
    }

    /** Who has the oldest unfinished record, for people; empty if nobody has. */
    public Optional<String> oldestHolder() {
        return Optional.ofNullable(records)
                .map(all -> all.at(all.start()))
                .filter(oldest -> oldest.state() == DeliveryState.ACQUIRED)
                .map(oldest -> oldest.isLeased() ? "an HTTP worker's lease" : "member " + oldest.holder());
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
