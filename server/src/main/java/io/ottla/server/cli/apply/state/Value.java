package io.ottla.server.cli.apply.state;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The value of a setting or field, without its unit.
 *
 * @param text null for a secret that the cluster has and does not tell
 * @param secret whether it must not be printed
 * @param place the file and line; empty for a value of the cluster
 */
public record Value(@Nullable String text, boolean secret, String place) {
    /** A value of the cluster that may be printed. */
    public static Value of(Object text) {
        return new Value(text.toString(), false, "");
    }

    /** The text of a value that has one, as all in files do. */
    public String known() {
        return Objects.requireNonNull(text);
    }

    @Override
    public String toString() {
        return secret || text == null ? "(hidden)" : text;
    }
}
