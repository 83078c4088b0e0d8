package io.ottla.coordinators.runtime.state;

import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/**
 * An outcome whose records are in flight, in one or more writes. Its requests may get a retriable error first; the
 * records still apply if they commit.
 */
final class PendingOutcome {
    private final Outcome outcome;
    private final List<Turns.Write> writes;
    private final long patientUntilMs;
    private int missing;
    private Errors error = Errors.NONE;
    private boolean answered;

    PendingOutcome(Outcome outcome, List<Turns.Write> writes, long patientUntilMs) {
        this.outcome = outcome;
        this.writes = writes;
        this.patientUntilMs = patientUntilMs;
        this.missing = writes.size();
        this.answered = outcome.answers().isEmpty();
    }

    Outcome outcome() {
        return outcome;
    }

    List<Turns.Write> writes() {
        return writes;
    }

    /** One of its writes was committed, or refused with this error. */
    void arrived(Errors result) {
        missing--;
        error = result == Errors.NONE ? error : result;
    }

    /** Whether something of it is still on its way. */
    boolean isPending() {
        return missing > 0;
    }

    /** Why some of its records were refused; NONE when all that have arrived were committed. */
    Errors error() {
        return error;
    }

    /** Until when who waits for the answers is kept waiting, steady clock; {@link Long#MAX_VALUE} when nobody waits. */
    long patientUntilMs() {
        return answered ? Long.MAX_VALUE : patientUntilMs;
    }

    /** The answers, if nobody has taken them yet. */
    List<Answer<?>> takeAnswers() {
        List<Answer<?>> due = answered ? List.of() : outcome.answers();
        answered = true;
        return due;
    }
}
