package io.ottla.tier.format;

import java.util.List;

/** Names a page, with the sums over its entries. */
public record PageName(
        long firstOffset,
        long nextOffset,
        long bytes,
        long maxTimestampMs,
        long newestMs,
        int entries,
        String key,
        int checksum)
        implements Span {
    /** The name of a page that has entries. */
    public static PageName of(Page page, String key, int checksum) {
        List<Entry> all = page.entries();
        return new PageName(
                all.get(0).firstOffset(),
                all.get(all.size() - 1).nextOffset(),
                all.stream().mapToLong(Entry::bytes).sum(),
                all.stream().mapToLong(Entry::maxTimestampMs).max().orElseThrow(),
                all.stream().mapToLong(Entry::newestMs).max().orElseThrow(),
                all.size(),
                key,
                checksum);
    }
}
