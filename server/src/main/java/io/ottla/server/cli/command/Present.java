package io.ottla.server.cli.command;

import java.util.Map;
import java.util.Objects;

/** Looks up a required entry in a broker's response. */
public final class Present {
    private Present() {}

    /** The value of a key that was asked for; its absence is a broken answer. */
    public static <K, V> V in(Map<K, V> answer, K key) {
        return Objects.requireNonNull(answer.get(key), () -> "the answer lacks " + key + ", which was asked for");
    }
}
