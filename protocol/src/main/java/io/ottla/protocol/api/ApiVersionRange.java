package io.ottla.protocol.api;

import io.ottla.actors.metadata.Feature;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The versions of one Kafka API that a handler answers.
 *
 * @param api the API
 * @param min the oldest version
 * @param max the newest version
 */
public record ApiVersionRange(ApiKeys api, short min, short max) {
    public ApiVersionRange {
        if (min > max || max > api.latestVersion(true)) {
            throw new IllegalArgumentException(api + " has no versions " + min + " to " + max);
        }
    }

    /** Versions {@code min} to {@code max} of an API. */
    public static ApiVersionRange of(ApiKeys api, int min, int max) {
        return new ApiVersionRange(api, (short) min, (short) max);
    }

    /** The feature that the API belongs to, if it is one that a cluster offers only from some level on. */
    Optional<Feature> feature() {
        return switch (api) {
            case SHARE_GROUP_HEARTBEAT,
                    SHARE_GROUP_DESCRIBE,
                    SHARE_FETCH,
                    SHARE_ACKNOWLEDGE,
                    INITIALIZE_SHARE_GROUP_STATE,
                    READ_SHARE_GROUP_STATE,
                    WRITE_SHARE_GROUP_STATE,
                    DELETE_SHARE_GROUP_STATE,
                    READ_SHARE_GROUP_STATE_SUMMARY,
                    DESCRIBE_SHARE_GROUP_OFFSETS,
                    ALTER_SHARE_GROUP_OFFSETS,
                    DELETE_SHARE_GROUP_OFFSETS -> Optional.of(Feature.SHARE_VERSION);
            case STREAMS_GROUP_HEARTBEAT, STREAMS_GROUP_DESCRIBE, STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE ->
                Optional.of(Feature.STREAMS_VERSION);
            default -> Optional.empty();
        };
    }

    /** Whether a request of this version is answered. */
    public boolean contains(short version) {
        return version >= min && version <= max;
    }
}
