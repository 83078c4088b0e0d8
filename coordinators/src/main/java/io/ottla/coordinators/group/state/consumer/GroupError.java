package io.ottla.coordinators.group.state.consumer;

import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** The error code and optional message of a rejected group request. */
public record GroupError(Errors error, Optional<String> message) {
    /** The message, or else the error code's own. */
    public String words() {
        return message.orElseGet(error::message);
    }

    /** An error and what was wrong. */
    public static GroupError of(Errors error, String message) {
        return new GroupError(error, Optional.of(message));
    }
}
