package io.ottla.storage.segment;

import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Io;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** Names of the files of a segment: 20 digits of its base offset and an extension for the kind of file. */
public final class SegmentFiles {
    public static final String LOG = ".log";
    public static final String OFFSET_INDEX = ".index";
    public static final String TIME_INDEX = ".timeindex";
    public static final String TRANSACTION_INDEX = ".txnindex";
    public static final String SNAPSHOT = ".snapshot";
    /** Appended to a file that has left the log. */
    public static final String DELETED = ".deleted";
    /** Appended to the transaction index of a missing segment. It is the only proof of the aborts in that hole. */
    public static final String LOST = ".lost";
    /** All files of one segment. The log file comes first, because the segment does not exist without it. */
    public static final List<String> ALL_KINDS = List.of(LOG, OFFSET_INDEX, TIME_INDEX, TRANSACTION_INDEX, SNAPSHOT);

    /** Appended to a file that a compaction is writing. */
    public static final String CLEANED = ".cleaned";
    /** Appended to a finished file of a compaction while it replaces the old segments. */
    public static final String SWAP = ".swap";
    /** The files that a compaction writes, in the order of their renaming. Once the log file has its new name, all files have. */
    public static final List<String> OF_COMPACTION = List.of(OFFSET_INDEX, TIME_INDEX, TRANSACTION_INDEX, LOG);

    private static final int DIGITS = 20;
    private static final String LARGEST = "0" + Long.MAX_VALUE;

    private SegmentFiles() {}

    public static Path path(Path directory, long offset, String kind) {
        String digits = Long.toString(offset);
        return directory.resolve("0".repeat(DIGITS - digits.length()) + digits + kind);
    }

    /** The offset in a file name of this kind. */
    public static OptionalLong offset(String name, String kind) {
        if (name.length() != DIGITS + kind.length() || !name.endsWith(kind)) {
            return OptionalLong.empty();
        }
        String digits = name.substring(0, DIGITS);
        if (!digits.chars().allMatch(c -> c >= '0' && c <= '9') || digits.compareTo(LARGEST) > 0) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(Long.parseLong(digits));
    }

    /** Where the intact batches of a folder's last segment end. Empty if there is none, or it cannot be read. */
    public static OptionalLong intactEnd(Disk disk, Path directory) {
        try {
            long base = disk.list(directory).stream()
                    .flatMapToLong(entry -> offset(entry.name(), LOG).stream())
                    .max()
                    .orElse(0);
            try (FileChannel file = disk.open(path(directory, base, LOG), Disk.Mode.READ)) {
                BatchCursor batches = new BatchCursor(file, 0, (int) file.size(), BatchCursor.SCAN_WINDOW);
                long end = base;
                while (batches.next() && batches.crcMatches()) {
                    end = batches.lastOffset() + 1;
                }
                return OptionalLong.of(end);
            }
        } catch (IOException unreadable) {
            return OptionalLong.empty();
        }
    }

    /** Fsyncs a segment's log file and indexes, whose names end in this suffix. */
    public static void force(Disk disk, Path directory, long baseOffset, String suffix) throws IOException {
        for (String kind : OF_COMPACTION) {
            Path file = path(directory, baseOffset, kind + suffix);
            if (disk.exists(file)) {
                try (FileChannel channel = disk.open(file, Disk.Mode.READ_WRITE)) {
                    Io.force(channel, file);
                }
            }
        }
    }

    /** The files of a log's folder, without any subfolders that an operator has put there. */
    public static List<DirectoryEntry> list(Disk disk, Path directory) throws IOException {
        return disk.list(directory).stream().filter(entry -> !entry.directory()).toList();
    }
}
