package io.ottla.storage.simulated;

import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Path;
import java.util.List;

/** A volume like a Mac's: it keeps the case of names, and ignores it when it looks one up. */
public record CaseFoldingDisk(InMemoryDisk disk) implements Disk {
    private Path stored(Path path) {
        Path parent = path.getParent();
        if (parent == null) {
            return path;
        }
        Path folder = stored(parent);
        String name = String.valueOf(path.getFileName());
        try {
            List<String> names = disk.exists(folder) ? disk.names(folder) : List.of();
            return folder.resolve(
                    names.stream().filter(name::equalsIgnoreCase).findFirst().orElse(name));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public FileChannel open(Path file, Mode mode) throws IOException {
        return disk.open(stored(file), mode);
    }

    @Override
    public List<DirectoryEntry> list(Path directory) throws IOException {
        return disk.list(stored(directory));
    }

    @Override
    public boolean exists(Path path) {
        return disk.exists(stored(path));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Path target = stored(to);
        if (disk.files().stream().anyMatch(file -> target.equals(file.getParent()))) {
            throw new DirectoryNotEmptyException(target.toString());
        }
        disk.rename(stored(from), target);
    }

    @Override
    public void delete(Path path) throws IOException {
        disk.delete(stored(path));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        disk.createDirectories(stored(directory));
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        disk.syncDirectory(stored(directory));
    }

    @Override
    public AutoCloseable lock(Path file) throws IOException {
        return disk.lock(stored(file));
    }

    @Override
    public long usableBytes(Path directory) throws IOException {
        return disk.usableBytes(directory);
    }

    @Override
    public long totalBytes(Path directory) throws IOException {
        return disk.totalBytes(directory);
    }
}
