package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;

/** A disk whose calls a {@link DiskWatch} sees. It marks the segments whose fsync fails. */
public record WatchedDisk(Disk disk, DiskWatch watch) implements Disk {

    @Override
    public FileChannel open(Path file, Mode mode) throws IOException {
        return new WatchedChannel(watch.ifAwaited("opening", file, () -> disk.open(file, mode)), file, this);
    }

    @Override
    public FileChannel createPrivateFile(Path file) throws IOException {
        return new WatchedChannel(watch.ifAwaited("creating", file, () -> disk.createPrivateFile(file)), file, this);
    }

    @Override
    public List<DirectoryEntry> list(Path directory) throws IOException {
        return watch.ifAwaited("listing", directory, () -> disk.list(directory));
    }

    @Override
    public List<String> names(Path directory) throws IOException {
        return watch.ifAwaited("listing", directory, () -> disk.names(directory));
    }

    @Override
    public boolean exists(Path path) {
        return disk.exists(path);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        change("renaming", from, () -> disk.rename(from, to));
    }

    @Override
    public void delete(Path path) throws IOException {
        change("deleting", path, () -> disk.delete(path));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        change("creating", directory, () -> disk.createDirectories(directory));
    }

    @Override
    public void createPrivateDirectory(Path directory) throws IOException {
        change("creating", directory, () -> disk.createPrivateDirectory(directory));
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        watch.force(directory, () -> disk.syncDirectory(directory));
    }

    @Override
    public AutoCloseable lock(Path file) throws IOException {
        return disk.lock(file);
    }

    @Override
    public long usableBytes(Path directory) throws IOException {
        return disk.usableBytes(directory);
    }

    @Override
    public long totalBytes(Path directory) throws IOException {
        return disk.totalBytes(directory);
    }

    @Override
    public long reservedBytes(Path directory) throws IOException {
        return disk.reservedBytes(directory);
    }

    private void change(String action, Path path, DiskWatch.Change change) throws IOException {
        watch.ifAwaited(action, path, () -> {
            change.run();
            return path;
        });
    }
}
