package io.ottla.coordinators.transaction.state;

import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.runtime.state.Answer;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Entity;
import io.ottla.coordinators.runtime.state.IdleEntity;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One transactional id: its producer and its transaction. An end is decided by a record and then carried out: markers are asked for
 * until every partition has one, by this coordinator or the next, and only then may the next transaction begin.
 */
public final class Transaction implements Entity {
    private static final long PARTITION_BYTES = 150;

    /** After so long records that were refused are tried again. */
    private static final long RETRY_MS = 500L;

    private final String id;
    private final TransactionLimits limits;
    private final Reply<MarkersDue> markers;
    private final TransactionStarts starts;
    private final TransactionEnds ends;
    private final HeldPartitions held;
    private final MissingMarkers missing = new MissingMarkers();
    private @Nullable StoredTransaction stored;
    private Ending ending = new Ending();

    /** When the record of the completed end is written, once every partition has its marker. */
    private long completesAtMs;

    private long timesOutAtMs = Long.MAX_VALUE;
    private boolean timeoutUnknown;

    /**
     * An id that nobody knows yet.
     *
     * @param markers has markers written and {@link TransactionCommand.MarkersAnswered} told
     */
    public Transaction(String id, TransactionLimits limits, Reply<MarkersDue> markers) {
        this.id = id;
        this.limits = limits;
        this.markers = markers;
        this.starts = new TransactionStarts(id, limits);
        this.ends = new TransactionEnds(id);
        this.held = new HeldPartitions(limits.holdMs());
    }

    @Override
    public String id() {
        return id;
    }

    /** Where it stands. */
    public TransactionPhase phase() {
        return stored == null ? TransactionPhase.DEAD : stored.phase();
    }

    @Override
    public TransactionListing listing() {
        StoredTransaction now = stored;
        return now == null
                ? new TransactionListing(id, TransactionPhase.DEAD, StoredTransaction.NONE, StoredTransaction.NONE)
                : now.listing(id);
    }

    @Override
    public Optional<IdleEntity> idle() {
        StoredTransaction now = stored;
        if (now == null) {
            return Optional.of(IdleEntity.NOTHING);
        }
        if (!now.phase().isIdle() || !now.partitions().isEmpty() || !held.isEmpty()) {
            return Optional.empty();
        }
        TransactionStarts.Restart restart = starts.lastRestart;
        return Optional.of(restart == null ? now : new Restarted(now, restart));
    }

    /** The idle form of an id whose producer may repeat its last start. No record has that start. */
    private record Restarted(StoredTransaction stored, TransactionStarts.Restart restart) implements IdleEntity {
        private static final int RESTART_BYTES = 96;

        @Override
        public long heapBytes() {
            return stored.heapBytes() + RESTART_BYTES;
        }

        @Override
        public TransactionListing listing(String id) {
            return stored.listing(id);
        }

        @Override
        public void restore(Entity fresh) {
            stored.restore(fresh);
            ((Transaction) fresh).starts.lastRestart = restart;
        }
    }

    @Override
    public long growth(CoordinatorCommand command) {
        StoredTransaction now = stored;
        if (now != null && command instanceof TransactionCommand.AddPartitions add) {
            return PARTITION_BYTES
                    * add.partitions().stream()
                            .filter(one -> !now.partitions().contains(one))
                            .count();
        }
        return now == null && command instanceof TransactionCommand.Init ? BASE_BYTES : 0;
    }

    @Override
    public long heapBytes() {
        StoredTransaction now = stored;
        return Entity.super.heapBytes()
                + (now == null ? 0 : PARTITION_BYTES * now.partitions().size());
    }

    @Override
    public boolean isVacant() {
        return stored == null;
    }

    @Override
    public Outcome decide(CoordinatorCommand command, Moment now) {
        return ((TransactionCommand) command).decideIn(this, now);
    }

    Outcome init(TransactionCommand.Init init, Moment now) {
        return starts.decide(stored, init, now);
    }

    Outcome end(TransactionCommand.End end, Moment now) {
        return ends.decide(stored, end, now);
    }

    Outcome add(TransactionCommand.AddPartitions add, Moment now) {
        StoredTransaction current = stored;
        boolean ending = current != null && current.phase().isEnding();
        if (ending && add.byBroker() && held.hold(add, now)) {
            return Outcome.NOTHING;
        }
        Errors error = checkProducer(add.producer());
        return error == Errors.NONE ? add(List.of(add), now) : Outcome.answer(add.reply(), PartitionsAnswer.of(error));
    }

    /** Adds what several requests of the one valid producer ask for. */
    private Outcome add(List<TransactionCommand.AddPartitions> adds, Moment now) {
        StoredTransaction current = known();
        Set<TopicPartition> all = new HashSet<>(current.partitions());
        boolean any = false;
        boolean bumpsEpoch = false;
        Outcome.Builder out = new Outcome.Builder();
        for (TransactionCommand.AddPartitions add : adds) {
            any |= all.addAll(add.partitions());
            bumpsEpoch |= add.byBroker();
            out.answer(add.reply(), PartitionsAnswer.of(Errors.NONE), PartitionsAnswer::of);
        }
        if (any) {
            out.write(new TransactionRecord.Stored(id, current.ongoing(Set.copyOf(all), bumpsEpoch, now.wallMs())));
        }
        return out.build();
    }

    Outcome verify(TransactionCommand.Verify verify) {
        Errors error = checkProducer(verify.producer());
        if (error != Errors.NONE) {
            return Outcome.answer(verify.reply(), PartitionsAnswer.of(error));
        }
        Set<TopicPartition> absent = new HashSet<>(verify.partitions());
        absent.removeAll(known().partitions());
        return Outcome.answer(verify.reply(), new PartitionsAnswer(Errors.NONE, absent));
    }

    /** Whether this producer may write to a transaction right now. */
    private Errors checkProducer(TransactionalProducer producer) {
        StoredTransaction current = stored;
        if (current == null) {
            return Errors.INVALID_PRODUCER_ID_MAPPING;
        }
        if (current.phase().isEnding() && current.nextProducerId() == producer.id()) {
            return Errors.CONCURRENT_TRANSACTIONS;
        }
        if (current.producerId() != producer.id()) {
            return Errors.INVALID_PRODUCER_ID_MAPPING;
        }
        if (current.epoch() != producer.epoch()) {
            return Errors.PRODUCER_FENCED;
        }
        return current.phase().isEnding() ? Errors.CONCURRENT_TRANSACTIONS : Errors.NONE;
    }

    Outcome markersAnswered(TransactionCommand.MarkersAnswered answered, Moment now) {
        if (!phase().isEnding() || answered.ending() != ending || missing.isEmpty()) {
            return Outcome.NOTHING;
        }
        missing.written(answered.written());
        missing.missed(answered.missed(), now);
        return missing.isEmpty() ? completion(now) : Outcome.NOTHING;
    }

    private Outcome completion(Moment now) {
        completesAtMs = now.steadyMs() + RETRY_MS;
        Outcome.Builder out = new Outcome.Builder();
        out.write(new TransactionRecord.Stored(id, known().ended(now.wallMs())));
        return out.build();
    }

    Outcome describe(TransactionCommand.Describe describe) {
        StoredTransaction current = stored;
        return Outcome.answer(
                describe.reply(),
                current == null
                        ? TransactionDescription.failed(Errors.TRANSACTIONAL_ID_NOT_FOUND)
                        : new TransactionDescription(Errors.NONE, Optional.of(current)));
    }

    Outcome expire(Moment now) {
        StoredTransaction current = stored;
        boolean expired = current != null
                && current.phase().isIdle()
                && now.expiryMs() - current.lastUpdateMs() >= limits.expirationMs();
        if (!expired) {
            return Outcome.NOTHING;
        }
        Outcome.Builder out = new Outcome.Builder();
        out.write(new TransactionRecord.Forgotten(id));
        return out.build();
    }

    @Override
    public Outcome onTime(Moment now) {
        if (timeoutUnknown) {
            armTimeout(now);
        }
        if (phase().isEnding()) {
            return whileEnding(now);
        }
        if (phase() == TransactionPhase.ONGOING && now.steadyMs() >= timesOutAtMs) {
            timesOutAtMs = now.steadyMs() + RETRY_MS;
            return ends.abort(known(), now);
        }
        return held.isEmpty() ? Outcome.NOTHING : addHeld(now);
    }

    private Outcome whileEnding(Moment now) {
        Outcome.Builder out = new Outcome.Builder();
        held.expired(now).forEach(add -> out.answer(add.reply(), concurrent()));
        if (missing.isEmpty()) {
            return now.steadyMs() < completesAtMs ? out.build() : out.build().and(completion(now));
        }
        Set<TopicPartition> due = missing.takeDue(now);
        if (!due.isEmpty()) {
            out.answer(markers, markersDue(known(), Set.copyOf(due)));
        }
        return out.build();
    }

    private Outcome addHeld(Moment now) {
        Outcome.Builder refused = new Outcome.Builder();
        List<TransactionCommand.AddPartitions> valid = held.takeAll().stream()
                .filter(add -> {
                    Errors error = checkProducer(add.producer());
                    if (error != Errors.NONE) {
                        refused.answer(add.reply(), PartitionsAnswer.of(error));
                    }
                    return error == Errors.NONE;
                })
                .toList();
        Outcome added = valid.isEmpty() ? Outcome.NOTHING : add(valid, now);
        return refused.build().and(added);
    }

    private static PartitionsAnswer concurrent() {
        return PartitionsAnswer.of(Errors.CONCURRENT_TRANSACTIONS);
    }

    private MarkersDue markersDue(StoredTransaction current, Set<TopicPartition> partitions) {
        return new MarkersDue(
                id,
                ending,
                new TransactionalProducer(current.producerId(), current.epoch()),
                current.phase() == TransactionPhase.PREPARE_COMMIT,
                current.bumpsEpoch(),
                partitions);
    }

    private StoredTransaction known() {
        if (stored == null) {
            throw new IllegalStateException("transactional id " + id + " is not known");
        }
        return stored;
    }

    @Override
    public void start(Moment now) {
        if (timeoutUnknown) {
            armTimeout(now);
        }
    }

    private void armTimeout(Moment now) {
        timeoutUnknown = false;
        StoredTransaction current = known();
        long left = current.startMs() + current.timeoutMs() - now.wallMs();
        // The wall clock may have been set back since the transaction began.
        timesOutAtMs = now.steadyMs() + Math.max(0, Math.min(left, current.timeoutMs()));
    }

    @Override
    public long nextDeadlineMs() {
        if (timeoutUnknown || (phase().isIdle() && !held.isEmpty())) {
            return 0;
        }
        if (phase().isEnding()) {
            return Math.min(missing.isEmpty() ? completesAtMs : missing.nextMs(), held.nextDeadlineMs());
        }
        return phase() == TransactionPhase.ONGOING ? timesOutAtMs : Long.MAX_VALUE;
    }

    @Override
    public void replay(CoordinatorRecord record) {
        TransactionPhase before = phase();
        if (record instanceof TransactionRecord.Stored next
                && next.transaction().phase() != TransactionPhase.DEAD) {
            stored = next.transaction();
        } else {
            stored = null;
        }
        StoredTransaction current = stored;
        Set<TopicPartition> unmarked = Set.of();
        if (current != null && current.phase().isEnding()) {
            ending = new Ending();
            unmarked = current.partitions();
        }
        missing.reset(unmarked);
        completesAtMs = 0;
        timeoutUnknown = phase() == TransactionPhase.ONGOING && (timeoutUnknown || before != TransactionPhase.ONGOING);
    }

    @Override
    public Outcome onRefused(Outcome outcome, Moment now) {
        completesAtMs = now.steadyMs() + RETRY_MS;
        return Outcome.NOTHING;
    }

    @Override
    public List<Answer<?>> abandon(Errors error) {
        Outcome.Builder out = new Outcome.Builder();
        held.takeAll().forEach(add -> out.answer(add.reply(), PartitionsAnswer.of(error)));
        return out.build().answers();
    }
}
