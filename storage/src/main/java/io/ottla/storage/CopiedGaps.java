package io.ottla.storage;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The compaction gaps that a follower has copied from its leader. Later records superseded the records in those gaps, so the follower lacks
 * keys until it has fetched the later records too (safety rule R11).
 *
 * @param firstOffset where the first gap begins
 * @param replacedBelow the follower has all keys once its log end offset reaches this
 * @param uncleanEpoch the leader epoch of the last unclean election before the copy; a later one may have lost the superseding records
 */
public record CopiedGaps(long firstOffset, long replacedBelow, int uncleanEpoch) {
    /** The value for a log that has copied no gap. */
    public static final CopiedGaps NONE = new CopiedGaps(0, 0, 0);

    private static final Pattern LINE = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\d{1,9}) \\d+\n");

    /** Merges these gaps with gaps that were copied later. */
    public CopiedGaps and(CopiedGaps later) {
        return new CopiedGaps(firstOffset, Math.max(replacedBelow, later.replacedBelow), uncleanEpoch);
    }

    /** Returns {@link #NONE} for a damaged line. */
    static CopiedGaps parse(String text) {
        Matcher line = LINE.matcher(text);
        CopiedGaps found = line.matches()
                ? new CopiedGaps(
                        Long.parseLong(line.group(1)), Long.parseLong(line.group(2)), Integer.parseInt(line.group(3)))
                : NONE;
        return found.line().equals(text) ? found : NONE;
    }

    /** The stored form: the three numbers and their checksum. */
    String line() {
        String numbers = firstOffset + " " + replacedBelow + " " + uncleanEpoch;
        return numbers + " " + LogNotes.checksum(numbers) + "\n";
    }
}
