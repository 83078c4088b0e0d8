package io.ottla.tier.work;

import io.ottla.storage.LocalSegment;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.state.LocalLog;
import java.util.List;
import java.util.Optional;

/** Computes the figures of a partition's status. */
final class Lags {
    private Lags() {}

    /** The status now; without a log, the figures stay as they were. */
    static PartitionStatus of(
            PartitionStatus before,
            Situation now,
            List<LocalSegment> awaiting,
            Optional<Blockage> blockage,
            long wallMs) {
        if (now.log().isEmpty()) {
            return new PartitionStatus(
                    before.id(),
                    before.localStart(),
                    before.localBytes(),
                    before.lagSegments(),
                    before.lagBytes(),
                    before.lagMs(),
                    before.unstoredMs(),
                    blockage,
                    Optional.empty());
        }
        Situation.Log log = now.log().get();
        List<LocalSegment> lacking = log.local().sealed().stream()
                .filter(segment -> log.local().config().copies()
                        && segment.nextOffset() > now.pointer().next())
                .toList();
        return new PartitionStatus(
                before.id(),
                now.localStart(),
                log.view().sizeInBytes(),
                lacking.size(),
                lacking.stream().mapToLong(LocalSegment::bytes).sum(),
                awaiting.isEmpty() ? 0 : Math.max(0, wallMs - dueSinceMs(log.local(), awaiting.get(0))),
                log.local().unstoredMs(now.pointer().next(), wallMs),
                blockage,
                Optional.empty());
    }

    /** A segment is sealed at about the time when the next one begins. */
    private static long dueSinceMs(LocalLog log, LocalSegment segment) {
        long sealedMs = log.segments().get(log.segments().indexOf(segment) + 1).begunMs();
        return Math.max(
                sealedMs,
                segment.writtenMs()
                        + Math.min(Integer.MAX_VALUE, Math.max(0, log.config().copyLagMs())));
    }
}
