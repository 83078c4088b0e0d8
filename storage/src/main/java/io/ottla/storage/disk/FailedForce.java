package io.ottla.storage.disk;

import io.ottla.storage.earlier.TemporaryNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * Marks a segment whose fsync has failed. Linux keeps the unwritten pages in the page cache, and marks them clean. A recovery would trust
 * them, and no later fsync would write them. The mark needs no fsync, because it has to last only as long as those pages.
 */
public final class FailedForce {
    private static final String SEGMENT = ".log";
    private static final String SUFFIX = ".unwritten";
    private static final int BLOCK_BYTES = 64 * 1024;

    private FailedForce() {}

    static void mark(Disk disk, Path file, IOException failure) {
        if (file.toString().endsWith(SEGMENT)) {
            try {
                disk.open(Path.of(file + SUFFIX), Disk.Mode.CREATE).close();
            } catch (IOException alsoFailed) {
                failure.addSuppressed(alsoFailed);
            }
        }
    }

    /** Whether a file of this name is such a mark. */
    public static boolean isMark(String name) {
        return TemporaryNames.lasting(name).endsWith(SEGMENT + SUFFIX);
    }

    /** Rewrites and fsyncs the marked segment, and deletes the mark. */
    public static void writeAgain(Disk disk, Path mark) throws IOException {
        Path segment = Path.of(mark.toString().substring(0, mark.toString().lastIndexOf(SUFFIX)));
        if (disk.exists(segment)) {
            try (FileChannel channel = disk.open(segment, Disk.Mode.READ_WRITE)) {
                ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
                for (long at = 0, size = channel.size(); at < size; at += BLOCK_BYTES) {
                    Io.writeFully(channel, read(channel, block, at), at);
                }
                channel.force(true);
            } catch (IOException failure) {
                throw new ForceFailedException(
                        segment
                                + ": an fsync has failed, and the file cannot be written again; to go on without that, reboot the"
                                + " machine and delete " + mark.getFileName(),
                        failure);
            }
        }
        disk.delete(mark);
    }

    /** Returns no bytes for an unreadable block, which is left to log recovery. */
    private static ByteBuffer read(FileChannel channel, ByteBuffer block, long position) throws IOException {
        try {
            Io.readUpTo(channel, block.clear(), position);
            return block.flip();
        } catch (ReadFailedException unreadable) {
            return block.limit(0);
        }
    }
}
