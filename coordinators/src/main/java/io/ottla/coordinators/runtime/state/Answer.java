package io.ottla.coordinators.runtime.state;

import io.ottla.actors.reply.Reply;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/**
 * A reply to send once the records of its decision are committed.
 *
 * @param to who asked
 * @param value the answer
 * @param otherwise makes the answer for when the records could not be committed
 * @param <T> the kind of answer
 */
public record Answer<T>(Reply<T> to, T value, Function<Errors, T> otherwise) {
    /** An answer that is the same whatever becomes of the records. */
    public static <T> Answer<T> always(Reply<T> to, T value) {
        return new Answer<>(to, value, _ -> value);
    }

    /** Gives it. */
    public void give() {
        to.complete(value);
    }

    /** Gives the answer for records that were refused. */
    public void refuse(Errors error) {
        to.complete(otherwise.apply(error));
    }
}
