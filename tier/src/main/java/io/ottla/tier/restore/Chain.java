package io.ottla.tier.restore;

import io.ottla.tier.format.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The whole entries between two offsets, in their order, and the ranges that none of them has. */
public record Chain(long start, long end, List<Entry> entries, List<Chain.Gap> gaps) {
    /** The offsets from {@code first} to below {@code next}. */
    public record Gap(long first, long next) {
        @Override
        public String toString() {
            return first + " to " + (next - 1);
        }
    }

    /** Of uploads that begin at one offset, the first in the list counts. */
    static Chain of(List<Upload> uploads, long start, long end) {
        List<Entry> entries = new ArrayList<>();
        List<Gap> gaps = new ArrayList<>();
        long reached = start;
        for (Entry entry : uploads.stream()
                .filter(Upload::whole)
                .map(Upload::entry)
                .filter(one -> one.nextOffset() > start && one.nextOffset() <= end)
                .sorted(Comparator.comparingLong(Entry::firstOffset))
                .toList()) {
            if (entries.isEmpty() || entry.firstOffset() >= reached) {
                if (entry.firstOffset() > reached) {
                    gaps.add(new Gap(reached, entry.firstOffset()));
                }
                entries.add(entry);
                reached = entry.nextOffset();
            }
        }
        if (reached < end) {
            gaps.add(new Gap(reached, end));
        }
        return new Chain(start, end, entries, gaps);
    }

    long bytes() {
        return entries.stream().mapToLong(Entry::bytes).sum();
    }

    /** For gaps that compaction has left: each entry answers for the offsets before it. */
    Chain closed() {
        List<Entry> closed = new ArrayList<>();
        long next = start;
        for (Entry one : entries) {
            closed.add(one.from(next));
            next = one.nextOffset();
        }
        return new Chain(start, end, closed, List.of());
    }

    /** Without what lies below this log start. */
    Chain from(long offset) {
        return new Chain(
                Math.max(start, offset),
                end,
                entries.stream().filter(entry -> entry.nextOffset() > offset).toList(),
                gaps.stream()
                        .filter(gap -> gap.next() > offset)
                        .map(gap -> new Gap(Math.max(gap.first(), offset), gap.next()))
                        .toList());
    }
}
