package io.ottla.tier.saved;

import java.util.List;

/**
 * Completes a saved state: it is written after the parts.
 *
 * @param savedMs the wall time at which the saving began
 */
public record StateIndex(long savedMs, List<Part> parts) {

    /** What a part holds. */
    public enum Kind {
        GROUPS,
        SCHEMAS,
        QUOTAS,
        ACLS,
        UNTIERED_TOPICS
    }

    /** Names a part. */
    public record Part(Kind kind, String key, int checksum) {}
}
