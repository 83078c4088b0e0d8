package io.ottla.server.contract;

import io.ottla.actors.partition.AppendReply;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.group.state.consumer.Step;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.parts.worker.Threads;
import io.ottla.protocol.api.records.Contracts;
import io.ottla.protocol.api.records.Contracts.Verdict;
import io.ottla.server.schedule.Intake;
import io.ottla.storage.append.AppendResult.Rejected;
import io.ottla.storage.append.RecordError;
import io.ottla.storage.append.Rejection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** The check of a batch of scheduled records: first its {@link Intake}, then the contract of each topic that it names. */
final class ScheduleCheck implements Check {
    /** How long a batch waits for a topic that this node may not know yet. */
    private static final long METADATA_LAG_MS = 500;

    private final Contracts.Batch batch;
    private final Supplier<Intake> intake;
    private final Function<Contracts.Batch, Check> contractChecks;
    private final ReadMemory.Account memory;
    private final long arrivedMs = Uptime.ms();
    private final Deque<Intake.Bound> unchecked = new ArrayDeque<>();

    private @Nullable MemoryRecords stored;

    /** Of the first of {@link #unchecked}. */
    private @Nullable Check current;

    private Consumer<AppendReply> answered = _ -> {};
    private volatile @Nullable Verdict verdict;

    ScheduleCheck(
            Contracts.Batch batch,
            Supplier<Intake> intake,
            Function<Contracts.Batch, Check> contractChecks,
            ReadMemory.Account memory) {
        this.batch = batch;
        this.intake = intake;
        this.contractChecks = contractChecks;
        this.memory = memory;
    }

    @Override
    public Contracts.Batch batch() {
        return batch;
    }

    @Override
    public boolean refuses() {
        return current == null || current.refuses();
    }

    @Override
    public long arrivedMs() {
        return arrivedMs;
    }

    @Override
    public long deadlineMs() {
        return current == null ? batch.deadlineMs() : current.deadlineMs();
    }

    @Override
    public boolean isSlow() {
        return current != null && current.isSlow();
    }

    @Override
    public Step advance() {
        if (current != null) {
            Step step = current.advance();
            return step == Step.DONE ? after(current) : step;
        }
        return switch (intake.get().take(batch, memory::tryHold)) {
            case Intake.Refused refused -> refuse(refused.objection(), answered);
            case Intake.Unknown unknown
            when Uptime.ms() - arrivedMs > METADATA_LAG_MS -> refuse(unknown.objection(), answered);
            case Intake.Unknown _ -> {
                Threads.pause(METADATA_LAG_MS / 10);
                yield Step.PAUSED;
            }
            case Intake.Postponed _ -> giveUp("other checks hold the memory for large records");
            case Intake.Taken taken -> {
                stored = taken.stored();
                unchecked.addAll(taken.bound());
                yield next();
            }
        };
    }

    private Step next() {
        Intake.Bound bound = unchecked.peek();
        if (bound == null) {
            verdict = new Verdict(null, answered, stored);
            return Step.DONE;
        }
        current = contractChecks.apply(new Contracts.Batch(
                batch.context(),
                new TopicPartition(bound.topic(), 0),
                bound.settings(),
                bound.records(),
                batch.acknowledged(),
                batch.deadlineMs()));
        return Step.PAUSED;
    }

    private Step after(Check ended) {
        List<Integer> indexes = unchecked.remove().indexes();
        Rejected objection = ended.verdict().objection();
        ended.close();
        current = null;
        if (objection == null) {
            answered = answered.andThen(ended.verdict().answered());
            return next();
        }
        List<RecordError> errors = objection.recordErrors().stream()
                .map(error -> new RecordError(indexes.get(error.batchIndex()), error.message()))
                .toList();
        return refuse(
                new Rejected(objection.reason(), objection.message(), errors),
                ended.verdict().answered());
    }

    private Step refuse(Rejected objection, Consumer<AppendReply> listener) {
        verdict = new Verdict(objection, listener);
        return Step.DONE;
    }

    @Override
    public void caughtUp() {
        Objects.requireNonNull(current).caughtUp();
    }

    @Override
    public Step giveUp(String why) {
        if (current == null) {
            return refuse(
                    new Rejected(Rejection.CONTRACT_UNDECIDED, "The records cannot be scheduled now: " + why),
                    answered);
        }
        current.giveUp(why);
        return after(current);
    }

    @Override
    public Verdict verdict() {
        return Objects.requireNonNull(verdict);
    }

    @Override
    public void close() {
        memory.close();
    }
}
