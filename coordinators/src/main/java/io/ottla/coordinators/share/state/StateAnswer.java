package io.ottla.coordinators.share.state;

import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/**
 * The share coordinator's answer.
 *
 * @param state the answer to a write need not have it
 * @param completeCount {@link StoredState#completeCount} of the whole state
 */
public record StateAnswer(Errors error, StoredState state, int completeCount) {
    private static final Set<Errors> TRANSIENT =
            EnumSet.of(Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_LOAD_IN_PROGRESS);

    /** A request has succeeded. */
    public static StateAnswer of(StoredState state) {
        return new StateAnswer(Errors.NONE, state, state.completeCount());
    }

    /** An answer that has only an error code. */
    public static StateAnswer of(Errors error) {
        return new StateAnswer(error, StoredState.NONE, StoredState.UNSET);
    }

    /** Whether the coordinator is on its way, so that the same request may succeed soon. */
    public boolean isTransient() {
        return TRANSIENT.contains(error);
    }
}
