package io.ottla.registry.state;

import java.util.Locale;
import java.util.Optional;

/** The mode that limits the operations on a subject, a context or the whole registry. */
public enum Mode {
    /** Everything. The default. */
    READWRITE,
    /** Nothing may be registered or deleted. */
    READONLY,
    /** An older name of {@link #READONLY}. */
    READONLY_OVERRIDE,
    /** Schemas come with the ids they have elsewhere. */
    IMPORT,
    /** Writes go to another registry; here that means that there are none. */
    FORWARD;

    /** The mode of this name, in any case. */
    public static Optional<Mode> named(String name) {
        for (Mode mode : values()) {
            if (mode.name().equals(name.toUpperCase(Locale.ROOT))) {
                return Optional.of(mode);
            }
        }
        return Optional.empty();
    }

    boolean isReadOnly() {
        return this == READONLY || this == READONLY_OVERRIDE || this == FORWARD;
    }
}
