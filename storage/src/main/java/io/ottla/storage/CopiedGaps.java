package io.ottla.storage;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The gaps that a follower has copied from a compacted log. Later records have replaced what was there, so the copy lacks keys until it has
 * those too (safety rule R11).
 *
 * @param firstOffset where the first of them begins
 * @param replacedBelow the copy is whole once it ends here
 * @param uncleanEpoch the leader epoch of the last unclean election before the gaps were copied; a later one may have given those records up
 */
public record CopiedGaps(long firstOffset, long replacedBelow, int uncleanEpoch) {
    /** Of a log that has copied no gap. */
    public static final CopiedGaps NONE = new CopiedGaps(0, 0, 0);

    private static final Pattern LINE = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\d{1,9}) \\d+\n");

    /** These gaps, and those that were copied after them. */
    public CopiedGaps and(CopiedGaps later) {
        return new CopiedGaps(firstOffset, Math.max(replacedBelow, later.replacedBelow), uncleanEpoch);
    }

    /** A damaged line tells of no gap. */
    static CopiedGaps parse(String text) {
        Matcher line = LINE.matcher(text);
        CopiedGaps found = line.matches()
                ? new CopiedGaps(
                        Long.parseLong(line.group(1)), Long.parseLong(line.group(2)), Integer.parseInt(line.group(3)))
                : NONE;
        return found.line().equals(text) ? found : NONE;
    }

    /** The numbers and their checksum. */
    String line() {
        String numbers = firstOffset + " " + replacedBelow + " " + uncleanEpoch;
        return numbers + " " + LogNotes.checksum(numbers) + "\n";
    }
}
