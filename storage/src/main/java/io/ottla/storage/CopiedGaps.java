package io.ottla.storage;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.ReadFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The gaps that a follower has copied from a compacted log. Later records have replaced what was there, so the copy lacks keys until it has
 * those too (safety rule R11).
 *
 * <p>Its file has the numbers and their checksum. The name ends like that of a temporary file, so older versions delete it.
 *
 * @param firstOffset where the first of them begins
 * @param replacedBelow the copy is whole once it ends here
 * @param uncleanEpoch the leader epoch of the last unclean election before the gaps were copied; a later one may have given those records up
 */
public record CopiedGaps(long firstOffset, long replacedBelow, int uncleanEpoch) {
    /** Of a log that has copied no gap. */
    public static final CopiedGaps NONE = new CopiedGaps(0, 0, 0);

    static final String NAME = "copied-gaps" + AtomicFile.TEMPORARY;

    private static final Pattern LINE = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\d{1,9}) \\d+\n");

    /** These gaps, and those that were copied after them. */
    public CopiedGaps and(CopiedGaps later) {
        return new CopiedGaps(firstOffset, Math.max(replacedBelow, later.replacedBelow), uncleanEpoch);
    }

    /** A file that is missing or damaged tells of no gap. */
    static CopiedGaps read(Disk disk, Path directory) throws IOException {
        try {
            String text = StandardCharsets.UTF_8
                    .decode(Io.readFile(disk, directory.resolve(NAME)))
                    .toString();
            Matcher line = LINE.matcher(text);
            CopiedGaps found = line.matches()
                    ? new CopiedGaps(
                            Long.parseLong(line.group(1)),
                            Long.parseLong(line.group(2)),
                            Integer.parseInt(line.group(3)))
                    : NONE;
            return found.line().equals(text) ? found : NONE;
        } catch (NoSuchFileException | ReadFailedException unusable) {
            return NONE;
        }
    }

    void write(Disk disk, Path directory) throws IOException {
        if (equals(NONE)) {
            disk.delete(directory.resolve(NAME));
        } else {
            AtomicFile.replaceDurably(disk, directory, NAME, line());
        }
    }

    private String line() {
        String numbers = firstOffset + " " + replacedBelow + " " + uncleanEpoch;
        CRC32C crc = new CRC32C();
        crc.update(numbers.getBytes(StandardCharsets.UTF_8));
        return numbers + " " + crc.getValue() + "\n";
    }
}
