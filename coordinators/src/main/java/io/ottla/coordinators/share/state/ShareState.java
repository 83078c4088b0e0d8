package io.ottla.coordinators.share.state;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.runtime.state.Answer;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Entity;
import io.ottla.coordinators.runtime.state.EntityListing;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * The share coordinator's entity: it stores one share partition's state, and fences leaders that are out of date. A new leader does not
 * know which groups owe dead letters or have leases that must expire, so the entity reminds it.
 */
public final class ShareState implements Entity {
    /** A leader whose dead letters fail writes more often than this. */
    private static final long REMIND_AFTER_MS = 3_000;

    /** An update is written while the next snapshot would have this many batches for each update before it. */
    private static final int BATCHES_PER_UPDATE = 4;

    private final SharePartitionId id;
    private final Predicate<Uuid> topicExists;
    private final Consumer<SharePartitionId> remindLeader;
    private final String key;
    private final BitSet usedSlots = new BitSet();
    /** The newest state, without its batches. */
    private Optional<StateRecord.Snapshot> stored = Optional.empty();

    private StoredBatches batches = new StoredBatches(List.of());
    private int updates;
    private long remindAtMs;

    /** A share partition without state. {@code remindLeader} must not block. */
    public ShareState(SharePartitionId id, Predicate<Uuid> topicExists, Consumer<SharePartitionId> remindLeader) {
        this.remindLeader = remindLeader;
        this.id = id;
        this.topicExists = topicExists;
        this.key = id.key();
    }

    @Override
    public String id() {
        return key;
    }

    @Override
    public Outcome decide(CoordinatorCommand command, Moment now) {
        if (!(command instanceof StateCommand.Call call)) {
            return topicExists.test(id.topicId()) ? Outcome.NOTHING : delete(_ -> {});
        }
        StateRequest request = call.request();
        if (request instanceof StateRequest.Initialize initialize) {
            return initialize(initialize, call.reply(), now);
        } else if (request instanceof StateRequest.Delete) {
            return delete(call.reply());
        } else if (request instanceof StateRequest.Summarize) {
            return Outcome.answer(
                    call.reply(), stored.isEmpty() ? StateAnswer.of(Errors.NONE) : StateAnswer.of(state()));
        } else if (stored.isEmpty()) {
            return refuse(call.reply(), Errors.INVALID_REQUEST);
        }
        return request instanceof StateRequest.Write write
                ? write(write, call.reply(), now)
                : read((StateRequest.Read) request, call.reply(), now);
    }

    private StoredState state() {
        return head().with(batches.list());
    }

    private StoredState head() {
        return stored.map(StateRecord.Snapshot::state).orElse(StoredState.NONE);
    }

    private Outcome initialize(StateRequest.Initialize request, Reply<StateAnswer> reply, Moment now) {
        if (stored.isPresent()) {
            if (request.startOffset() < 0 || request.stateEpoch() == head().stateEpoch()) {
                return Outcome.answer(reply, StateAnswer.of(state()));
            }
            if (request.stateEpoch() < head().stateEpoch()) {
                return refuse(reply, Errors.FENCED_STATE_EPOCH);
            }
        }
        long startOffset = Math.max(StoredState.UNSET, request.startOffset());
        return store(new StoredState(request.stateEpoch(), StoredState.UNSET, startOffset, List.of()), reply, now);
    }

    /** It writes even if the epoch is the stored one: only the commit proves that no newer coordinator has a newer state. */
    private Outcome read(StateRequest.Read read, Reply<StateAnswer> reply, Moment now) {
        StoredState state = state().within(read.epochs());
        if (read.leaderEpoch() < state.leaderEpoch()) {
            return refuse(reply, Errors.FENCED_LEADER_EPOCH);
        }
        if (read.writer() == 0 && state.revision().isOrdered()) {
            return refuse(reply, Errors.COORDINATOR_NOT_AVAILABLE);
        }
        Revision revision =
                read.writer() == state.revision().writer() ? state.revision() : new Revision(read.writer(), 0);
        return store(
                new StoredState(
                        state.stateEpoch(),
                        read.leaderEpoch(),
                        state.startOffset(),
                        state.batches(),
                        state.drops(),
                        revision,
                        state.handled()),
                reply,
                now);
    }

    /** A writer whose leader epoch is not stored has read a state that was replaced since. */
    private Outcome write(StateRequest.Write write, Reply<StateAnswer> reply, Moment now) {
        StoredState written = write.state();
        StoredState state = head();
        if (written.leaderEpoch() < state.leaderEpoch()) {
            return refuse(reply, Errors.FENCED_LEADER_EPOCH);
        }
        if (written.leaderEpoch() != state.leaderEpoch() || written.stateEpoch() != state.stateEpoch()) {
            return refuse(reply, Errors.FENCED_STATE_EPOCH);
        }
        remindAtMs = now.steadyMs() + REMIND_AFTER_MS;
        if (written.revision().isOrdered() || state.revision().isOrdered()) {
            return writeInOrder(write, reply, now);
        }
        state = state();
        long startOffset = Math.max(state.startOffset(), written.startOffset());
        StoredState next = new StoredState(
                        state.stateEpoch(),
                        state.leaderEpoch(),
                        startOffset,
                        StateBatches.combine(state.batches(), written.batches(), startOffset))
                .keeping(state.handled());
        return next.equals(state) ? Outcome.answer(reply, StateAnswer.of(state)) : store(next, reply, now);
    }

    /** A leader that has read the state before the level was raised goes on with it. Its writes from before that may come late. */
    private Outcome writeInOrder(StateRequest.Write write, Reply<StateAnswer> reply, Moment now) {
        StoredState written = write.state();
        Revision known = head().revision();
        if (!written.revision().isOrdered()) {
            return refuse(reply, Errors.COORDINATOR_NOT_AVAILABLE);
        } else if (known.isOrdered() && written.revision().writer() != known.writer()) {
            return refuse(reply, Errors.FENCED_STATE_EPOCH);
        } else if (write.since() > known.sequence()) {
            return refuse(reply, StateRequest.Write.WHOLE_STATE_NEEDED);
        } else if (!known.isOrdered()) {
            return store(written, reply, now);
        } else if (written.revision().sequence() <= known.sequence()) {
            return Outcome.answer(reply, StateAnswer.of(Errors.NONE));
        }
        Optional<StoredState> change = write.since() > 0 ? Optional.of(written) : batches.changeTo(written);
        if (change.isEmpty()) {
            return store(written, reply, now);
        }
        if (updates >= Math.min(StateUpdate.SLOTS, batches.size() / BATCHES_PER_UPDATE)
                || 2 * change.get().batches().size() > batches.size()) {
            StoredBatches next = new StoredBatches(batches.list());
            next.apply(change.get());
            return store(written.with(next.list()), reply, now);
        }
        Outcome.Builder out = new Outcome.Builder();
        out.write(new StateUpdate(id, updates, change));
        out.answer(reply, StateAnswer.of(Errors.NONE), StateAnswer::of);
        return out.build();
    }

    private Outcome store(StoredState state, Reply<StateAnswer> reply, Moment now) {
        StoredState next = state.keeping(head().handled());
        StateRecord.Snapshot snapshot = new StateRecord.Snapshot(
                stored.map(before -> (before.number() + 1) & Integer.MAX_VALUE).orElse(0),
                stored.map(StateRecord.Snapshot::createdMs).orElse(now.wallMs()),
                now.wallMs(),
                next);
        Outcome.Builder out = new Outcome.Builder();
        out.write(new StateRecord(id, Optional.of(snapshot)));
        out.answer(reply, StateAnswer.of(next), StateAnswer::of);
        return out.build();
    }

    private Outcome delete(Reply<StateAnswer> reply) {
        Outcome.Builder out = new Outcome.Builder();
        stored.ifPresent(_ -> out.write(new StateRecord(id, Optional.empty())));
        usedSlots.stream().forEach(slot -> out.write(new StateUpdate(id, slot, Optional.empty())));
        out.answer(reply, StateAnswer.of(Errors.NONE), StateAnswer::of);
        return out.build();
    }

    private static Outcome refuse(Reply<StateAnswer> reply, Errors error) {
        return Outcome.answer(reply, StateAnswer.of(error));
    }

    @Override
    public void replay(CoordinatorRecord record) {
        if (record instanceof StateUpdate update) {
            usedSlots.set(update.slot(), update.change().isPresent());
            // Compaction leaves updates of earlier snapshots before the newest one, which replaces whatever they have
            // caused.
            update.change().ifPresent(change -> {
                updates = update.slot() + 1;
                stored = stored.map(
                        last -> withoutBatches(last, change.keeping(last.state().handled())));
                if (stored.isPresent()) {
                    batches.apply(change);
                }
            });
        } else {
            Optional<StateRecord.Snapshot> snapshot = ((StateRecord) record).snapshot();
            stored = snapshot.map(whole -> withoutBatches(whole, whole.state()));
            batches = new StoredBatches(
                    snapshot.map(whole -> whole.state().batches()).orElse(List.of()));
            updates = 0;
        }
    }

    private static StateRecord.Snapshot withoutBatches(StateRecord.Snapshot last, StoredState state) {
        return new StateRecord.Snapshot(last.number(), last.createdMs(), last.writtenMs(), state.with(List.of()));
    }

    @Override
    public Outcome onTime(Moment now) {
        if (now.steadyMs() >= nextDeadlineMs()) {
            remindAtMs = now.steadyMs() + REMIND_AFTER_MS;
            remindLeader.accept(id);
        }
        return Outcome.NOTHING;
    }

    @Override
    public long nextDeadlineMs() {
        return batches.needLeader() ? remindAtMs : Long.MAX_VALUE;
    }

    @Override
    public void start(Moment now) {
        remindAtMs = now.steadyMs();
    }

    @Override
    public Outcome onRefused(Outcome outcome, Moment now) {
        return Outcome.NOTHING;
    }

    @Override
    public List<Answer<?>> abandon(Errors error) {
        return List.of();
    }

    @Override
    public boolean isVacant() {
        return stored.isEmpty() && usedSlots.isEmpty();
    }

    @Override
    public EntityListing listing() {
        return new QueueStart(key, head().startOffset(), stored.isPresent());
    }
}
