package io.ottla.actors.partition.state;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The lowest sequence number sent by each transactional producer that the log does not know yet. The log accepts any first sequence number. If batch 0
 * failed verification and batch 1 were stored, every retry of batch 0 would be out of order.
 */
public final class FirstSequences {
    private static final int MAX_PRODUCERS = 10_000;

    private final Map<Long, First> lowest = new LinkedHashMap<>();

    private record First(short epoch, int sequence) {}

    /** Records a batch. Returns whether an earlier batch of the same producer epoch must be stored first. */
    public boolean overtakes(long producerId, short epoch, int sequence) {
        First first = lowest.get(producerId);
        if (sequence < 0 || (first != null && epoch < first.epoch())) {
            return false;
        }
        if (first != null && epoch == first.epoch() && sequence > first.sequence()) {
            return true;
        }
        lowest.put(producerId, new First(epoch, sequence));
        if (lowest.size() > MAX_PRODUCERS) {
            lowest.remove(lowest.keySet().iterator().next());
        }
        return false;
    }

    /** The log has a batch or marker of the producer and checks its sequence numbers from now on. */
    public void forget(long producerId) {
        lowest.remove(producerId);
    }
}
