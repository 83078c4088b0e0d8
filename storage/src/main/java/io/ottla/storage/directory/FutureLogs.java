package io.ottla.storage.directory;

import io.ottla.storage.Deletion;
import io.ottla.storage.LogContext;
import io.ottla.storage.LogOpening;
import io.ottla.storage.LogView;
import io.ottla.storage.PartitionFolder;
import io.ottla.storage.PartitionLog;
import io.ottla.storage.PartitionMetadataFile;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.StorageException;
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
     * In a folder that was moved: a number above that of the folder that it came from, and where that was. A crash leaves both, and so does a
     * volume that returns from a snapshot. The one with the higher number has everything. While a log directory is missing, which may have an
     * older log of the partition, every log that is made or moved gets the time as its number.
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

    /** The copies found when the directory was opened, until they are begun anew or discarded. */
    public List<FoundFuture> found() {
        return List.copyOf(found);
    }

    /** Begins a copy of a partition's log where that begins. */
    public FutureLog create(TopicPartition partition, Uuid topicId, LogConfig config, LogView source, long nowMs) {
        Path folder = context.root().resolve(PartitionFolder.futureName(partition));
        try {
            context.disk().createDirectories(folder);
            PartitionMetadataFile.write(context.disk(), folder, topicId);
        } catch (IOException failure) {
            throw new StorageException(folder + ": the folder of a copy cannot be created", failure);
        }
        long start = source.localStartOffset();
        LogOpening opening = new LogOpening(partition, topicId, folder, 0, start, start, false, false);
        FutureLog future = new FutureLog(PartitionLog.open(context, opening, config, nowMs));
        open.add(future);
        return future;
    }

    /** Begins a copy anew that was found. Its original may have been cut or compacted since, while this directory was absent. */
    public FutureLog restart(
            FoundFuture future, TopicPartition partition, LogConfig config, LogView source, long nowMs) {
        discard(future).run();
        return create(partition, future.topicId(), config, source, nowMs);
    }

    /** Gives up a copy: nothing goes on with it, also after a crash; its files go when the deletion is run. */
    public Deletion discard(FutureLog future) {
        open.remove(future);
        future.log().markGone();
        return deletion(future.folder());
    }

    /** Leaves a copy that was found to the caller. */
    void forget(FoundFuture future) {
        found.remove(future);
    }

    /** Gives up a copy that was found. */
    public Deletion discard(FoundFuture future) {
        found.remove(future);
        return deletion(future.path());
    }

    /**
     * Makes a copy that has everything the partition's log: from now on this is it, also after a crash. The log that it was copied from stays as it
     * is, for the caller to {@link LogDirectory#deleteLog delete}. Where this fails, what is here may look like the log after
     * a crash: the caller goes on with the old one only after {@link #outlive}. On the thread of the log's owner.
     *
     * @param from the log directory that it was copied from
     * @param number what {@link #numberAbove(PartitionLog, long)} gave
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
        Path folder = context.root().resolve(PartitionFolder.name(log.partition()));
        try {
            mark(future.folder(), number, from);
            context.checkpoints().forgetForGood(log.partition());
            context.checkpoints().raiseLogStart(log.partition(), log.view().localStartOffset());
            context.disk().rename(future.folder(), folder);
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

    /** Says that the log in this directory goes on, and has more than one that was perhaps {@link #promote promoted} in another with this number. */
    public void outlive(PartitionLog log, LogDirectory other, long number) {
        try {
            mark(log.directory(), number + 1, other);
        } catch (IOException failure) {
            throw new StorageException(log.directory() + ": cannot be marked as the newer log", failure);
        }
    }

    /** A number for a copy of this log of this directory, above that of the log and of any that may be in a directory that is missing. */
    public long numberAbove(PartitionLog log, long nowMs) {
        return numberAbove(number(log.directory()), nowMs);
    }

    long numberAbove(long number, long nowMs) {
        return directory.othersMissing() ? Math.max(number + 1, nowMs) : number + 1;
    }

    /** What the folder's log was marked with when it was moved, or made while a directory was missing; 0 is usual. */
    long number(Path folder) {
        try {
            return marker(folder).findFirst().map(Long::parseLong).orElse(0L);
        } catch (NumberFormatException failure) {
            throw new StorageException(folder.resolve(MOVED) + ": cannot be read", failure);
        }
    }

    /** Whether the folder's log has taken over from one in that directory. A log that was made anew has not. */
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

    /** Notes a folder of a copy; one that says of no topic is deleted. */
    void foundFolder(Path folder, int partition) throws IOException {
        Optional<Uuid> topicId = PartitionMetadataFile.read(context.disk(), folder);
        if (topicId.isPresent()) {
            found.add(new FoundFuture(topicId.get(), partition, folder));
        } else {
            directory.deleteFolder(folder);
        }
    }

    /** Closes the files of the copies. They stay, so that the next start knows of their moves. */
    void close() {
        open.forEach(future -> future.log().abandon());
    }

    private Deletion deletion(Path folder) {
        return directory.deletionOf(doomed(folder));
    }

    /** The folder under a name that nobody goes on with, if it can be renamed. */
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
