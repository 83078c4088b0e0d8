package io.ottla.storage;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Whether a power failure could still undo a truncation. Until it cannot, the log takes no new record or leader epoch: the old records
 * would return below a newer watermark, and pass for those of a newer epoch.
 *
 * <p>An empty file tells the next process of it. That file is never forced, because it matters only while the power stays. Used by
 * the log's single writer.
 */
final class UnforcedCut {
    static final String NAME = "unforced-cut" + AtomicFile.TEMPORARY;

    private final Disk disk;
    private final Path file;
    private boolean pending;
    private boolean marked;

    UnforcedCut(Disk disk, Path directory) {
        this.disk = disk;
        this.file = directory.resolve(NAME);
    }

    /** Takes over the cut of a process that was killed. */
    void recover() throws IOException {
        marked = disk.exists(file);
        pending = marked;
    }

    /** The log is about to be cut. */
    void begin() throws IOException {
        pending = true;
        try {
            disk.open(file, Disk.Mode.CREATE).close();
            marked = true;
        } catch (IOException failure) {
            if (!DiskErrors.isOutOfSpace(failure)) {
                throw failure;
            }
        }
    }

    boolean isPending() {
        return pending;
    }

    /** False if a full disk has refused the file, so that the cut must be forced at once. */
    boolean isMarked() {
        return marked;
    }

    /** The segments and the folder have been forced. */
    void forced() throws IOException {
        if (marked) {
            disk.delete(file);
        }
        pending = false;
        marked = false;
    }
}
