package io.ottla.tier.format;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;

/** Names a page, with the sums over its entries. */
public record PageName(
        long firstOffset,
        long nextOffset,
        long bytes,
        long maxTimestampMs,
        long newestMs,
        int entries,
        String key,
        int checksum,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> keyIds)
        implements Span {
    /** Levels below 6 store no keys. */
    public PageName {
        keyIds = List.copyOf(Objects.requireNonNullElse(keyIds, List.of()));
    }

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
                checksum,
                all.stream().flatMap(one -> one.keyIds().stream()).distinct().toList());
    }
}
