package io.ottla.http.rest.settings;

/**
 * The per-second limits shared by all v3 produce requests on one node.
 *
 * @param recordsPerSecond records; {@link #NONE} for any number
 * @param bytesPerSecond bytes of keys and values; {@link #NONE} for any number
 */
public record ProduceLimits(long recordsPerSecond, long bytesPerSecond) {
    /** Says that there is no limit. */
    public static final long NONE = -1;

    /** No limits. */
    public static ProduceLimits none() {
        return new ProduceLimits(NONE, NONE);
    }
}
