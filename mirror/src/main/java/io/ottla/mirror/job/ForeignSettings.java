package io.ottla.mirror.job;

import java.util.Optional;
import java.util.Set;

/** Translates the values of topic settings that only Redpanda accepts. It writes -1 for a setting that is switched off. */
public final class ForeignSettings {
    /** A thousand years. Brokers add such a value to the time, so the largest number would overflow. */
    static final String UNLIMITED_MS = "31536000000000";

    private static final Set<String> UNLIMITED = Set.of("delete.retention.ms", "segment.ms", "max.compaction.lag.ms");
    private static final Set<String> UNSET = Set.of("min.cleanable.dirty.ratio", "segment.bytes", "flush.ms");

    private ForeignSettings() {}

    /** The value for a copy of the topic; empty if the copy keeps its default. */
    public static Optional<String> translate(String name, String value) {
        boolean off = value.matches("-1(\\.0*)?");
        if (off && UNSET.contains(name)) {
            return Optional.empty();
        }
        return Optional.of(off && UNLIMITED.contains(name) ? UNLIMITED_MS : value);
    }
}
