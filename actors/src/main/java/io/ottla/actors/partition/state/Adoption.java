package io.ottla.actors.partition.state;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.state.TierAlignment.Need;
import io.ottla.storage.LogView;
import java.util.OptionalLong;

/**
 * What a replica knows of its log while it adopts a store that was ahead of the metadata (safety rules T7 and R12). A cluster that
 * comes back from a backup uses leader epochs again, so only a comparison of the records shows whether log and store agree.
 *
 * @param unverified whether the log has offsets that the store has too, and they are not compared yet
 * @param differs whether the comparison has found another record
 * @param lostFrom the first offset of the log that the store may lack, or {@link #NOTHING_LOST}
 */
public record Adoption(boolean unverified, boolean differs, long lostFrom) {
    /** Above every offset. */
    public static final long NOTHING_LOST = Long.MAX_VALUE;

    /** Of a replica that adopts nothing. */
    public static final Adoption NONE = new Adoption(false, false, NOTHING_LOST);

    /** After the pointer has changed. The log is as it was under the old one. */
    public Adoption moved(TierPointer before, TierPointer after, LogView log) {
        if (after.history() == before.history()) {
            return this;
        }
        if (!after.hasRecords() || before.cut().isPresent()) {
            return NONE;
        }
        long firstUnstored = Math.max(before.next(), log.localStartOffset());
        boolean overlaps = Math.max(after.start(), log.localStartOffset()) < Math.min(after.end(), log.logEndOffset());
        // The store cannot vouch for records below its start.
        boolean belowStart = firstUnstored < Math.min(after.start(), log.logEndOffset());
        return new Adoption(overlaps, false, belowStart ? firstUnstored : NOTHING_LOST);
    }

    /** After the comparison has found this first difference, or none. */
    public Adoption compared(OptionalLong difference) {
        return difference.isPresent() ? new Adoption(false, true, Math.min(lostFrom, difference.getAsLong())) : NONE;
    }

    /** What the replica needs, if its epochs alone would ask for {@code byEpochs}. */
    public Need need(Need byEpochs) {
        if (byEpochs == Need.WAIT || byEpochs == Need.RESTART) {
            return byEpochs;
        }
        return unverified ? Need.COMPARE : differs ? Need.REBUILD : byEpochs;
    }

    /** Whether neither retention nor a trim may take records yet. */
    public boolean holdsRecords() {
        return !equals(NONE);
    }
}
