package io.ottla.actors.partition.state.mirror;

import io.ottla.actors.metadata.MirroredPartition.Cut;
import io.ottla.actors.metadata.PartitionImage;
import java.util.List;

/**
 * A cut that the leader has made and its followers must repeat. Nothing is appended until they have, because epochs
 * alone may not tell the removed records from their replacements (safety rules L5 and L10).
 */
final class PendingCut {
    private final Cut cut;

    /** Cuts the log. A later leader may repeat this without harm. */
    PendingCut(MirrorLog log, Cut cut) {
        this.cut = cut;

        if (cut.kind() != Cut.Kind.SKIP) {
            log.truncateTo(cut.kind() == Cut.Kind.REBUILD ? 0 : cut.offset());
        } else if (log.view().logEndOffset() < cut.offset()) {
            log.restartAt(cut.offset());
        }
        log.updateHighWatermark(log.view().logStartOffset());
    }

    /** The replicas to wait for. After a truncation or a gap, a replica outside the ISR aligns itself by epochs. */
    List<Integer> needed(PartitionImage partition) {
        boolean everyReplica = cut.kind() == Cut.Kind.REVERSE || cut.kind() == Cut.Kind.REBUILD;
        return everyReplica ? partition.replicas() : partition.isr();
    }
}
