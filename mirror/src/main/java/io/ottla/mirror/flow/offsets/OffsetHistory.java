package io.ottla.mirror.flow.offsets;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.connect.mirror.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * Translates the offsets of one partition. It never interpolates between syncs: a gap at the source and a commit marker
 * at the target can cancel out, and a group would then skip a record.
 */
public final class OffsetHistory {
    private final List<OffsetSync> syncs = new ArrayList<>();
    private final int capacity;
    private long cutAt = Long.MAX_VALUE;

    /** A history of at most {@code capacity} syncs, which must be 4 or more. */
    public OffsetHistory(int capacity) {
        this.capacity = capacity;
    }

    public void add(OffsetSync sync) {
        if (!syncs.isEmpty() && sync.downstream() - sync.length() < last().downstream()) {
            syncs.clear(); // The target was truncated or recreated.
            cutAt = sync.downstream() - sync.length() + 1;
        }
        while (!syncs.isEmpty() && last().upstream() >= sync.firstUpstream()) {
            syncs.remove(syncs.size() - 1); // These source offsets were copied again.
        }
        if (!syncs.isEmpty() && last().isContinuedBy(sync)) {
            syncs.set(
                    syncs.size() - 1,
                    new OffsetSync(sync.upstream(), sync.downstream(), last().length() + sync.length()));
        } else {
            syncs.add(sync);
        }
        if (syncs.size() > capacity) {
            syncs.remove(leastUseful());
        }
    }

    /** The sync whose removal leaves the smallest hole in proportion to its distance from the end. */
    private int leastUseful() {
        int best = 1;
        double smallest = Double.MAX_VALUE;
        long end = last().upstream();
        for (int i = 1; i < syncs.size() - 1; i++) {
            long upstream = syncs.get(i).upstream();
            double hole = (double)
                            (syncs.get(i + 1).firstUpstream() - syncs.get(i - 1).upstream())
                    / (double) (end - upstream);
            if (hole < smallest) {
                smallest = hole;
                best = i;
            }
        }
        return best;
    }

    /** Where a group that has committed this source offset resumes; empty before the oldest sync. */
    OptionalLong translate(long offset) {
        for (int i = syncs.size() - 1; i >= 0; i--) {
            OffsetSync sync = syncs.get(i);
            if (offset >= sync.firstUpstream()) {
                return OptionalLong.of(sync.downstream() + Math.min(1, offset - sync.upstream()));
            }
        }
        return OptionalLong.empty();
    }

    /**
     * The offset for a group's next checkpoint, inside the target's log. Without a usable sync that is the start of the
     * log, because a group without an offset might skip to the end.
     */
    public long resume(long offset, @Nullable Checkpoint previous, long targetStart, long targetEnd) {
        long downstream = translate(offset).orElse(targetStart);
        if (previous != null && previous.upstreamOffset() <= offset && isPlausible(previous)) {
            downstream = Math.max(downstream, previous.downstreamOffset());
        }
        return downstream > targetEnd ? targetStart : Math.max(targetStart, downstream);
    }

    /** Whether the copy of this source offset, or of a later one, is certain to lie below the target's start. */
    public boolean liesBelow(long offset, long targetStart) {
        return syncs.stream()
                .filter(sync -> sync.upstream() >= offset)
                .findFirst()
                .filter(sync -> sync.downstream() - Math.min(sync.length() - 1, sync.upstream() - offset) < targetStart)
                .isPresent();
    }

    /** Whether the target has lost records below this offset, so that it may stand for another record than it did. */
    public boolean wasCutBelow(long downstream) {
        return cutAt < downstream;
    }

    /** A checkpoint can be more exact than the syncs that remain. It is stale if it lies beyond a later record's copy. */
    private boolean isPlausible(Checkpoint checkpoint) {
        long offset = checkpoint.upstreamOffset();
        return syncs.stream()
                .filter(sync -> sync.upstream() >= offset)
                .findFirst()
                .map(sync -> sync.firstUpstream() > offset
                        && checkpoint.downstreamOffset() <= sync.downstream() - sync.length() + 1)
                .orElse(false);
    }

    public List<OffsetSync> syncs() {
        return List.copyOf(syncs);
    }

    private OffsetSync last() {
        return syncs.get(syncs.size() - 1);
    }
}
