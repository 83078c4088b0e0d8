package io.ottla.streamsnode.wire;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.apache.kafka.common.utils.Utils;

/** A file that is locked while its process lives. Unlike a process id, a lock is not reused and is visible across containers. */
public final class LockedFile implements AutoCloseable {
    private final Path file;
    private final FileChannel channel;

    /** The file appears complete and locked, with mode 0600. */
    public LockedFile(Path folder, String name, byte[] content) throws IOException {
        file = folder.resolve(name);
        Path draft = Files.write(Files.createTempFile(Files.createDirectories(folder), null, null), content);
        channel = FileChannel.open(draft, StandardOpenOption.WRITE);
        try {
            channel.lock();
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            channel.close();
            Files.deleteIfExists(draft);
            throw e;
        }
    }

    /** Synchronized, because two checks in one JVM would take each other for the owner. */
    public static synchronized boolean isAbandoned(Path file) throws IOException {
        try (FileChannel probe = FileChannel.open(file, StandardOpenOption.READ)) {
            return probe.tryLock(0, Long.MAX_VALUE, true) != null;
        } catch (OverlappingFileLockException ownedByThisJvm) {
            return false;
        }
    }

    /** Deletes the file. */
    @Override
    public void close() {
        if (channel.isOpen()) {
            Utils.closeQuietly(() -> Files.deleteIfExists(file), file.toString());
            Utils.closeQuietly(channel, file.toString());
        }
    }
}
