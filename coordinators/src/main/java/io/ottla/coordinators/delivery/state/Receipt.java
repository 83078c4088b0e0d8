package io.ottla.coordinators.delivery.state;

import org.apache.kafka.common.protocol.Errors;

/**
 * The answer to acknowledgements.
 *
 * @param message the cause of an error; empty if the code says it all
 */
public record Receipt(Errors error, String message) {
    /** The acknowledgements are stored. */
    public static final Receipt STORED = of(Errors.NONE);

    /** An answer without a message. */
    public static Receipt of(Errors error) {
        return new Receipt(error, "");
    }
}
