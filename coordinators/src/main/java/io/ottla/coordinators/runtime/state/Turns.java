package io.ottla.coordinators.runtime.state;

import io.ottla.limits.retry.Backoff;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Serializes an entity's decisions: decide, append, then change state. Uncommitted state is never visible, and a failed
 * write needs no rollback. A decision that writes must commit before the next one starts. Offset commits are exempt:
 * they depend only on membership, so many can be in flight, and they are replayed in log order.
 *
 * <p>The log may stand still for as long as replicas are missing. Who waits is then told to try again, and who sends something is known to
 * be alive, though it cannot be decided yet. A decision that throws fails alone.
 */
public final class Turns {
    private static final Backoff BACKOFF = new Backoff(1_000, 60_000);

    private final Entity entity;
    private final Host host;
    private final long patienceMs;
    private final PendingWrites writes = new PendingWrites();
    private final WaitingCommands waiting = new WaitingCommands();

    /** What must be committed before anything else is decided. */
    private @Nullable PendingOutcome alone;

    private boolean timeDue;

    /** The entity is not told of the time before, because it threw the last time; steady clock. */
    private long pausedUntilMs = Long.MIN_VALUE;

    private long pauseMs;

    /** Records to be appended as one; {@link #committed} or {@link #refused} is told of them by number. */
    public record Write(long writeId, List<CoordinatorRecord> records) {}

    /** Runs the entity. */
    public interface Host {
        /** Takes what is to be appended, in order. */
        void append(Write write);

        /** Why there is no memory for the records that a command has caused; NONE if there is. */
        default Errors admit(List<CoordinatorRecord> records) {
            return Errors.NONE;
        }

        /** State has changed, and answers are about to be given. */
        void beforeAnswers();

        /** A decision or an answer threw; nothing else is lost. */
        void failed(RuntimeException failure);
    }

    /**
     * The turns of an entity that is live.
     *
     * @param patienceMs how long somebody waits for a write before being told to try again
     */
    public Turns(Entity entity, Host host, long patienceMs) {
        this.entity = entity;
        this.host = host;
        this.patienceMs = patienceMs;
    }

    /** Carries a command out now, or when what it has to wait for is committed. */
    public void execute(CoordinatorCommand command, Moment now) {
        if (waiting.isEmpty() && mayDecide(command)) {
            decide(command, now);
            return;
        }
        isolate(() -> entity.heardOf(command, now));
        if (!waiting.add(command, now.steadyMs() + patienceMs)) {
            command.refuse(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        }
    }

    /** Replays a committed write. If this throws, the entity no longer matches the log and must be reloaded. */
    public void committed(long writeId, Moment now) {
        PendingWrites.Part part = writes.remove(writeId);
        try {
            part.write().records().forEach(entity::replay);
        } catch (RuntimeException failure) {
            refuse(part.whole().takeAnswers(), Errors.NOT_COORDINATOR);
            throw failure;
        }
        arrived(part.whole(), Errors.NONE, now);
    }

    /** A write was refused, and nothing of it is in the log. */
    public void refused(long writeId, Errors error, Moment now) {
        arrived(writes.remove(writeId).whole(), error, now);
    }

    private void arrived(PendingOutcome pending, Errors result, Moment now) {
        pending.arrived(result);
        if (pending.isPending()) {
            return;
        }
        alone = pending == alone ? null : alone;
        if (pending.error() == Errors.NONE) {
            give(pending.takeAnswers());
        } else {
            refuse(pending.takeAnswers(), pending.error());
            afterRefusal(pending.outcome(), now);
        }
        proceed(now);
    }

    /** A committed record that somebody else caused: the end of a transaction. */
    public void replay(CoordinatorRecord record, Moment now) {
        entity.replay(record);
        proceed(now);
    }

    /** When to call {@link #timePassed}, steady clock; {@link Long#MAX_VALUE} for never. */
    public long nextDeadlineMs() {
        long ofEntity = timeDue ? Long.MAX_VALUE : Math.max(entity.nextDeadlineMs(), pausedUntilMs);
        return Math.min(ofEntity, Math.min(writes.nextLateMs(), waiting.nextLateMs()));
    }

    /** Time has passed: the entity's deadline may have come, and somebody may have waited too long. */
    public void timePassed(Moment now) {
        if (writes.nextLateMs() <= now.steadyMs()) {
            refuse(writes.takeLate(now.steadyMs()), Errors.COORDINATOR_NOT_AVAILABLE);
        }
        if (waiting.nextLateMs() <= now.steadyMs()) {
            waiting.takeLate(now.steadyMs()).forEach(command -> command.refuse(Errors.COORDINATOR_NOT_AVAILABLE));
        }
        timeDue |= Math.max(entity.nextDeadlineMs(), pausedUntilMs) <= now.steadyMs();
        proceed(now);
    }

    /** Whether nothing is under way and nothing waits. */
    public boolean isIdle() {
        return writes.isEmpty() && waiting.isEmpty();
    }

    /** Answers everybody: this coordinator gives up. */
    public void abandon(Errors error) {
        refuse(writes.takeAll(), error);
        waiting.takeAll().forEach(command -> command.refuse(error));
        entity.abandon(error).forEach(Answer::give);
    }

    private boolean mayDecide(CoordinatorCommand command) {
        return alone == null && (command.pace() != CommandOrdering.AFTER_ALL_WRITES || writes.isEmpty());
    }

    /** Takes up what had to wait for a write. */
    private void proceed(Moment now) {
        if (timeDue && alone == null) {
            timeDue = false;
            tellTime(now);
        }
        CoordinatorCommand next = waiting.first();
        while (next != null && mayDecide(next)) {
            waiting.removeFirst();
            decide(next, now);
            next = waiting.first();
        }
    }

    /** An entity that throws is told of the time less and less often. */
    private void tellTime(Moment now) {
        Outcome outcome = ask(() -> entity.onTime(now));
        if (outcome == null) {
            pauseMs = BACKOFF.nextMs(pauseMs);
            pausedUntilMs = now.steadyMs() + pauseMs;
            return;
        }
        pauseMs = 0;
        carryOut(outcome, CommandOrdering.ALONE_IF_IT_WRITES, now);
    }

    private void decide(CoordinatorCommand command, Moment now) {
        Outcome outcome = ask(() -> entity.decide(command, now));
        if (outcome == null) {
            command.refuse(Errors.UNKNOWN_SERVER_ERROR);
            return;
        }
        Errors refusal = outcome.writes() ? host.admit(outcome.records()) : Errors.NONE;
        if (refusal == Errors.NONE) {
            carryOut(outcome, command.pace(), now);
        } else {
            refuse(outcome.answers(), refusal);
            afterRefusal(outcome, now);
        }
    }

    private void afterRefusal(Outcome refused, Moment now) {
        Outcome outcome = ask(() -> entity.onRefused(refused, now));
        if (outcome != null) {
            carryOut(outcome, CommandOrdering.ALONE_IF_IT_WRITES, now);
        }
    }

    /** What the entity decides; null if it throws. */
    private @Nullable Outcome ask(Supplier<Outcome> decision) {
        try {
            return decision.get();
        } catch (RuntimeException failure) {
            host.failed(failure);
            return null;
        }
    }

    private void carryOut(Outcome outcome, CommandOrdering pace, Moment now) {
        if (!outcome.writes()) {
            give(outcome.answers());
            return;
        }
        PendingOutcome pending = writes.add(outcome, now.steadyMs() + patienceMs);
        if (pace != CommandOrdering.OVERLAPPING) {
            alone = pending;
        }
        pending.writes().forEach(host::append);
    }

    private void give(List<Answer<?>> answers) {
        host.beforeAnswers();
        answers.forEach(answer -> isolate(answer::give));
    }

    private void refuse(List<Answer<?>> answers, Errors error) {
        answers.forEach(answer -> isolate(() -> answer.refuse(error)));
    }

    private void isolate(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failure) {
            host.failed(failure);
        }
    }
}
