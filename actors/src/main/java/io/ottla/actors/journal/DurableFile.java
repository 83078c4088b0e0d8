package io.ottla.actors.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/** Files that are replaced as a whole: the old content or the new one is on disk, whenever a crash comes. Only their owner can read them. */
public final class DurableFile {
    private DurableFile() {}

    /** Puts the bytes in the place of the file; on disk when this returns, the old content until then. */
    public static void replace(Path file, ByteBuffer bytes) throws IOException {
        install(prepare(file, bytes), file);
    }

    /** Writes and forces the bytes beside the file, and returns where. A failure leaves the file untouched. */
    static Path prepare(Path file, ByteBuffer bytes) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        try (FileChannel channel = PrivateFiles.open(
                next, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        return next;
    }

    /** Renames a prepared file. After a failure it is unknown which content survives a crash. */
    static void install(Path next, Path file) throws IOException {
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        forceFolderOf(file);
    }

    /** Forces the names in the file's folder. */
    static void forceFolderOf(Path file) throws IOException {
        Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent(), "a file lies in a folder");
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
