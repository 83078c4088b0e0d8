package io.ottla.admin.group;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A group's place in one partition. Each value is null if it is unknown or does not exist.
 *
 * @param start the offset of the oldest record
 * @param end the high watermark
 * @param unfinished the records that a share group is not done with
 */
public record PartitionLag(
        @Nullable Long committed,
        @Nullable Long start,
        @Nullable Long end,
        @Nullable Long unfinished) {
    /** The place of a group that commits offsets. */
    public PartitionLag(@Nullable Long committed, @Nullable Long start, @Nullable Long end) {
        this(committed, start, end, null);
    }

    /** The offsets after the commit, deleted ones included. */
    public @Nullable Long lag() {
        if (unfinished != null) {
            return unfinished;
        }
        return committed == null || end == null ? null : Long.valueOf(Math.max(0, end - committed));
    }

    /** What the lag alone would hide; null in the ordinary case. */
    public @Nullable String note() {
        if (start == null || end == null) {
            return null;
        }
        if (committed == null) {
            return String.format(Locale.ROOT, "no commit yet, %,d in the log", Math.max(0, end - start));
        }
        if (committed > end) {
            return String.format(Locale.ROOT, "%,d beyond the end", committed - end);
        }
        return committed < start ? String.format(Locale.ROOT, "%,d deleted unread", start - committed) : null;
    }
}
