package io.ottla.tier.format;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One upload: a segment of the leader, or the rest of one. Entries neither overlap nor leave holes (safety rule T2).
 *
 * @param newestMs from when its retention counts
 * @param stem what its keys begin with; after a restore that is in another cluster's folder
 * @param pieces how many objects hold its batches
 * @param checksum of its summary
 * @param keyId present if it is of a tiered topic, and encrypted
 * @param inline present if its manifest holds it, so that it has no objects
 */
public record Entry(
        long firstOffset,
        long nextOffset,
        long bytes,
        long maxTimestampMs,
        long newestMs,
        String stem,
        int pieces,
        int checksum,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> keyId,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Inline> inline)
        implements Span {

    /** The summary and the only piece of a small entry. */
    @SuppressWarnings("ArrayRecordComponent") // a stored record carries bytes
    public record Inline(byte[] summary, byte[] piece) {
        /** The summary has the checksums of the piece. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Inline that && Arrays.equals(summary, that.summary);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(summary);
        }
    }

    /** An unencrypted entry with objects of its own. */
    public Entry(
            long firstOffset,
            long nextOffset,
            long bytes,
            long maxTimestampMs,
            long newestMs,
            String stem,
            int pieces,
            int checksum) {
        this(
                firstOffset,
                nextOffset,
                bytes,
                maxTimestampMs,
                newestMs,
                stem,
                pieces,
                checksum,
                Optional.empty(),
                Optional.empty());
    }

    @Override
    public List<String> keyIds() {
        return keyId.stream().toList();
    }

    /** A copy of this entry that also covers the offsets from this one on. */
    public Entry from(long offset) {
        return new Entry(
                Math.min(offset, firstOffset),
                nextOffset,
                bytes,
                maxTimestampMs,
                newestMs,
                stem,
                pieces,
                checksum,
                keyId,
                inline);
    }

    /** A copy of this entry that has objects of its own, under this stem. */
    public Entry storedAt(String other) {
        return new Entry(
                firstOffset,
                nextOffset,
                bytes,
                maxTimestampMs,
                newestMs,
                other,
                pieces,
                checksum,
                keyId,
                Optional.empty());
    }

    /** From when retention counts: the largest timestamp, or the arrival of a late record. Without timestamps it is the write. */
    public static long retainedFromMs(long maxTimestampMs, long lastLateMs, long writtenMs) {
        return maxTimestampMs >= 0 ? Math.max(maxTimestampMs, lastLateMs) : writtenMs;
    }

    /** A copy of this entry whose retention counts from this time. */
    public Entry withNewestMs(long timeMs) {
        return new Entry(firstOffset, nextOffset, bytes, maxTimestampMs, timeMs, stem, pieces, checksum, keyId, inline);
    }

    /** All its objects. */
    public List<String> keys() {
        if (inline.isPresent()) {
            return List.of();
        }
        List<String> keys = new ArrayList<>();
        keys.add(Keys.summary(stem));
        for (int number = 0; number < pieces; number++) {
            keys.add(Keys.piece(stem, number));
        }
        return keys;
    }
}
