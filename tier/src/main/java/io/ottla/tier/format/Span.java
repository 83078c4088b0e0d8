package io.ottla.tier.format;

import java.util.List;

/** Consecutive offsets in the store: an entry, or a page of entries. */
public sealed interface Span permits Entry, PageName {
    /** The first offset. */
    long firstOffset();

    /** The offset after the last batch. */
    long nextOffset();

    /** The size of the batches. */
    long bytes();

    /** The largest timestamp; -1 if no record has one. */
    long maxTimestampMs();

    /** What retention goes by: the largest timestamp, or the time of writing where records have none. */
    long newestMs();

    /** The ids of the keys that its records are encrypted with, if it is of a tiered topic. */
    List<String> keyIds();
}
