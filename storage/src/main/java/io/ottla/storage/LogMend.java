package io.ottla.storage;

import io.ottla.storage.producer.ProducerStates;
import java.nio.ByteBuffer;
import java.util.List;

/** A change that a {@link LogRepair} asks of the log's single writer. It is void if the log was cut since its view. */
public abstract sealed class LogMend {
    final LogView view;

    LogMend(LogView view) {
        this.view = view;
    }

    /** Whether a check has found damage. The whole disk may be to blame. */
    public boolean findsDamage() {
        return this instanceof Checked checked && !checked.holes.isEmpty();
    }

    /** A segment has these holes, and no others. */
    static final class Checked extends LogMend {
        final SegmentView segment;
        final List<Hole> holes;

        Checked(LogView view, SegmentView segment, List<Hole> holes) {
            super(view);
            this.segment = segment;
            this.holes = holes;
        }
    }

    /** The active segment must be sealed, so that its indexes can be replaced. */
    static final class Seal extends LogMend {
        final SegmentView segment;

        Seal(LogView view, SegmentView segment) {
            super(view);
            this.segment = segment;
        }
    }

    /** Forced indexes whose files end in {@code suffix} replace those of a sealed segment. */
    static final class Reindex extends LogMend {
        final SegmentView segment;
        final String suffix;

        Reindex(LogView view, SegmentView segment, String suffix) {
            super(view);
            this.segment = segment;
            this.suffix = suffix;
        }
    }

    /** The leader epochs must become those that the batches carry. */
    static final class Epochs extends LogMend {
        final EpochRuns ofBatches;

        Epochs(LogView view, EpochRuns ofBatches) {
            super(view);
            this.ofBatches = ofBatches;
        }
    }

    /** The batch at this position must get this leader epoch back. */
    static final class BatchEpoch extends LogMend {
        final SegmentView segment;
        final int position;
        final int epoch;

        BatchEpoch(LogView view, SegmentView segment, int position, int epoch) {
            super(view);
            this.segment = segment;
            this.position = position;
            this.epoch = epoch;
        }
    }

    /** The file of the leader epochs may differ from those in force. Void if it does not. */
    static final class EpochFile extends LogMend {
        EpochFile(LogView view) {
            super(view);
        }
    }

    /** Another replica's batches belong at this position of a hole within a segment. */
    static final class Patch extends LogMend {
        final Hole hole;
        final int position;
        final ByteBuffer batches;

        Patch(LogView view, Hole hole, int position, ByteBuffer batches) {
            super(view);
            this.hole = hole;
            this.position = position;
            this.batches = batches;
        }
    }

    /** A forced segment whose files end in {@code suffix} fills a hole between segments, except for the {@code rest}. */
    static final class Refill extends LogMend {
        final Hole hole;
        final Segment segment;
        final String suffix;
        final List<Hole> rest;

        /** As they are behind the segment. */
        final ProducerStates producers;

        /** Whether the later segments were indexed without its transactions. */
        final boolean outdatesIndexes;

        Refill(
                LogView view,
                Hole hole,
                Segment segment,
                String suffix,
                List<Hole> rest,
                ProducerStates producers,
                boolean outdatesIndexes) {
            super(view);
            this.outdatesIndexes = outdatesIndexes;
            this.hole = hole;
            this.segment = segment;
            this.suffix = suffix;
            this.rest = rest;
            this.producers = producers;
        }
    }
}
