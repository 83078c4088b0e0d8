package io.ottla.storage.directory;

import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;

/** The marker of a clean shutdown: while it is there, every log was flushed and nothing has been written since. */
final class CleanShutdownFile {
    static final String NAME = DirectoryCheckpoints.CLEAN_SHUTDOWN;

    private static final String CONTENT = "{\"version\":0,\"brokerEpoch\":-1}";

    private CleanShutdownFile() {}

    static void write(Disk disk, Path logDirectory) throws IOException {
        AtomicFile.replaceDurably(disk, logDirectory, NAME, CONTENT);
    }

    /** Returns whether the last shutdown was clean, and durably deletes the marker, so that a crash from now on is detected. */
    static boolean take(Disk disk, Path logDirectory) throws IOException {
        Path marker = logDirectory.resolve(NAME);
        if (!disk.exists(marker)) {
            return false;
        }
        disk.delete(marker);
        disk.syncDirectory(logDirectory);
        return true;
    }
}
