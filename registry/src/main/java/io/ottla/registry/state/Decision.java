package io.ottla.registry.state;

import java.util.List;
import java.util.Optional;

/**
 * The result of a command: entries to append, and the response to send once they are in the log. A decision itself
 * changes no state.
 *
 * @param entries written together or not at all; empty when nothing needs to change
 * @param answer for the client
 */
public record Decision<T>(List<LogEntry> entries, T answer) {
    /** Takes an immutable copy. */
    public Decision {
        entries = List.copyOf(entries);
    }

    /** A decision that writes nothing and has an empty answer where there is none. */
    public static <T> Decision<Optional<T>> ofOptional(Optional<Decision<T>> decision) {
        return new Decision<>(decision.map(Decision::entries).orElse(List.of()), decision.map(Decision::answer));
    }
}
