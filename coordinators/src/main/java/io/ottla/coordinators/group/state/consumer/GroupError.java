package io.ottla.coordinators.group.state.consumer;

import io.ottla.limits.heap.HeapAccount;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** The error code and optional message of a rejected group request. */
public record GroupError(Errors error, Optional<String> message) {
    /** The message, or else the error code's own. */
    public String words() {
        return message.orElseGet(error::message);
    }

    /** An error of the coordinator's runtime, which says POLICY_VIOLATION only for lack of memory. */
    public static GroupError ofRuntime(Errors error) {
        return error == Errors.POLICY_VIOLATION
                ? of(
                        error,
                        "The coordinator's heap is short, and has no room for more groups of yours. "
                                + HeapAccount.REMEDY)
                : new GroupError(error, Optional.empty());
    }

    /** An error and what was wrong. */
    public static GroupError of(Errors error, String message) {
        return new GroupError(error, Optional.of(message));
    }
}
