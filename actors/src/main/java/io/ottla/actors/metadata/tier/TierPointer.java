package io.ottla.actors.metadata.tier;

import java.util.Optional;

/**
 * What is committed of one partition in the store (safety rule T1). The manifest lists the objects.
 *
 * @param version counts manifests, and never restarts
 * @param history counts the events after which an offset may hold another record
 * @param manifest empty before the first round and after switching off
 * @param start the log start; it may lie above {@code end}
 * @param end the first offset that is not in the store
 * @param lastEpoch the leader epoch of the record before {@code end}, or -1
 * @param cut a mirror's accepted cut below {@code end}, until the entries above it are dropped
 * @param highestEnd the greatest {@code end} so far. It is above {@code end} only after a cut
 */
public record TierPointer(
        long version,
        int history,
        Optional<ManifestName> manifest,
        long start,
        long end,
        int lastEpoch,
        TierTotals totals,
        Optional<Long> cut,
        long highestEnd) {
    /** Of a partition that has nothing in the store. */
    public static final TierPointer NONE =
            new TierPointer(0, 0, Optional.empty(), 0, 0, -1, TierTotals.NONE, Optional.empty(), 0);

    /** Whether the store holds records that may be read. */
    public boolean hasRecords() {
        return start < end;
    }

    /** The first offset that the local log must have, and at which the next round begins. */
    public long next() {
        return Math.max(start, end);
    }

    /** With a log start of at least this offset. */
    public TierPointer advancedTo(long offset) {
        return new TierPointer(
                version, history, manifest, Math.max(start, offset), end, lastEpoch, totals, cut, highestEnd);
    }

    /** After the commit of a round, which also completes a cut. */
    public TierPointer published(TierPointer round) {
        return new TierPointer(
                round.version,
                history + (cut.isPresent() ? 1 : 0),
                round.manifest,
                Math.max(start, round.start),
                round.end,
                round.lastEpoch,
                round.totals,
                Optional.empty(),
                Math.max(highestEnd, round.end));
    }

    /** After an operator has adopted a manifest that the journal did not know. */
    public TierPointer adopted(TierPointer found) {
        return new TierPointer(
                found.version,
                history + 1,
                found.manifest,
                Math.max(start, found.start),
                found.end,
                found.lastEpoch,
                found.totals,
                Optional.empty(),
                found.end);
    }

    /** After a mirror's log is cut at this offset. */
    public TierPointer cutAt(long offset) {
        if (offset >= next() || cut.filter(earlier -> earlier <= offset).isPresent()) {
            return this;
        }
        return offset <= start
                ? emptiedAt(offset)
                : new TierPointer(
                        version, history, manifest, start, end, lastEpoch, totals, Optional.of(offset), highestEnd);
    }

    /** Without a manifest. The version rises, so that a sweep removes all objects so far. */
    public TierPointer emptiedAt(long offset) {
        return new TierPointer(
                version + 1, history + 1, Optional.empty(), offset, offset, -1, TierTotals.NONE, Optional.empty(), 0);
    }
}
