package io.ottla.streams.runtime.restore;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;

/** The state that an instance holds: its folder, its open tasks and its global stores. Thread-safe. */
public final class LocalState {
    private final StateDirectory directory;
    private final RestoreListeners listeners = new RestoreListeners();

    /** An entry is also the lock on the task's folder. */
    private final Map<TaskId, LocalTask> tasks = new ConcurrentHashMap<>();

    private final Map<String, StateStore> globalStores = new ConcurrentHashMap<>();

    /** Starts without open tasks. */
    public LocalState(StateDirectory directory) {
        this.directory = directory;
    }

    /** The instance's files. */
    public StateDirectory directory() {
        return directory;
    }

    /** The application's listeners for restores and standbys. */
    public RestoreListeners listeners() {
        return listeners;
    }

    /** The tasks of all threads, by id. */
    public List<LocalTask> tasks() {
        return tasks.values().stream()
                .sorted(Comparator.comparing(LocalTask::id))
                .toList();
    }

    /** Whether a thread has the task. */
    public boolean isLocked(TaskId id) {
        return tasks.containsKey(id);
    }

    /** Returns false if another thread has the task. */
    public boolean lock(LocalTask task) {
        return tasks.putIfAbsent(task.id(), task) == null;
    }

    /** Lets another thread open the task. */
    public void unlock(LocalTask task) {
        tasks.remove(task.id(), task);
    }

    /** The global stores by name. Empty until all are loaded. */
    public Map<String, StateStore> globalStores() {
        return Collections.unmodifiableMap(globalStores);
    }

    /** Offers loaded global stores to tasks and queries. */
    public void publishGlobalStores(Map<String, StateStore> stores) {
        globalStores.putAll(stores);
    }

    /** The changelog offsets in the checkpoint of each task that has files here. */
    public Map<TaskId, Map<TopicPartition, Long>> checkpoints() {
        Map<TaskId, Map<TopicPartition, Long>> found = new HashMap<>();
        for (TaskId id : directory.storedTasks()) {
            new Checkpoint(directory.folder(id.toString())).read().ifPresent(saved -> found.put(id, saved));
        }
        return found;
    }

    /** The sum of those offsets, for each task whose files can be used. */
    public Map<TaskId, Long> storedSums() {
        Map<TaskId, Long> sums = new HashMap<>();
        checkpoints().forEach((id, saved) -> {
            if (!directory.libraryRanSince(id.toString())) {
                sums.put(id, saved.values().stream().mapToLong(Long::longValue).sum());
            }
        });
        return sums;
    }

    /** Deletes the files of tasks that no thread has had since this time, and those from Kafka's library if changelogs can restore them. */
    public void deleteUnusedSince(long timeMs, Predicate<TaskId> restorable) {
        for (TaskId id : directory.storedTasks()) {
            whileUnused(id, () -> {
                if (directory.folder(id.toString()).toFile().lastModified() < timeMs) {
                    directory.wipe(id.toString());
                }
            });
        }
        directory.libraryTasksBefore(timeMs).stream()
                .filter(restorable)
                .forEach(id -> whileUnused(id, () -> directory.deleteLibraryCopy(id.toString())));
    }

    private void whileUnused(TaskId id, Runnable work) {
        tasks.compute(id, (key, inUse) -> {
            if (inUse == null) {
                work.run();
            }
            return inUse;
        });
    }
}
