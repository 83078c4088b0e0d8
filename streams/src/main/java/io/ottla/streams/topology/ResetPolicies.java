package io.ottla.streams.topology;

import org.apache.kafka.streams.AutoOffsetReset;
import org.apache.kafka.streams.Topology;
import org.jspecify.annotations.Nullable;

/** Converts the deprecated offset reset policies. */
public final class ResetPolicies {
    private ResetPolicies() {}

    /** Converts a policy to the current type; null stays null. */
    @SuppressWarnings("deprecation") // Converting the deprecated type is the purpose.
    public static @Nullable AutoOffsetReset of(Topology.@Nullable AutoOffsetReset policy) {
        if (policy == null) {
            return null;
        }
        return policy == Topology.AutoOffsetReset.EARLIEST ? AutoOffsetReset.earliest() : AutoOffsetReset.latest();
    }
}
