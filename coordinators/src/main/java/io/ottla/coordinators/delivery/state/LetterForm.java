package io.ottla.coordinators.delivery.state;

import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/**
 * How dead letters are offered to their topic. A topic that refuses one form is offered the next.
 *
 * @param keyed whether every letter needs a key, as in a compacted topic
 */
public record LetterForm(Size size, boolean keyed) {
    /** The form that is tried first. */
    public static final LetterForm FIRST = new LetterForm(Size.MANY, false);

    /** How much a batch holds. */
    public enum Size {
        MANY,
        ONE,
        /** One letter without the record's content. */
        BARE
    }

    /**
     * The form to try at once after this answer to so many letters; empty if they were taken, or no other form would pass.
     *
     * @param whole whether a letter rather waits than loses its record
     */
    public Optional<LetterForm> after(Errors answer, long letters, boolean whole) {
        boolean tooLarge = answer == Errors.MESSAGE_TOO_LARGE || answer == Errors.RECORD_LIST_TOO_LARGE;
        if (tooLarge && size != Size.BARE && (letters > 1 || !whole)) {
            return Optional.of(new LetterForm(letters > 1 ? Size.ONE : Size.BARE, keyed));
        }
        return answer == Errors.INVALID_RECORD && !keyed ? Optional.of(new LetterForm(size, true)) : Optional.empty();
    }

    /** The form of the next attempt from the start. The size was due to the records, but the keys to the topic. */
    public LetterForm anew() {
        return new LetterForm(Size.MANY, keyed);
    }
}
