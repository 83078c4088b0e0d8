package io.ottla.storage.disk;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Whole reads and writes on channels that may do them in pieces. */
public final class Io {
    private Io() {}

    /** Writes all remaining bytes at a position. */
    public static void writeFully(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        long at = position;
        while (bytes.hasRemaining()) {
            int written = channel.write(front(bytes), at);
            bytes.position(bytes.position() + written);
            at += written;
        }
    }

    /** The JDK copies a heap buffer into native memory of the same size, which it keeps for the thread. So large ones go in parts. */
    private static ByteBuffer front(ByteBuffer bytes) {
        return bytes.slice(
                bytes.position(), bytes.isDirect() ? bytes.remaining() : Math.min(bytes.remaining(), 1 << 20));
    }

    /** Reads until the buffer is full or the file ends. Returns the bytes read. */
    public static int readUpTo(FileChannel channel, ByteBuffer into, long position) throws IOException {
        int start = into.position();
        while (into.hasRemaining()) {
            int count = read(channel, front(into), position + into.position() - start);
            if (count < 0) {
                break;
            }
            into.position(into.position() + count);
        }
        return into.position() - start;
    }

    private static int read(FileChannel channel, ByteBuffer into, long position) throws IOException {
        try {
            return channel.read(into, position);
        } catch (IOException failure) {
            throw DiskErrors.isOfTheProcess(failure) ? failure : new ReadFailedException(failure);
        }
    }

    /** Fills the buffer or fails. */
    public static void readFully(FileChannel channel, ByteBuffer into, long position) throws IOException {
        readUpTo(channel, into, position);
        if (into.hasRemaining()) {
            throw new EOFException(
                    "the file ends " + into.remaining() + " bytes early, reading from position " + position);
        }
    }

    /** Fsyncs the file. Any failure, also a full disk, throws {@link ForceFailedException}, because the data then counts as lost. */
    public static void force(FileChannel channel, Path file) {
        try {
            channel.force(true);
        } catch (IOException failure) {
            throw new ForceFailedException(file + ": fsync failed", failure);
        }
    }

    /** The first {@code bytes} bytes of a small file; empty if it is missing, shorter or unreadable. */
    public static Optional<ByteBuffer> tryReadStart(Disk disk, Path file, int bytes) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(bytes);
        if (bytes > 0) {
            try (FileChannel channel = disk.open(file, Disk.Mode.READ)) {
                readFully(channel, content, 0);
            } catch (NoSuchFileException | EOFException | ReadFailedException damaged) {
                return Optional.empty();
            }
        }
        return Optional.of(content.flip());
    }

    /** The whole content of a small file. */
    public static ByteBuffer readFile(Disk disk, Path file) throws IOException {
        try (FileChannel channel = disk.open(file, Disk.Mode.READ)) {
            ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(channel.size()));
            readUpTo(channel, content, 0);
            return content.flip();
        } catch (ReadFailedException failure) {
            throw new ReadFailedException(new IOException(file + ": " + failure.getMessage(), failure));
        }
    }
}
