package io.ottla.actors.metadata.tier;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;

/**
 * Sums over the entries of a manifest, so that retention and metrics need no store. An entry's time is its largest timestamp, or
 * when it was written where its records have none.
 *
 * @param newestMs the latest time of all entries
 * @param oldestEnd the offset after the first entry
 * @param oldestBytes the size of the first entry
 * @param oldestMs the time of the first entry
 * @param keyIds of the keys that the entries of a tiered partition are encrypted with
 */
public record TierTotals(
        long entries,
        long bytes,
        long newestMs,
        long oldestEnd,
        long oldestBytes,
        long oldestMs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> keyIds) {
    /** Without entries. */
    public static final TierTotals NONE = new TierTotals(0, 0, -1, 0, 0, -1, List.of());

    /** Levels below 6 store no keys. */
    public TierTotals {
        keyIds = List.copyOf(Objects.requireNonNullElse(keyIds, List.of()));
    }
}
