package io.ottla.tier.restore;

import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Stamp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An entry as its objects show it, whether a manifest has named it or not.
 *
 * @param whole whether all its objects are there. Without its summary, only the entry's first offset is known
 */
record Upload(Stamp stamp, Entry entry, boolean whole) {
    private static final Comparator<Stamp> BY_ROUND =
            Comparator.comparingInt(Stamp::leaderEpoch).thenComparingLong(Stamp::version);

    /**
     * Leaves out the uploads of rounds that were not committed, as far as later rounds show that (safety rule T17). A round begins at the
     * committed end, with the version after the committed one. So it has replaced every earlier upload that reaches above its first offset, or has its version.
     */
    static List<Upload> withoutReplaced(List<Upload> uploads) {
        List<Upload> newestFirst = uploads.stream()
                .sorted(Comparator.comparing(Upload::stamp, BY_ROUND.reversed()))
                .toList();
        List<Upload> kept = new ArrayList<>();
        long laterFirst = Long.MAX_VALUE;
        long laterVersion = Long.MAX_VALUE;
        for (int from = 0, to = 0; from < newestFirst.size(); from = to) {
            Stamp round = newestFirst.get(from).stamp();
            while (to < newestFirst.size()
                    && BY_ROUND.compare(newestFirst.get(to).stamp(), round) == 0) {
                to++;
            }
            if (round.version() < laterVersion) {
                long bound = laterFirst;
                for (Upload upload : newestFirst.subList(from, to)) {
                    if (upload.entry().nextOffset() <= bound) {
                        kept.add(upload);
                    }
                    laterFirst = Math.min(laterFirst, upload.entry().firstOffset());
                }
                laterVersion = round.version();
            }
        }
        return kept;
    }
}
