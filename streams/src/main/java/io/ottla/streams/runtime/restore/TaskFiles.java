package io.ottla.streams.runtime.restore;

import io.ottla.streams.runtime.Failures;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Settings;
import io.ottla.streams.store.DamagedStoreException;
import io.ottla.streams.task.Task;
import io.ottla.streams.topology.Subtopology;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.StateStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The folder of one task. Decides which of its files can be trusted, and deletes the others. */
final class TaskFiles {
    private static final Logger LOG = LoggerFactory.getLogger(TaskFiles.class);

    /** An empty file that goes with a deleted folder. It stands for the files of custom stores, whose names are not known. */
    private static final String OPENED = ".opened";

    private final Instance app;
    private final Settings settings;
    private final StateDirectory directory;
    private final String folder;
    private final Subtopology part;
    private final Checkpoint checkpoint;

    /** By topic. */
    private final Map<String, Checkpoint.Target> targets = new ConcurrentHashMap<>();

    /** The files as the stores found them. Open stores go on without deleted files, so a checkpoint must still require these. */
    private final Set<String> opened = new HashSet<>();

    /** The ids are of those topics whose id is known. */
    TaskFiles(Instance app, StateDirectory directory, String folder, Subtopology part, Map<String, Uuid> topicIds) {
        this.app = app;
        settings = app.settings();
        this.directory = directory;
        this.folder = folder;
        this.part = part;
        checkpoint = new Checkpoint(directory.folder(folder));
        part.changelogs()
                .forEach((store, topic) ->
                        targets.put(topic, new Checkpoint.Target(store, topicIds.getOrDefault(topic, Uuid.ZERO_UUID))));
    }

    Checkpoint checkpoint() {
        return checkpoint;
    }

    /** The task goes on in a topic that may have been created again. Any thread may call. */
    void forgetId(String topic) {
        targets.computeIfPresent(topic, (_, target) -> new Checkpoint.Target(target.store(), Uuid.ZERO_UUID));
    }

    /** Creates the folder, unless the instance has no persistent store. */
    File create() {
        File path = directory.folder(folder).toFile();
        if (directory.persistent() && !path.mkdirs() && !path.isDirectory()) {
            throw new ProcessorStateException("Cannot create " + path + "; check state.dir");
        }
        return path;
    }

    /** Opens the stores on the files that can be trusted. Damaged ones are closed and deleted, if changelogs can restore them. */
    void open(Runnable openStores, Runnable closeStores) {
        deleteUntrusted();
        try {
            openStores.run();
        } catch (StreamsException e) {
            if (!Failures.causedBy(e, DamagedStoreException.class) || !restorable()) {
                throw e;
            }
            LOG.warn("Task {} cannot open its state and restores it from the changelogs: {}", folder, e.getMessage());
            closeStores.run();
            wipe();
            openStores.run();
        }
    }

    /** The next offset of each changelog that the files lack, given the store that each one fills. Call it right after {@link #open}. */
    Map<TopicPartition, Long> savedPositions(Task core, Map<TopicPartition, String> changelogs) {
        noteOpenedFiles(core);
        Checkpoint.Content saved = checkpoint.content().orElse(Checkpoint.Content.EMPTY);
        if (!saved.offsets().isEmpty() && checkpoint.anyHasHeaders(part.stores().keySet())) {
            // The values may have gained their headers just now.
            checkpoint.write(saved, part.stores().keySet());
        }
        Map<TopicPartition, Long> positions = new HashMap<>();
        changelogs.forEach((changelog, store) -> {
            String database = Checkpoint.database(store);
            boolean sameFiles = opened.contains(database) == saved.files().contains(database);
            long offset = sameFiles ? saved.offsets().getOrDefault(changelog, 0L) : 0;
            positions.put(changelog, savedPosition(core, store, changelog, offset));
        });
        return positions;
    }

    private void noteOpenedFiles(Task core) {
        opened.clear();
        opened.addAll(checkpoint.databases(part.stores().keySet()));
        boolean hasCustomFiles = core.stores().entrySet().stream()
                .anyMatch(store ->
                        store.getValue().persistent() && !opened.contains(Checkpoint.database(store.getKey())));
        if (hasCustomFiles) {
            Path mark = directory.folder(folder).resolve(OPENED);
            try {
                Files.createDirectories(directory.folder(folder));
                Files.writeString(mark, "");
            } catch (IOException e) {
                throw new ProcessorStateException("Cannot write " + mark + ": " + e, e);
            }
            opened.add(OPENED);
        }
    }

    /** A custom store may keep the offset of its last change itself. */
    @SuppressWarnings("deprecation") // Kafka deprecates the question because all stores are to manage their offsets.
    private static long savedPosition(Task core, String name, TopicPartition changelog, long saved) {
        StateStore store = Objects.requireNonNull(core.stores().get(name));
        if (!store.persistent()) {
            return 0;
        }
        if (!store.managesOffsets()) {
            return Math.max(saved, core.transactions().lastNotedOffset(name) + 1);
        }
        Long last = store.committedOffset(changelog);
        return last == null ? 0 : Math.max(0, last + 1);
    }

    /** Writes the checkpoint of flushed stores, if any of them has files. */
    void save(Task core, Map<TopicPartition, String> changelogs, Map<TopicPartition, Long> positions) {
        Map<TopicPartition, Long> durable = new HashMap<>(positions);
        durable.keySet()
                .removeIf(changelog -> !Objects.requireNonNull(core.stores().get(changelogs.get(changelog)))
                        .persistent());
        if (core.stores().values().stream().anyMatch(StateStore::persistent)) {
            checkpoint.write(
                    new Checkpoint.Content(durable, targets, opened),
                    part.stores().keySet());
        }
    }

    /** The offsets before these positions, as stores keep them. */
    static Map<TopicPartition, Long> lastOffsets(Map<TopicPartition, Long> positions) {
        Map<TopicPartition, Long> last = new HashMap<>();
        positions.forEach((changelog, next) -> last.put(changelog, next - 1));
        last.values().removeIf(offset -> offset < 0);
        return last;
    }

    private void deleteUntrusted() {
        refuseUnreadableState();
        if (checkpoint.read().isEmpty() && (settings.exactlyOnce() || part.global() || checkpoint.exists())) {
            wipe();
        } else if (directory.libraryRanSince(folder) || hasOtherTargets() || mayLackDeletions()) {
            if (!part.global() && hasOtherTopicIds()) {
                // The changelog was reset or was lost. Nobody here knows which.
                keepAside(app.time().milliseconds());
            }
            // While Kafka's library ran, the changelogs may have been reset or have lost deletions to compaction.
            wipeLoggedStores();
        }
    }

    private boolean hasOtherTargets() {
        Checkpoint.Content saved = checkpoint.content().orElse(Checkpoint.Content.EMPTY);
        Optional<String> topic = saved.offsets().keySet().stream()
                .map(TopicPartition::topic)
                .filter(name -> hasOtherTarget(name, saved.targets().get(name)))
                .findAny();
        topic.ifPresent(name -> LOG.warn(
                "Task {} is restored anew: its position in {} may be that of another store, or of an earlier topic of that name",
                folder,
                name));
        return topic.isPresent();
    }

    private boolean hasOtherTopicIds() {
        return checkpoint.content().orElse(Checkpoint.Content.EMPTY).targets().entrySet().stream()
                .anyMatch(saved -> !saved.getValue().sameTopic(targets.getOrDefault(saved.getKey(), saved.getValue())));
    }

    private boolean hasOtherTarget(String topic, Checkpoint.@Nullable Target before) {
        Checkpoint.Target now = targets.get(topic);
        if (now == null) {
            // A task may lose a store and keep the others. A global store that came back would get its records twice.
            return part.global() || (before != null && part.changelogs().containsKey(before.store()));
        }
        // Only the name of an internal changelog tells its store.
        return before == null ? part.reads(topic) : !before.matches(now);
    }

    private boolean mayLackDeletions() {
        Optional<String> topic = new MissedDeletions(app.brokers(), settings.exactlyOnce())
                .topicBehind(checkpoint.read().orElse(Map.of()), app.time().milliseconds() - checkpoint.writtenMs());
        topic.ifPresent(name -> LOG.warn(
                "Task {} is restored anew: its files are older than delete.retention.ms of {}, and may lack deletions",
                folder,
                name));
        return topic.isPresent();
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
