package io.ottla.storage.repair;

import io.ottla.storage.SegmentSurvey;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.epoch.LeaderEpochs;
import io.ottla.storage.segment.BatchCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Collects the batches' leader epochs. No checksum covers them, so they replace the checkpoint only if they never fall. One thread. */
final class EpochRuns implements SegmentSurvey.Visitor {
    private final List<Run> runs = new ArrayList<>();
    private boolean fall;

    /** Batches of one epoch, with the offsets from {@code first} to {@code last}. */
    private record Run(int epoch, long first, long last, boolean isOneBatch) {}

    @Override
    public void visit(BatchCursor batch) throws IOException {
        int epoch = batch.leaderEpoch();
        Run before = runs.isEmpty() ? null : runs.get(runs.size() - 1);
        if (before != null && epoch == before.epoch) {
            runs.set(runs.size() - 1, new Run(epoch, before.first, batch.lastOffset(), false));
        } else if (epoch < (before == null ? RecordBatch.NO_PARTITION_LEADER_EPOCH : before.epoch)) {
            fall = true;
        } else if (epoch >= 0) {
            runs.add(new Run(epoch, batch.baseOffset(), batch.lastOffset(), true));
        }
    }

    /** Whether a batch has an older epoch than one before it. */
    boolean fall() {
        return fall;
    }

    /** Whether the batches are damaged, not the checkpoint: their epochs decrease, or the last batch alone has an unknown, newer one. */
    boolean areDamaged(LeaderEpochs known) {
        Run last = runs.isEmpty() ? null : runs.get(runs.size() - 1);
        return fall
                || (last != null
                        && last.isOneBatch
                        && last.epoch > known.latest().orElse(-1));
    }

    /** Returns the known epochs, corrected to match the batches. A known epoch without batches stays unless a batch contradicts it. */
    LeaderEpochs correct(LeaderEpochs known) {
        LeaderEpochs corrected = LeaderEpochs.EMPTY;
        long lastOffset = -1;
        for (Run run : runs) {
            corrected = keep(known, corrected, lastOffset, run.first, run.epoch).assign(run.epoch, run.first);
            lastOffset = run.last;
        }
        return keep(known, corrected, lastOffset, Long.MAX_VALUE, Integer.MAX_VALUE);
    }

    private static LeaderEpochs keep(LeaderEpochs known, LeaderEpochs before, long after, long upTo, int highestEpoch) {
        LeaderEpochs kept = before;
        for (EpochStart start : known.starts()) {
            if (start.offset() > after && start.offset() <= upTo && start.epoch() <= highestEpoch) {
                kept = kept.assignIfNewer(start.epoch(), start.offset());
            }
        }
        return kept;
    }
}
