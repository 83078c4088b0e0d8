package io.ottla.actors.partition.state;

import io.ottla.storage.LogView;
import io.ottla.storage.epoch.EpochEndOffset;

/** Adapts a log view for {@link FollowerState}. */
public record FollowerLogView(LogView view) implements FollowerState.OwnLog {
    private static final int NO_EPOCH = -1;

    @Override
    public long startOffset() {
        return view.logStartOffset();
    }

    @Override
    public long endOffset() {
        return view.logEndOffset();
    }

    /** The epoch of the last record; this replica may have led in a later one without writing anything. */
    @Override
    public int lastEpoch() {
        return view.logEndOffset() == view.logStartOffset()
                ? NO_EPOCH
                : view.epochOf(view.logEndOffset() - 1).orElse(NO_EPOCH);
    }

    @Override
    public EpochEndOffset endOf(int epoch) {
        return view.endOffsetForEpoch(epoch);
    }

    /** The position at the end of the log. */
    public FetchFrom fetchFrom() {
        return new FetchFrom(endOffset(), lastEpoch(), startOffset());
    }
}
