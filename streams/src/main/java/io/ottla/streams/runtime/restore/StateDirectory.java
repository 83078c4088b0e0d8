package io.ottla.streams.runtime.restore;

import io.ottla.streams.store.TypedStoreBuilder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.errors.LockException;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.state.StoreBuilder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of an instance, in a folder of their own beside those of Kafka's library. Without persistent stores nothing is written. */
public final class StateDirectory implements AutoCloseable {
    static final String GLOBAL = "global";
    private static final Logger LOG = LoggerFactory.getLogger(StateDirectory.class);
    private static final String LIBRARY_RAN = "library-ran";
    private static final Pattern TASK = Pattern.compile("[0-9]+_[0-9]+");
    private final Path application;
    private final Path root;
    private final boolean persistent;
    private String processId = UUID.randomUUID().toString();
    private @Nullable FileChannel lock;

    /** Locks the folder of an application, if the instance has persistent stores. */
    public StateDirectory(Path application, boolean persistent) {
        this.application = application;
        this.persistent = persistent;
        root = application.resolve("ottla");
        if (!persistent) {
            return;
        }
        try {
            createRoot();
            lock = FileChannel.open(application.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (lock.tryLock() == null) {
                throw new OverlappingFileLockException();
            }
            noteLibrarysRun();
            Path file = root.resolve("process-id");
            if (Files.exists(file) && Files.size(file) == processId.length()) {
                processId = Files.readString(file);
            } else {
                Files.writeString(file, processId);
            }
        } catch (OverlappingFileLockException e) {
            close();
            throw new LockException(application + " is in use; give each instance its own state.dir", e);
        } catch (IOException e) {
            close();
            throw new ProcessorStateException("Cannot write to " + root + "; check state.dir: " + e, e);
        }
    }

    /** Other users get no access, because the default state.dir is in the shared temporary folder. */
    private void createRoot() throws IOException {
        if (!Files.isDirectory(application)) {
            Files.createDirectories(application);
        }
        if (root.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectories(
                    root, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxrwx---")));
        } else {
            Files.createDirectories(root);
        }
    }

    /** Stays the same over restarts, so a new producer aborts the open transaction of its predecessor at once. */
    public String processId() {
        return processId;
    }

    /** Whether the instance has a store with files. */
    public boolean persistent() {
        return persistent;
    }

    Path folder(String task) {
        return root.resolve(task);
    }

    List<TaskId> storedTasks() {
        return tasksIn(root).map(TaskId::parse).toList();
    }

    /** Throws ProcessorStateException if a task has files of this store with richer values than its builder asks for. */
    public void refuseDowngrade(StoreBuilder<?> store) {
        tasksIn(root).forEach(task -> TypedStoreBuilder.refuseDowngrade(store, folder(task)));
    }

    private static Stream<String> tasksIn(Path folder) {
        return namesIn(folder).filter(TASK.asMatchPredicate());
    }

    private static Stream<String> namesIn(Path folder) {
        return Stream.ofNullable(folder.toFile().list()).flatMap(Arrays::stream);
    }

    boolean onlyLibraryHolds(String task, String store) {
        return holds(application.resolve(task), store) && !holds(folder(task), store);
    }

    private static boolean holds(Path task, String store) {
        return Files.isDirectory(task.resolve(store))
                || Files.isDirectory(task.resolve("rocksdb").resolve(store));
    }

    /** Whether Kafka's library has run here since this engine used the task. It may have run the task elsewhere. */
    boolean libraryRanSince(String task) {
        return Math.max(
                        root.resolve(LIBRARY_RAN).toFile().lastModified(),
                        application.resolve(task).toFile().lastModified())
                > folder(task).toFile().lastModified();
    }

    /** Keeps the time, because the library's files are deleted long before every task has been opened. */
    private void noteLibrarysRun() throws IOException {
        long ranMs = Stream.concat(tasksIn(application), Stream.of(GLOBAL, "kafka-streams-process-metadata"))
                .mapToLong(name -> application.resolve(name).toFile().lastModified())
                .max()
                .orElse(0);
        Path note = root.resolve(LIBRARY_RAN);
        if (ranMs > note.toFile().lastModified()) {
            Files.setLastModifiedTime(Files.writeString(note, ""), FileTime.fromMillis(ranMs));
        }
    }

    /** Whether this engine has files of a task here, and Kafka's library has none that are newer. */
    public boolean ranLast() {
        return lastUse(root) > lastUse(application);
    }

    private static long lastUse(Path folder) {
        return tasksIn(folder)
                .mapToLong(task -> folder.resolve(task).toFile().lastModified())
                .max()
                .orElse(0);
    }

    void deleteLibraryCopy(String task) {
        delete(application.resolve(task));
    }

    /** The checkpoint goes first, so a crash cannot leave it beside half of the files. */
    void wipe(String task) {
        new Checkpoint(folder(task)).delete();
        delete(folder(task));
    }

    /** Gives a task's folder a name that nothing reads or deletes. */
    void keepAside(String task, long nowMs) {
        Path kept = root.resolve(task + ".kept-" + nowMs);
        try {
            Files.move(folder(task), kept);
            LOG.warn(
                    "The files of task {} are kept in {}. They may have the only copy of some state; delete them if not",
                    task,
                    kept);
        } catch (NoSuchFileException none) {
            LOG.debug("Task {} has no files", task);
        } catch (IOException e) {
            throw new ProcessorStateException("Cannot move " + folder(task) + " to " + kept + ": " + e, e);
        }
    }

    /** Like {@link #wipe}, but keeps the folders of these stores. A database without its CURRENT file is unusable and goes. */
    void wipeExcept(String task, List<String> stores) {
        Path folder = folder(task);
        Path databases = folder.resolve("rocksdb");
        new Checkpoint(folder).delete();
        namesIn(folder)
                .filter(name -> !name.equals("rocksdb") && !stores.contains(name))
                .forEach(name -> delete(folder.resolve(name)));
        namesIn(databases)
                .filter(name -> !stores.contains(name) || Files.notExists(databases.resolve(name + "/CURRENT")))
                .forEach(name -> delete(databases.resolve(name)));
    }

    /** The tasks that have a folder from Kafka's library which has not changed since this time. */
    List<TaskId> libraryTasksBefore(long timeMs) {
        return tasksIn(application)
                .filter(task -> application.resolve(task).toFile().lastModified() < timeMs)
                .map(TaskId::parse)
                .toList();
    }

    /** Deletes the files of the tasks that have not changed since this time. Call it before a task opens. */
    public void deleteOlderThan(long timeMs) {
        Stream.concat(Stream.of(GLOBAL), tasksIn(root))
                .filter(task ->
                        Files.exists(folder(task)) && folder(task).toFile().lastModified() < timeMs)
                .forEach(task -> {
                    LOG.info("Deleting {}, which is older than state.cleanup.dir.max.age.ms", folder(task));
                    wipe(task);
                });
    }

    /** Deletes the files of all tasks, also those of Kafka's library. */
    public void deleteAll() {
        Stream.concat(Stream.of(GLOBAL), Stream.concat(tasksIn(root), tasksIn(application)))
                .forEach(task -> {
                    wipe(task);
                    deleteLibraryCopy(task);
                });
    }

    private static void delete(Path path) {
        try {
            Utils.delete(path.toFile());
        } catch (IOException e) {
            throw new ProcessorStateException("Cannot delete " + path + ": " + e, e);
        }
    }

    @Override
    public void close() {
        Utils.closeQuietly(lock, "state directory lock");
    }
}
