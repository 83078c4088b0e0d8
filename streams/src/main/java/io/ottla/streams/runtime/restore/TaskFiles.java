package io.ottla.streams.runtime.restore;

import io.ottla.streams.runtime.Settings;
import io.ottla.streams.topology.Subtopology;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.StateStore;

/** The folder of one task. Decides which of its files can be trusted, and deletes the others. */
final class TaskFiles {
    private final Settings settings;
    private final StateDirectory directory;
    private final String folder;
    private final Subtopology part;
    private final Checkpoint checkpoint;

    TaskFiles(Settings settings, StateDirectory directory, String folder, Subtopology part) {
        this.settings = settings;
        this.directory = directory;
        this.folder = folder;
        this.part = part;
        checkpoint = new Checkpoint(directory.folder(folder));
    }

    Checkpoint checkpoint() {
        return checkpoint;
    }

    /** Creates the folder, unless the instance has no persistent store. */
    File create() {
        File path = directory.folder(folder).toFile();
        if (directory.persistent() && !path.mkdirs() && !path.isDirectory()) {
            throw new ProcessorStateException("Cannot create " + path + "; check state.dir");
        }
        return path;
    }

    /** Call before the stores open. */
    void deleteUntrusted() {
        refuseUnreadableState();
        if (checkpoint.read().isEmpty() && (settings.exactlyOnce() || part.global() || checkpoint.exists())) {
            wipe();
        } else if (directory.libraryRanSince(folder)) {
            // While Kafka's library ran, the changelogs may have been reset or have lost deletions to compaction.
            wipeLoggedStores();
        }
    }

    private void refuseUnreadableState() {
        List<String> lost = unloggedStores().stream()
                .filter(store -> directory.onlyLibraryHolds(folder, store))
                .toList();
        if (!lost.isEmpty() && !settings.mayAbandonState()) {
            throw new TopologyException("the stores " + lost + " of task " + folder
                    + " have no changelog and only Kafka's library can read their files; set "
                    + Settings.ALLOW_ABANDONMENT + "=true to start them empty");
        }
    }

    private void wipeLoggedStores() {
        boolean committed = checkpoint.exists();
        directory.wipeExcept(folder, unloggedStores());
        if (committed && !restorable()) {
            // Under exactly once, the next open would delete the kept stores if they had no checkpoint.
            checkpoint.write(Map.of(), Set.copyOf(unloggedStores()));
        }
    }

    /** Stores without a changelog stay, except under exactly once, where they may hold uncommitted data. */
    void wipe() {
        if (settings.exactlyOnce() || restorable()) {
            directory.wipe(folder);
        } else {
            directory.wipeExcept(folder, unloggedStores());
        }
    }

    /** Moves the folder out of the way. With a store that has no changelog, it must stay. */
    void keepAside(long nowMs) {
        if (settings.exactlyOnce() || restorable()) {
            directory.keepAside(folder, nowMs);
        }
    }

    /** Deletes the task's files from Kafka's library, unless they are the only copy of one of these stores. */
    void deleteLibraryCopy(Map<String, StateStore> open) {
        boolean needed = unloggedStores().stream().anyMatch(name -> {
            StateStore store = open.get(name);
            return store == null || store.persistent() || directory.onlyLibraryHolds(folder, name);
        });
        if (!needed) {
            directory.deleteLibraryCopy(folder);
        }
    }

    /** Whether every store has a changelog. */
    boolean restorable() {
        return part.restorable();
    }

    private List<String> unloggedStores() {
        return part.stores().keySet().stream()
                .filter(store -> !part.changelogs().containsKey(store))
                .toList();
    }
}
