package io.ottla.actors.partition.state.mirror;

import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.storage.Arrivals;
import io.ottla.storage.epoch.EpochEndOffset;
import java.util.OptionalLong;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** The outcome of one fetch from the source cluster. */
public sealed interface SourceAnswer {
    /**
     * Unchecked batches, possibly none.
     *
     * @param logStartOffset the source's first offset
     * @param highWatermark the source's high watermark
     * @param leaderEpoch the epoch of the source's leader, or -1
     * @param tombstonesMs how long the source keeps a tombstone; empty if it does not compact, or does not tell
     * @param keepsAll whether the source is known not to compact, and the mirror is to take that setting
     * @param arrivals when the source took its late records; only Ottla tells
     */
    record Batches(
            MemoryRecords records,
            long logStartOffset,
            long highWatermark,
            int leaderEpoch,
            OptionalLong tombstonesMs,
            boolean keepsAll,
            Arrivals arrivals)
            implements SourceAnswer {
        /** Batches of a source that is not known to compact. */
        public Batches(MemoryRecords records, long logStartOffset, long highWatermark, int leaderEpoch) {
            this(records, logStartOffset, highWatermark, leaderEpoch, OptionalLong.empty(), false);
        }

        /** Batches of a source that tells no arrivals. */
        public Batches(
                MemoryRecords records,
                long logStartOffset,
                long highWatermark,
                int leaderEpoch,
                OptionalLong tombstonesMs,
                boolean keepsAll) {
            this(records, logStartOffset, highWatermark, leaderEpoch, tombstonesMs, keepsAll, Arrivals.NONE);
        }

        /** Returns a copy without the source's log start, for a mirror that keeps records which its source deletes. */
        public Batches withoutLogStart() {
            return new Batches(records, 0, highWatermark, leaderEpoch, tombstonesMs, keepsAll, arrivals);
        }

        /** Returns a copy with {@code keepsAll} off, for a mirror that has its own cleanup policy. */
        public Batches forOwnPolicy() {
            return new Batches(records, logStartOffset, highWatermark, leaderEpoch, tombstonesMs, false, arrivals);
        }
    }

    /** The source does not have the mirror's last record. Its nearest epoch ends at {@code end}. */
    record Diverging(EpochEndOffset end) implements SourceAnswer {}

    /**
     * The source refused the position. The offsets come from ListOffsets, because Kafka's refusal has none.
     *
     * @param ownRetention whether the mirror is meant to keep records that its source deletes
     */
    record OutOfRange(long logStartOffset, long highWatermark, boolean ownRetention) implements SourceAnswer {
        /** The answer for a mirror that follows its source's log start. */
        public OutOfRange(long logStartOffset, long highWatermark) {
            this(logStartOffset, highWatermark, false);
        }
    }

    /** The source cannot be read. */
    record Problem(Trouble.Kind kind, String reason) implements SourceAnswer {
        /** A problem that usually passes by itself. */
        public static Problem lost(String reason) {
            return new Problem(Trouble.Kind.SOURCE_LOST, reason);
        }
    }
}
