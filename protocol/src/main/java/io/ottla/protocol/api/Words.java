package io.ottla.protocol.api;

import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The error messages of responses: the specific message if there is one, else Kafka's default for the code; null for no
 * error.
 */
public final class Words {
    private Words() {}

    /** The message that goes with this code; {@code said} may be empty. */
    public static @Nullable String of(Errors error, String said) {
        if (error == Errors.NONE) {
            return null;
        }
        return said.isEmpty() ? error.message() : said;
    }
}
