package io.ottla.mirror.flow.offsets;

import java.util.List;
import java.util.OptionalLong;

/**
 * The end of a copy that the target has lost while it kept the progress.
 *
 * @param copyOffset the last offset that had been written
 * @param keptEnd where the copy ended afterwards
 */
public record LostTail(long copyOffset, long keptEnd) {
    /**
     * The source offset from which to copy again; empty if no sync is old enough.
     *
     * @param transactional then records count only if their commit marker was kept. The last offset proves nothing: it
     *     can be the abort marker of a transaction that was open at the loss, which also aborts records without a marker.
     */
    public OptionalLong resume(List<OffsetSync> syncs, boolean transactional) {
        for (int i = syncs.size() - 1; i >= 0; i--) {
            OffsetSync sync = syncs.get(i);
            long lost = Math.max(0, sync.downstream() + 1 - keptEnd);
            boolean beforeMarker = i == syncs.size() - 1
                    || syncs.get(i + 1).downstream() - syncs.get(i + 1).length() > sync.downstream();
            if (transactional ? beforeMarker && sync.downstream() + 2 < keptEnd : lost < sync.length()) {
                return OptionalLong.of(sync.upstream() + 1 - lost);
            }
        }
        return OptionalLong.empty();
    }
}
