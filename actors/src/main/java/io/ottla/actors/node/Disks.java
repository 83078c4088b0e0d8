package io.ottla.actors.node;

import io.ottla.actors.LogDirs;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.LoadReport;
import io.ottla.actors.controller.state.balance.BalanceSettings;
import io.ottla.actors.health.WarningSource;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.Recoveries;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.ReplicaLocation;
import io.ottla.storage.directory.FoundFuture;
import io.ottla.storage.directory.FoundLog;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.directory.SecondLogs;
import io.ottla.storage.segment.Deletion;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's log directories: which replica lives where, and the threads that work on each.
 *
 * <p>Only the node's actor assigns replicas to directories. Any thread may ask for descriptions.
 */
public final class Disks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Disks.class);

    /** The dispatcher of the partition actors of the n-th directory. */
    public static final String DISPATCHER_PREFIX = "ottla.log-dir-dispatcher-";

    private static final int MAX_PREFERENCES = 10_000;

    private final List<DiskOfNode> disks;
    private final List<Path> absent;
    private final HeldLogs held;
    private final boolean hadLogs;
    private final Set<Integer> newDirectories = new HashSet<>();
    private final CompletableFuture<Long> registered = new CompletableFuture<>();
    private final ThreadPoolExecutor moves;
    private final Map<TopicIdPartition, DiskOfNode> places = new HashMap<>();
    private final Map<TopicPartition, DiskOfNode> preferences = new LinkedHashMap<>();

    /** Where a replica lives, and on whose threads. */
    record Place(ReplicaLocation home, String dispatcher) {}

    /** Manages these directories, which are in the order of {@code log.dirs}. */
    public Disks(List<LogDirectory> directories, int recoveryThreads) {
        this(directories, List.of(), recoveryThreads, directories.size(), HeldLogs.unknown());
    }

    /**
     * Manages these directories, and starts their threads.
     *
     * @param directories the directories that could be opened, in the order of {@code log.dirs}
     * @param absent the directories that could not be opened
     * @param recoveryThreads threads of each for recovery, deletion and reads
     * @param moveThreads threads that move replicas between them
     * @param held the logs that the node has had; closed with the directories
     */
    public Disks(
            List<LogDirectory> directories, List<Path> absent, int recoveryThreads, int moveThreads, HeldLogs held) {
        this.held = held;
        List<DiskOfNode> made = new ArrayList<>();
        for (int i = 0; i < directories.size(); i++) {
            made.add(new DiskOfNode(i, directories.get(i), recoveryThreads));
        }
        disks = List.copyOf(made);
        this.absent = List.copyOf(absent);
        if (!absent.isEmpty()) {
            directories.forEach(LogDirectory::othersAreMissing);
        }
        moves = DiskOfNode.pool(
                "ottla-move",
                moveThreads,
                (_, failure) -> LOG.error("moving a replica between log directories failed", failure));
        List<Deletion> second = SecondLogs.remove(directories);
        second.forEach(disks.get(0).threads().disk()::execute);
        for (DiskOfNode disk : disks) {
            for (FoundLog found : disk.directory().found()) {
                give(new TopicIdPartition(found.topicId(), found.partition()), disk);
            }
        }
        hadLogs = !places.isEmpty() || !absent.isEmpty();
        directories.forEach(directory -> held.neverFlushed(directory.neverFlushed()));
    }

    /** The logs that the node has had. */
    HeldLogs held() {
        return held;
    }

    /** Whether the node has had a log of this replica. Without a list of its logs, any node that is not empty may have. */
    boolean hasHad(TopicIdPartition id) {
        return held.all().map(logs -> logs.containsKey(id)).orElse(hadLogs);
    }

    /** Marks the directories that were formatted at this start. Logs in them were put there by hand, and are not old logs that return. */
    public void areNew(List<Path> paths) {
        paths.forEach(path -> find(path).ifPresent(disk -> newDirectories.add(disk.number())));
    }

    /** Whether the directory with this number is formatted at this start. */
    boolean isNew(int number) {
        return newDirectories.contains(number);
    }

    /** Records that logs are missing. They may come back later, so logs that are created from now on are marked as newer. */
    void logsAreLost() {
        disks.forEach(disk -> disk.directory().othersAreMissing());
    }

    /** Starts this broker epoch's list of held logs: the logs that were found, and these missing ones, for which the node stays responsible. */
    void hold(long brokerEpoch, Set<TopicIdPartition> missing) {
        held.begin(brokerEpoch, places.keySet(), missing);
        registered.complete(brokerEpoch);
    }

    /** Completes with this process's broker epoch, before its first log is opened. */
    public CompletionStage<Long> registered() {
        return registered;
    }

    /** Whether this replica's log lacked flushed records when it was opened. Returns true at most once for each opening. */
    boolean takeShortened(TopicIdPartition id) {
        DiskOfNode disk = places.get(id);
        return disk != null && disk.directory().takeShortened(id.topicPartition());
    }

    /** The replica has left the node. */
    void removed(TopicIdPartition id) {
        forget(id);
        held.remove(id);
    }

    /** Sets the listener for disk failures in background work. */
    void onFailure(BiConsumer<LogDirectory, Throwable> listener) {
        disks.forEach(disk -> disk.onFailure(failure -> listener.accept(disk.directory(), failure)));
    }

    /** Whether a log of this replica was found at the start, or a directory has been assigned to it since. */
    boolean knows(TopicIdPartition id) {
        return places.containsKey(id);
    }

    /** How many directories there are, failed ones included; they are numbered from 0 on. */
    int count() {
        return disks.size();
    }

    /** The replicas whose logs are in directories that have not failed, each with the number of its directory. */
    Map<TopicIdPartition, Integer> readable() {
        Map<TopicIdPartition, Integer> result = new HashMap<>();
        places.forEach((id, disk) -> {
            if (!disk.hasFailed()) {
                result.put(id, disk.number());
            }
        });
        return result;
    }

    /** Whether a directory was absent at the start, so that its logs are unknown. */
    boolean anyAbsent() {
        return !absent.isEmpty();
    }

    /**
     * Returns the directory of this replica's log, and assigns one to a new replica. A {@link #prefer preferred} directory wins unless it
     * is failed or cordoned. Otherwise the one with the fewest logs does, avoiding failed, cordoned, stalled and nearly full ones.
     */
    Place place(TopicIdPartition id, BrokerSettings settings) {
        DiskOfNode disk = places.get(id);
        if (disk == null) {
            disk = preferences.remove(id.topicPartition());
            if (disk == null || disk.hasFailed() || disk.isCordoned(settings)) {
                disk = Collections.min(
                        disks,
                        Comparator.comparing(DiskOfNode::hasFailed)
                                .thenComparing(one -> one.isCordoned(settings))
                                .thenComparing(one -> one.work().isStalled())
                                .thenComparing(one -> one.wasAbove(settings.getInt(BalanceSettings.HIGH_PERCENT)))
                                .thenComparingInt(DiskOfNode::logs));
            }
            give(id, disk);
        }
        return new Place(disk.home(), DISPATCHER_PREFIX + disk.number());
    }

    /** A placeholder location for a replica without a log. */
    Place anyPlace() {
        return new Place(disks.get(0).home(), DISPATCHER_PREFIX + disks.get(0).number());
    }

    /** The directory of this path, if it is one of the node's; a failed one, too. */
    Optional<DiskOfNode> find(Path path) {
        return disks.stream()
                .filter(disk -> disk.directory()
                        .path()
                        .toAbsolutePath()
                        .normalize()
                        .equals(path.toAbsolutePath().normalize()))
                .findFirst();
    }

    /** Whether this path is that of a directory that was not there at the start. */
    boolean isAbsent(Path path) {
        return absent.stream()
                .anyMatch(known -> known.toAbsolutePath()
                        .normalize()
                        .equals(path.toAbsolutePath().normalize()));
    }

    /** Remembers the preferred directory of a replica that is not here yet. When the table is full, the oldest preference is forgotten. */
    void prefer(TopicPartition partition, DiskOfNode disk) {
        preferences.remove(partition);
        if (preferences.size() >= MAX_PREFERENCES) {
            preferences.remove(preferences.keySet().iterator().next());
        }
        preferences.put(partition, disk);
    }

    /** The replica lives in this directory from now on. Returns that directory's dispatcher. */
    Optional<String> moved(TopicIdPartition id, LogDirectory to) {
        Optional<DiskOfNode> target =
                disks.stream().filter(disk -> disk.directory() == to).findFirst();
        target.ifPresent(disk -> {
            forget(id);
            give(id, disk);
        });
        return target.map(disk -> DISPATCHER_PREFIX + disk.number());
    }

    /**
     * The target directory and the partial copy of a move of this replica that the last shutdown interrupted. The caller takes over the
     * copy.
     */
    Optional<Map.Entry<DiskOfNode, FoundFuture>> unfinishedMove(TopicIdPartition id) {
        for (DiskOfNode disk : disks) {
            for (FoundFuture future : disk.directory().futures().found()) {
                if (future.topicId().equals(id.topicId()) && future.partition() == id.partition()) {
                    return Optional.of(Map.entry(disk, future));
                }
            }
        }
        return Optional.empty();
    }

    /** The threads that move replicas between directories. */
    Executor moves() {
        return moves;
    }

    private void forget(TopicIdPartition id) {
        DiskOfNode disk = places.remove(id);
        if (disk != null) {
            disk.lost();
        }
    }

    /**
     * Sets aside the logs that the metadata does not assign to this node. Their topics were deleted while the node was down, or the
     * metadata is older than the logs. They are kept for a while; see {@link #deleteUnclaimedSince}. The node warns of them
     * on the day after the metadata went back.
     */
    void setUnclaimedAside(MetadataImage image, int nodeId, long nowMs) {
        Instant yesterday = Instant.ofEpochMilli(nowMs).minus(Duration.ofDays(1));
        boolean wentBack = Recoveries.of(image).happenedSince(yesterday) || held.journalWasOutdatedSince(yesterday);
        for (DiskOfNode disk : disks) {
            for (FoundFuture future : disk.directory().futures().found()) {
                if (!isClaimed(future.topicId(), future.partition(), image, nodeId)) {
                    disk.tryTo(() -> giveUp(future, disk, nowMs));
                }
            }
        }
        for (DiskOfNode disk : disks) {
            for (FoundLog found : disk.directory().found()) {
                if (!isClaimed(found.topicId(), found.partition().partition(), image, nodeId)) {
                    forget(new TopicIdPartition(found.topicId(), found.partition()));
                    disk.tryTo(() -> disk.directory().strays().setAside(found, nowMs));
                }
            }
            // An earlier incarnation may have set logs aside before its voter learned that the metadata went back.
            if (wentBack) {
                disk.tryTo(() -> disk.directory().strays().markAsCutSince(yesterday));
            }
        }
    }

    /** Deletes the partial copy of an unclaimed log if the original is here too. Otherwise the copy is set aside. */
    private void giveUp(FoundFuture copy, DiskOfNode disk, long nowMs) {
        boolean hasOriginal = disks.stream()
                .flatMap(each -> each.directory().found().stream())
                .anyMatch(log ->
                        log.topicId().equals(copy.topicId()) && log.partition().partition() == copy.partition());
        if (hasOriginal) {
            disk.threads().disk().execute(disk.directory().futures().discard(copy));
        } else {
            disk.directory().strays().setAside(copy, nowMs);
        }
    }

    /** Deletes the logs that nothing has claimed since this time, on the threads of their disks. */
    void deleteUnclaimedSince(long beforeMs) {
        disks.stream()
                .filter(disk -> !disk.hasFailed())
                .forEach(disk -> disk.threads().disk().execute(() -> disk.work().deleteUnclaimedSince(beforeMs)));
    }

    /** Tries again to delete the files that could not be deleted, on the threads of their disks. */
    void retryDeletions() {
        disks.stream()
                .filter(disk -> !disk.hasFailed() && disk.work().hasFailedDeletions())
                .forEach(disk -> disk.threads().disk().execute(disk.work()::retryDeletions));
    }

    /** Reports directories that are absent or have failed, and their failing jobs, as a {@link WarningSource} does. */
    void look(long nowMs, Consumer<Finding> found) {
        for (Path path : absent) {
            found.accept(Finding.of(
                    WarningKind.LOG_DIRECTORY, path.toString(), "it was absent or unusable when the node started", 0));
        }
        disks.forEach(disk -> disk.work().look(nowMs, found));
    }

    private static boolean isClaimed(Uuid topicId, int number, MetadataImage image, int nodeId) {
        return image.topics()
                .topic(topicId)
                .flatMap(topic -> topic.partition(number))
                .filter(partition -> partition.replicas().contains(nodeId))
                .isPresent();
    }

    /** Takes this directory offline until the node restarts. Returns false if it was offline already. */
    boolean failed(LogDirectory directory) {
        disks.stream()
                .map(DiskOfNode::directory)
                .filter(other -> other != directory)
                .forEach(LogDirectory::othersAreMissing);
        return disks.stream().filter(disk -> disk.directory() == directory).anyMatch(DiskOfNode::fail);
    }

    /** Whether there is no directory left to work with. */
    boolean allFailed() {
        return disks.stream().allMatch(DiskOfNode::hasFailed);
    }

    /** Finds the stalled directories. Called periodically, from one thread only. */
    Set<Path> findStalled(long elapsedMs, long stallMs) {
        Set<Path> stalled = new HashSet<>();
        for (DiskOfNode disk : disks) {
            if (disk.work().findStall(elapsedMs, stallMs)) {
                stalled.add(disk.directory().path());
            }
        }
        return stalled;
    }

    /** Whether the directory with this path is stalled; from any thread. */
    boolean isStalled(@Nullable Path directory) {
        int number = numberOf(directory);
        return number != LoadReport.NO_DIRECTORY && disks.get(number).work().isStalled();
    }

    /** Whether every directory that has not failed is stalled; from any thread. */
    boolean allStalled() {
        return !allFailed()
                && disks.stream()
                        .allMatch(disk -> disk.hasFailed() || disk.work().isStalled());
    }

    /** Whether every directory that has not failed has a call that does not return; from any thread. */
    boolean allHang() {
        return !allFailed()
                && disks.stream()
                        .allMatch(disk -> disk.hasFailed() || disk.work().hangs());
    }

    /** Whether some directory is offline. */
    public boolean anyFailed() {
        return !absent.isEmpty() || disks.stream().anyMatch(DiskOfNode::hasFailed);
    }

    /** Makes each directory maintain its disk reserve. */
    void tend() {
        disks.forEach(DiskOfNode::tend);
    }

    /** Writes the checkpoints of every directory, on its own thread. */
    void checkpoint() {
        disks.stream()
                .filter(disk -> !disk.hasFailed())
                .forEach(disk -> disk.threads().disk().execute(disk.work()::checkpoint));
    }

    /** Runs work that may block and belongs to no directory. It avoids the threads of a stalled directory. */
    public Executor reads() {
        return task -> disks.stream()
                .filter(disk -> !disk.work().isStalled())
                .findFirst()
                .orElse(disks.get(0))
                .threads()
                .disk()
                .execute(task);
    }

    /** Runs long reads of this replica's log. */
    Executor replays(PartitionHandle replica) {
        return disks.get(Math.max(0, numberOf(replica.directory()))).threads().disk();
    }

    /** Runs reads that clients wait for, in this directory or else in the first. */
    Executor reads(@Nullable Path directory) {
        return disks.get(Math.max(0, numberOf(directory))).reads();
    }

    /** Every configured directory, as it is now; from any thread. Asks the disks. */
    public List<LogDirs.Description> describe() {
        return Stream.concat(disks.stream().map(DiskOfNode::describe), absentOnes())
                .toList();
    }

    private Stream<LogDirs.Description> absentOnes() {
        return absent.stream().map(path -> new LogDirs.Description(path.toString(), true, -1, -1));
    }

    /** Measures each directory on its own threads, after the deletions that wait there. The order is that of their numbers, then the absent ones. */
    CompletionStage<List<LogDirs.Description>> measure() {
        List<CompletableFuture<LogDirs.Description>> each = disks.stream()
                .map(disk -> CompletableFuture.supplyAsync(
                        disk::measure, disk.threads().disk()))
                .toList();
        return CompletableFuture.allOf(each.toArray(CompletableFuture[]::new))
                .thenApply(all -> Stream.concat(each.stream().map(CompletableFuture::join), absentOnes())
                        .toList());
    }

    /** The number of the directory with exactly this path; {@link LoadReport#NO_DIRECTORY} if there is none. */
    int numberOf(@Nullable Path path) {
        for (DiskOfNode disk : disks) {
            if (disk.directory().path().equals(path)) {
                return disk.number();
            }
        }
        return LoadReport.NO_DIRECTORY;
    }

    /** Closes every directory; its logs must be closed. */
    @Override
    public void close() {
        if (!DiskOfNode.finish(moves)) {
            throw new IllegalStateException("a replica is still being moved between log directories");
        }
        held.close();
        disks.forEach(DiskOfNode::close);
    }

    private void give(TopicIdPartition id, DiskOfNode disk) {
        places.put(id, disk);
        disk.gained();
    }
}
