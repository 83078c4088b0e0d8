package io.ottla.storage.directory;

import io.ottla.storage.LogContext;
import io.ottla.storage.LogOpening;
import io.ottla.storage.LogView;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.storage.segment.PartitionMetadataFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copies on their way into a log directory (KIP-113), and how one of them becomes the partition's log.
 *
 * <p>Methods may be called from any thread, those of one copy by one thread at a time. A {@link StorageException} means that this
 * directory's disk failed.
 */
public final class FutureLogs {
    /**
     * The marker file of a moved log. It holds a move number above that of the source folder, and the source's log directory. A crash, or a
     * volume restored from a snapshot, can leave both folders; the one with the higher number is complete. While a log directory is missing,
     * it may hold an older log of any partition, so every new or moved log gets the time as its number.
     */
    static final String MOVED = "moved-from";

    private static final Logger LOG = LoggerFactory.getLogger(FutureLogs.class);

    private final LogDirectory directory;
    private final LogContext context;
    private final List<FoundFuture> found = new CopyOnWriteArrayList<>();
    private final Set<FutureLog> open = ConcurrentHashMap.newKeySet();

    FutureLogs(LogDirectory directory, LogContext context) {
        this.directory = directory;
        this.context = context;
    }

    /** The copies found when the directory was opened, until they are restarted or discarded. */
    public List<FoundFuture> found() {
        return List.copyOf(found);
    }

    /** Creates an empty copy that starts at the source's local start offset. From then on, a start after a power failure finds it. */
    public FutureLog create(TopicPartition partition, Uuid topicId, LogConfig config, LogView source, long nowMs) {
        Path folder = context.root().resolve(PartitionFolder.futureName(partition));
        try {
            context.disk().createPrivateDirectory(folder);
            PartitionMetadataFile.write(context.disk(), folder, topicId);
        } catch (IOException failure) {
            throw new StorageException(folder + ": the folder of a copy cannot be created", failure);
        }
        long start = source.localStartOffset();
        LogOpening opening = new LogOpening(partition, topicId, folder, 0, start, start, false, false);
        FutureLog future = new FutureLog(PartitionLog.open(context, opening, config, nowMs));
        open.add(future);
        future.flush(nowMs);
        return future;
    }

    /** Discards a copy that was found, and starts a new one. The source may have been truncated or compacted in the meantime. */
    public FutureLog restart(
            FoundFuture future, TopicPartition partition, LogConfig config, LogView source, long nowMs) {
        discard(future).run();
        return create(partition, future.topicId(), config, source, nowMs);
    }

    /** Abandons a copy, so that it is not resumed even after a crash. Returns the deletion of its files. */
    public Deletion discard(FutureLog future) {
        open.remove(future);
        future.log().markGone();
        return deletion(future.folder());
    }

    /** Removes a copy from {@link #found}. The caller takes care of its folder. */
    void forget(FoundFuture future) {
        found.remove(future);
    }

    /** Abandons a copy that was found, and returns the deletion of its files. */
    public Deletion discard(FoundFuture future) {
        found.remove(future);
        return deletion(future.path());
    }

    /**
     * Durably makes a complete copy the partition's log. The caller then {@link LogDirectory#deleteLog deletes} the source. If this throws,
     * the copy may still look like the partition's log after a crash, so call {@link #outlive} before using the source again. Runs on the
     * thread of the log's owner.
     *
     * @param from the log directory that it was copied from
     * @param number the move number from {@link #numberAbove(PartitionLog, long)}
     */
    public PartitionLog promote(FutureLog future, PartitionLog current, LogDirectory from, long number, long nowMs) {
        if (!future.hasAllOf(current.view())) {
            throw new IllegalStateException(
                    future.folder() + " ends at " + future.view().logEndOffset() + ", its original at "
                            + current.view().logEndOffset());
        }
        PartitionLog log = future.log();
        log.takeOverFrom(current, nowMs);
        log.close();
        Path folder;
        try {
            mark(future.folder(), number, from);
            directory.forgetForGood(log.partition());
            context.checkpoints().raiseLogStart(log.partition(), log.view().localStartOffset());
            folder = directory
                    .newFolders()
                    .make(log.partition(), log.topicId(), free -> context.disk().rename(future.folder(), free));
            context.disk().syncDirectory(context.root());
        } catch (IOException failure) {
            throw new StorageException(future.folder() + ": a copied partition cannot be put in place", failure);
        }
        open.remove(future);
        LogView copied = log.view();
        LogOpening opening = new LogOpening(
                log.partition(),
                log.topicId(),
                folder,
                log.recoveryPoint(),
                copied.localStartOffset(),
                copied.highWatermark(),
                true,
                false);
        PartitionLog opened = PartitionLog.open(context, opening, current.config(), nowMs);
        directory.opened(opened);
        return opened;
    }

    /** Marks this log as newer than a copy with this move number, whose {@link #promote promotion} in the other directory has failed. */
    public void outlive(PartitionLog log, LogDirectory other, long number) {
        try {
            mark(log.directory(), number + 1, other);
        } catch (IOException failure) {
            throw new StorageException(log.directory() + ": cannot be marked as the newer log", failure);
        }
    }

    /** The move number for a copy of this log: above the log's own, and above that of any log in a missing directory. */
    public long numberAbove(PartitionLog log, long nowMs) {
        return numberAbove(number(log.directory()), nowMs);
    }

    long numberAbove(long number, long nowMs) {
        return directory.othersMissing() ? Math.max(number + 1, nowMs) : number + 1;
    }

    /** The move number in the folder's marker file; 0 without the file, which is the usual case. */
    long number(Path folder) {
        try {
            return marker(folder).findFirst().map(Long::parseLong).orElse(0L);
        } catch (NumberFormatException failure) {
            throw new StorageException(folder.resolve(MOVED) + ": cannot be read", failure);
        }
    }

    /** Whether the folder's log was moved here from the other directory. False for a log that was created here. */
    boolean continuesOneIn(LogDirectory other, Path folder) {
        return marker(folder).skip(1).anyMatch(other.path().toString()::equals);
    }

    private Stream<String> marker(Path folder) {
        try {
            ByteBuffer text = Io.readFile(context.disk(), folder.resolve(MOVED));
            return Arrays.stream(StandardCharsets.UTF_8.decode(text).toString().split("\n"));
        } catch (NoSuchFileException none) {
            return Stream.empty();
        } catch (IOException failure) {
            throw new StorageException(folder.resolve(MOVED) + ": cannot be read", failure);
        }
    }

    void mark(Path folder, long number, LogDirectory other) throws IOException {
        AtomicFile.replaceDurably(context.disk(), folder, MOVED, number + "\n" + other.path() + "\n");
    }

    /** Registers the folder of a copy, or deletes it if it has no intact topic id. */
    void foundFolder(Path folder, int partition) throws IOException {
        Optional<Uuid> topicId = PartitionMetadataFile.read(context.disk(), folder);
        if (topicId.isPresent()) {
            found.add(new FoundFuture(topicId.get(), partition, folder));
        } else {
            LOG.warn("{}: a move between log directories had only just begun, and is dropped; begin it again", folder);
            directory.deletedFolders().deleteNow(folder);
        }
    }

    /** Closes the copies. Their folders stay, so that the next start knows of the moves. */
    void close() {
        open.forEach(future -> future.log().abandon());
    }

    private Deletion deletion(Path folder) {
        return directory.deletedFolders().deletionOf(doomed(folder));
    }

    /** Renames the folder to {@code *-delete}, so that no start resumes it. Returns the old path if the rename fails. */
    private Path doomed(Path folder) {
        Path doomed = PartitionFolder.deletedFuture(folder);
        try {
            context.disk().rename(folder, doomed);
            return doomed;
        } catch (IOException failure) {
            LOG.warn("{}: cannot be renamed before it is deleted", folder, failure);
            return folder;
        }
    }
}
