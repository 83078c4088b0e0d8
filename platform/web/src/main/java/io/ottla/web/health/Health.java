package io.ottla.web.health;

import java.util.List;

/** The health status that one part of the node reports. */
public sealed interface Health {
    /** The part serves. */
    record Ready() implements Health {}

    /** The part serves, but an operator should act. Anybody who reaches the port can read the text and the details. */
    record Warning(String text, List<NodeWarnings.Entry> details) implements Health {
        /** A warning without details. */
        public Warning(String text) {
            this(text, List.of());
        }
    }

    /**
     * The part does not serve yet, or no longer.
     *
     * @param reason one sentence for an operator, without secrets: anybody who reaches the port can read it
     */
    record NotReady(String reason) implements Health {}

    /** The part serves. */
    static Health ready() {
        return new Ready();
    }

    /** The part does not serve, and why. */
    static Health notReady(String reason) {
        return new NotReady(reason);
    }
}
