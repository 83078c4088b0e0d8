package io.ottla.parts.stall;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Work that stands still.
 *
 * @param sinceMs the wall time from which it has had work and made no progress
 * @param reason the last problem, or what the work waits for
 */
public record Stall(long sinceMs, String reason) {
    /** The value of the field {@code stalled} in a status: {@code since} in ISO 8601, and {@code reason}. */
    public Map<String, String> document() {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("since", since());
        fields.put("reason", reason);
        return fields;
    }

    /** The start in ISO 8601, in whole seconds. */
    public String since() {
        return Instant.ofEpochMilli(sinceMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** The value of a {@code stalled_seconds} gauge. It is at least 1, because 0 means that nothing is stalled. */
    public double seconds(long nowMs) {
        return Math.max(1, (double) (nowMs - sinceMs) / 1000);
    }
}
