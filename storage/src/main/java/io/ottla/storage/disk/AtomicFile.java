package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Replaces a small file as a whole: a reader, also one after a crash of this process, sees the old content or the new. */
public final class AtomicFile {
    public static final String TEMPORARY = ".tmp";

    private AtomicFile() {}

    /** Replaces the content; a power failure may still bring the old one back, or (on some file systems) leave it empty. */
    public static void replace(Disk disk, Path file, ByteBuffer content) throws IOException {
        replace(disk, file, content, false);
    }

    /** Replaces the content and returns when neither a crash nor a power failure can undo it. */
    public static void replaceDurably(Disk disk, Path directory, String name, String content) throws IOException {
        replaceDurably(disk, directory, directory.resolve(name), StandardCharsets.UTF_8.encode(content));
    }

    public static void replaceDurably(Disk disk, Path directory, Path file, ByteBuffer content) throws IOException {
        replace(disk, file, content, true);
        disk.syncDirectory(directory);
    }

    public static void replace(Disk disk, Path file, String content) throws IOException {
        replace(disk, file, ByteBuffer.wrap(content.getBytes(StandardCharsets.UTF_8)), false);
    }

    /** With {@code durably} a power failure may bring the old content back, but leaves no empty file. */
    public static void replace(Disk disk, Path file, ByteBuffer content, boolean durably) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + TEMPORARY);
        try (FileChannel channel = disk.open(temporary, Disk.Mode.CREATE)) {
            Io.writeFully(channel, content, 0);
            if (durably) {
                channel.force(true);
            }
        } catch (IOException failure) {
            deleteAfter(failure, disk, temporary);
            throw failure;
        }
        disk.rename(temporary, file);
    }

    /** Deletes the partial temporary file, which would use up the last space of a full disk. */
    private static void deleteAfter(IOException failure, Disk disk, Path temporary) {
        try {
            disk.delete(temporary);
        } catch (IOException another) {
            failure.addSuppressed(another);
        }
    }
}
