package io.ottla.tier.store;

import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** A store in a directory that all nodes share. An object is written to a temporary file, forced to disk and then renamed. */
public final class DirectoryStore implements ObjectStore {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final Path root;
    private final StoreAccess access;
    /** The folders of clusters that this process has written to: its own, and those that it has taken over. */
    private final Set<Path> restricted = ConcurrentHashMap.newKeySet();

    /** A store in this directory, which the first object creates. */
    public DirectoryStore(Path root) {
        this.root = root.toAbsolutePath().normalize();
        this.access = new StoreAccess(this.root);
    }

    /** A crash leaves the temporary file. It is listed, and its name begins with its key, so a sweep removes it. */
    @Override
    public void put(String key, Content content) throws IOException {
        Path file = file(key);
        Path temporary = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".tmp");
        Path folder = Objects.requireNonNull(file.getParent());
        Path top = root.resolve(root.relativize(file).getName(0));
        if (!folder.equals(top) && restricted.contains(top) && !Files.isDirectory(top)) {
            // Creating it again would write to the disk below a lost mount. Only the mark of a new store may.
            throw new StoreException(StoreException.Kind.UNAVAILABLE, top + " is gone; is its volume mounted?");
        }
        ofStore("create", folder, () -> {
            createFolders(folder);
            if (!top.equals(file) && restricted.add(top)) {
                access.restrict(top);
            }
        });
        try {
            write(content, temporary);
            ofStore("write", file, () -> {
                Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
                Disk.real().syncDirectory(folder);
            });
        } catch (IOException | RuntimeException failure) {
            try {
                Files.deleteIfExists(temporary);
            } catch (IOException another) {
                failure.addSuppressed(another);
            }
            throw failure;
        }
    }

    private void createFolders(Path folder) throws IOException {
        Path parent = folder.getParent();
        if (parent != null && !Files.isDirectory(folder)) {
            createFolders(parent);
            Files.createDirectories(folder, access.ofFolderIn(parent));
            Disk.real().syncDirectory(parent);
        }
    }

    private void write(Content content, Path file) throws IOException {
        try (InputStream source = content.open();
                FileChannel channel = create(file)) {
            byte[] buffer = new byte[BUFFER_BYTES];
            long written = 0;
            for (int read = source.read(buffer); read >= 0; read = source.read(buffer)) {
                ByteBuffer bytes = ByteBuffer.wrap(buffer, 0, read);
                while (bytes.hasRemaining()) {
                    ofStore("write", file, () -> channel.write(bytes));
                }
                written += read;
            }
            if (written != content.length()) {
                throw new IOException("the content has " + written + " bytes, not " + content.length());
            }
            ofStore("write", file, () -> channel.force(true));
        }
    }

    @Override
    public void get(String key, OutputStream target) throws IOException {
        copy(key, 0, Long.MAX_VALUE, target);
    }

    @Override
    public void get(String key, long position, long length, OutputStream target) throws IOException {
        long copied = copy(key, position, length, target);
        if (copied < length) {
            throw new StoreException(
                    StoreException.Kind.DAMAGED, file(key) + " ends before byte " + (position + length));
        }
    }

    private long copy(String key, long position, long length, OutputStream target) throws IOException {
        Path file = file(key);
        try (FileChannel channel = open(file)) {
            ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
            long copied = 0;
            while (copied < length) {
                long at = position + copied;
                buffer.clear().limit((int) Math.min(BUFFER_BYTES, length - copied));
                ofStore("read", file, () -> channel.read(buffer, at));
                if (buffer.position() == 0) {
                    break;
                }
                target.write(buffer.array(), 0, buffer.position());
                copied += buffer.position();
            }
            return copied;
        }
    }

    @Override
    public void list(String folder, Consumer<StoredObject> visitor) throws IOException {
        for (DirectoryEntry entry : entries(folder)) {
            String key = folder.isEmpty() ? entry.name() : folder + "/" + entry.name();
            if (entry.directory()) {
                list(key, visitor);
            } else {
                visitor.accept(new StoredObject(key, entry.bytes()));
            }
        }
    }

    @Override
    public List<String> folders(String folder) throws IOException {
        return entries(folder).stream()
                .filter(DirectoryEntry::directory)
                .map(DirectoryEntry::name)
                .toList();
    }

    private List<DirectoryEntry> entries(String folder) throws StoreException {
        Path directory = folder.isEmpty() ? root : file(folder);
        try {
            return Disk.real().list(directory);
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (IOException failure) {
            throw failed("list", directory, failure);
        }
    }

    /** Folders go with their last object, as in a bucket. A put that loses its folder that way fails, and is tried again. */
    @Override
    public void delete(String key) throws IOException {
        Path file = file(key);
        ofStore("delete", file, () -> Files.deleteIfExists(file));
        Path folder = file.getParent();
        while (folder != null
                && !folder.equals(root)
                && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                && folder.toFile().delete()) {
            restricted.remove(folder);
            folder = folder.getParent();
        }
    }

    @Override
    public void close() {
        // Nothing stays open between calls.
    }

    /** Keys also come from manifests, which other programs can write. */
    private Path file(String key) throws StoreException {
        String problem = "the key '" + key + "' names no object in " + root;
        try {
            Path file = root.resolve(key).normalize();
            if (!file.startsWith(root) || file.equals(root)) {
                throw new StoreException(StoreException.Kind.DAMAGED, problem);
            }
            return file;
        } catch (InvalidPathException malformed) {
            throw new StoreException(StoreException.Kind.DAMAGED, problem, malformed);
        }
    }

    private static FileChannel open(Path file) throws StoreException {
        try {
            return FileChannel.open(file, StandardOpenOption.READ);
        } catch (IOException failure) {
            throw failed("read", file, failure);
        }
    }

    private FileChannel create(Path file) throws StoreException {
        try {
            return FileChannel.open(
                    file,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    access.ofFileIn(Objects.requireNonNull(file.getParent())));
        } catch (IOException failure) {
            throw failed("write", file, failure);
        }
    }

    private interface FileWork {
        void run() throws IOException;
    }

    private static void ofStore(String verb, Path path, FileWork work) throws StoreException {
        try {
            work.run();
        } catch (IOException failure) {
            throw failed(verb, path, failure);
        }
    }

    private static StoreException failed(String verb, Path path, IOException failure) {
        String what = "cannot " + verb + " " + path + ": ";
        if (failure instanceof NoSuchFileException && verb.equals("read")) {
            return new StoreException(StoreException.Kind.MISSING, path + " does not exist", failure);
        }
        if (failure instanceof AccessDeniedException) {
            return new StoreException(StoreException.Kind.REFUSED, what + "permission denied", failure);
        }
        String why = failure instanceof FileSystemException ofFile ? ofFile.getReason() : failure.getMessage();
        if (failure instanceof FileAlreadyExistsException || failure instanceof NotDirectoryException) {
            why = failure.getMessage() + " is not a directory";
        }
        return new StoreException(
                StoreException.Kind.UNAVAILABLE,
                what + Objects.requireNonNullElse(why, failure.getClass().getSimpleName()),
                failure);
    }
}
