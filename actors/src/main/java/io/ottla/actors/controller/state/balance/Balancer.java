package io.ottla.actors.controller.state.balance;

import io.ottla.actors.controller.LoadReport;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which replicas move, and when (safety rules B1 to B7). Each round plans anew from the metadata and from reports that are no
 * older than it, so a round never depends on the plan of an earlier one. One thread at a time.
 */
public final class Balancer {
    private final BalanceMemory memory = new BalanceMemory();

    /** Takes note of every change of the metadata. It costs no more than a look at the brokers. */
    public void follow(MetadataImage image, long nowMs) {
        memory.follow(image, nowMs);
    }

    /** The writer has begun these moves of a round's orders. */
    public void began(List<Move> moves, long nowMs) {
        moves.forEach(move -> memory.began(move, nowMs));
    }

    /**
     * Plans, and picks what begins now.
     *
     * @param image the metadata when the reports were asked for
     * @param reports those of an earlier process, or measured before the broker had this image, are ignored (safety rule B2)
     */
    public Round round(MetadataImage image, Collection<LoadReport> reports, BalanceSettings settings, long nowMs) {
        Map<Integer, LoadReport> current = new HashMap<>();
        for (LoadReport report : reports) {
            BrokerImage broker = image.brokers().get(report.brokerId());
            if (broker != null
                    && broker.incarnation().equals(report.incarnation())
                    && report.sequenceNr() >= image.sequenceNr()) {
                current.put(report.brokerId(), report);
            }
        }
        return new RoundDraft(new ClusterModel(image, current, settings), memory, nowMs).decide();
    }
}
