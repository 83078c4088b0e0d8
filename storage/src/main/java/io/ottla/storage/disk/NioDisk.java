package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The real file system, through {@code java.nio}. */
final class NioDisk implements Disk {
    static final NioDisk INSTANCE = new NioDisk();

    /**
     * The files that this process has locked. None may be opened a second time: on Linux, closing any descriptor of a file releases all of
     * the process's locks on it.
     */
    private static final Set<Object> LOCKED = ConcurrentHashMap.newKeySet();

    private NioDisk() {}

    @Override
    public FileChannel open(Path file, Mode mode) throws IOException {
        return switch (mode) {
            case READ -> FileChannel.open(file, StandardOpenOption.READ);
            case READ_WRITE -> FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
            case CREATE ->
                FileChannel.open(
                        file,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING);
        };
    }

    @Override
    public List<DirectoryEntry> list(Path directory) throws IOException {
        List<DirectoryEntry> entries = new ArrayList<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(directory)) {
            for (Path child : children) {
                addIfStillThere(child, entries);
            }
        }
        return entries;
    }

    @Override
    public List<String> names(Path directory) throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(directory)) {
            children.forEach(child -> names.add(child.getFileName().toString()));
        }
        return names;
    }

    private static void addIfStillThere(Path child, List<DirectoryEntry> entries) throws IOException {
        try {
            BasicFileAttributes attributes = Files.readAttributes(child, BasicFileAttributes.class);
            entries.add(new DirectoryEntry(
                    child.getFileName().toString(),
                    attributes.size(),
                    attributes.lastModifiedTime().toMillis(),
                    attributes.isDirectory()));
        } catch (NoSuchFileException deletedMeanwhile) {
            // Another thread deleted the child after the listing, so it is skipped.
            return;
        }
    }

    @Override
    public boolean exists(Path path) {
        return Files.exists(path);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(Path path) throws IOException {
        Files.deleteIfExists(path);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        Files.createDirectories(directory);
    }

    @Override
    public void createPrivateDirectory(Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(directory)) {
            if (!Files.isDirectory(parent)) {
                Files.createDirectories(parent);
            }
            Files.createDirectories(directory, permissions(directory, "rwx------"));
        }
    }

    @Override
    public FileChannel createPrivateFile(Path file) throws IOException {
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW),
                permissions(file, "rw-------"));
    }

    private static FileAttribute<?>[] permissions(Path path, String text) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text))}
                : new FileAttribute<?>[0];
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public AutoCloseable lock(Path file) throws IOException {
        Object identity = identity(file);
        if (!LOCKED.add(identity)) {
            throw new LogDirLockedException(file, null);
        }
        FileChannel channel = null;
        try {
            channel = FileChannel.open(file, StandardOpenOption.WRITE);
            if (channel.tryLock() != null) {
                FileChannel held = channel;
                return () -> {
                    held.close();
                    LOCKED.remove(identity);
                };
            }
        } catch (IOException | OverlappingFileLockException failure) {
            release(identity, channel);
            throw failure;
        }
        release(identity, channel);
        throw new LogDirLockedException(file, null);
    }

    private static void release(Object identity, @Nullable FileChannel channel) throws IOException {
        LOCKED.remove(identity);
        if (channel != null) {
            channel.close();
        }
    }

    /** An identity that is equal for all paths to the file. Creates a missing file, but does not open an existing one. */
    private static Object identity(Path file) throws IOException {
        try {
            Files.createFile(file);
        } catch (FileAlreadyExistsException usual) {
            // The lock file exists from an earlier run.
            return identityOfExisting(file);
        }
        return identityOfExisting(file);
    }

    private static Object identityOfExisting(Path file) throws IOException {
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return key == null ? file.toRealPath() : key;
    }

    @Override
    public long usableBytes(Path directory) throws IOException {
        return Files.getFileStore(directory).getUsableSpace();
    }

    @Override
    public long reservedBytes(Path directory) throws IOException {
        FileStore store = Files.getFileStore(directory);
        return Math.max(0, store.getUnallocatedSpace() - store.getUsableSpace());
    }

    @Override
    public long totalBytes(Path directory) throws IOException {
        return Files.getFileStore(directory).getTotalSpace();
    }
}
