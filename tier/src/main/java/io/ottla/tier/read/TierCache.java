package io.ottla.tier.read;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.limits.retry.Backoff;
import io.ottla.storage.LogSlice;
import io.ottla.storage.ReadResult;
import io.ottla.storage.RemoteLog;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.tiering.DetachedSegment;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Summary;
import io.ottla.tier.read.CachedPartition.Demand;
import io.ottla.tier.read.CachedPartition.Range;
import io.ottla.tier.state.CacheSpace;
import io.ottla.tier.state.CacheSpace.Turn;
import io.ottla.tier.state.ReadWindow;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.Reasons;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records that a node has loaded from the store. A read never waits: a miss begins a load, which outlives the fetch and which all
 * readers share. Loads grow while a reader is sequential, and the next one begins when half of the last is read. Small entries
 * are loaded many at a time ({@link ReadWindow}). Any thread.
 */
public final class TierCache {
    /** After so long without its records, a reader is told. */
    static final long READ_TIMEOUT_MS = 30_000;

    private static final Logger LOG = LoggerFactory.getLogger(TierCache.class);
    private static final long MAX_LOAD_BYTES = 16 << 20;

    /** A load takes at most this part of the cache, so that many readers fit. */
    private static final int LOADS_IN_CACHE = 8;

    private static final Backoff BACKOFF = new Backoff(100, 5_000);

    private final ReadContext context;
    private final CacheFolder folder;
    private final Map<Name, CachedPartition> partitions = new HashMap<>();
    private CacheSpace<Range> space = new CacheSpace<>(0);
    private long maxLoadBytes;
    private boolean prepared;
    private int pending;
    private long hits;
    private long misses;

    private record Name(TopicIdPartition partition, int history) {}

    /**
     * The figures for metrics.
     *
     * @param bytes reserved or in use
     */
    public record Usage(long bytes, long hits, long misses) {}

    /** An empty cache. */
    public TierCache(ReadContext context, CacheFolder folder) {
        this.context = context;
        this.folder = folder;
    }

    /** Reads as {@link RemoteLog#read} does. */
    ReadResult read(TopicIdPartition id, TierPointer pointer, Wanted wanted) {
        Name name = new Name(id, pointer.history());
        Range range;
        DetachedSegment file;
        synchronized (this) {
            CachedPartition partition = partitions.computeIfAbsent(name, _ -> new CachedPartition());
            range = partition.rangeOf(wanted.offset());
            file = range == null ? null : range.file;
            if (range == null || file == null) {
                return miss(partition, pointer, wanted.offset());
            }
        }
        Optional<LogSlice> slice = readFile(file, wanted);
        synchronized (this) {
            CachedPartition partition = partitions.computeIfAbsent(name, _ -> new CachedPartition());
            if (slice.isEmpty()) {
                space.release(range);
                carryOut(new Turn<>(List.of(), List.of(range)));
                return miss(partition, pointer, wanted.offset());
            }
            hit(partition, pointer, range, slice.get(), wanted.localStart());
            return new ReadResult.Read(slice.get());
        }
    }

    /** The arguments of a read. */
    record Wanted(long offset, int maxBytes, long maxOffsetExclusive, boolean minOneBatch, long localStart) {}

    /** Empty if the file has been evicted or cannot be read. The records are then loaded again. */
    private static Optional<LogSlice> readFile(DetachedSegment file, Wanted wanted) {
        try {
            return file.read(wanted.offset(), wanted.maxBytes(), wanted.maxOffsetExclusive(), wanted.minOneBatch());
        } catch (StorageException unreadable) {
            return Optional.empty();
        }
    }

    private void hit(CachedPartition partition, TierPointer pointer, Range range, LogSlice slice, long localStart) {
        if (slice.isEmpty()) {
            return;
        }
        hits++;
        long nowMs = context.uptimeMs();
        long readTo = slice.position() + slice.length();
        if (space.read(range, readTo >= range.bytes, nowMs)) {
            carryOut(space.next(nowMs));
        }
        long next = range.chunks.nextOffset();
        // Only a reader that goes on in order gets several chunks, and their next load takes as long as reading them.
        boolean goesOn = range.chunks.ranges().size() > 1 || 2 * readTo >= range.bytes;
        if (!range.readAhead && goesOn && next < Math.min(localStart, pointer.end())) {
            range.readAhead = true;
            if (hasRoom()) {
                readAhead(partition, pointer, next, false);
            }
            moveWindow(partition, pointer, range, localStart);
        }
    }

    private void readAhead(CachedPartition partition, TierPointer pointer, long offset, boolean ofWindow) {
        if (!partition.hasOrLoads(offset)) {
            Demand ahead = new Demand(offset, context.uptimeMs());
            ahead.ofWindow = ofWindow;
            partition.demands.put(offset, ahead);
            attempt(partition, pointer, ahead);
        }
    }

    /** A reader has reached this range. If it comes from the one before, it brings its window. */
    private void moveWindow(CachedPartition partition, TierPointer pointer, Range range, long localStart) {
        Range before = partition.rangeOf(range.chunks.firstOffset() - 1);
        ReadWindow brought = before == null ? null : before.window;
        boolean inOrder = brought != null && brought.isAt(range.chunks.firstOffset());
        ReadWindow window = inOrder ? Objects.requireNonNull(brought) : new ReadWindow();
        window.moveTo(range.chunks.nextOffset());
        range.window = window;
        if (!inOrder || !range.endsSmallEntry) {
            return;
        }
        window.widen();
        if (!partition.fillsWindow && hasRoomForWindows()) {
            partition.fillsWindow = true;
            pending++;
            ReadWindow.Room room = window.room(maxLoadBytes);
            context.executeAhead(() -> {
                List<Entry> entries = entriesFrom(pointer, range.chunks.nextOffset(), localStart, room);
                fill(partition, pointer, window, entries);
            });
        }
    }

    /** Waits for the store. A failure ends the list; the reader meets it again when it gets there. */
    private List<Entry> entriesFrom(TierPointer pointer, long offset, long localStart, ReadWindow.Room room) {
        List<Entry> entries = new ArrayList<>();
        try {
            context.indexes(Priority.READ_AHEAD)
                    .catalog(pointer.manifest().orElseThrow())
                    .visit(
                            span -> span.nextOffset() > offset
                                    && span.firstOffset() < Math.min(localStart, pointer.end()),
                            entry -> entry.nextOffset() <= pointer.end()
                                    && room.takes(entry.bytes())
                                    && entries.add(entry));
        } catch (IOException | RuntimeException failure) {
            LOG.debug("cannot read ahead from offset {}", offset, failure);
        }
        return entries;
    }

    private synchronized void fill(
            CachedPartition partition, TierPointer pointer, ReadWindow window, List<Entry> entries) {
        partition.fillsWindow = false;
        pending--;
        for (Entry entry : entries) {
            if (hasRoomForWindows() && window.ask(entry.firstOffset())) {
                readAhead(partition, pointer, entry.firstOffset(), true);
            }
        }
    }

    /** The other half is for readers that wait. */
    private boolean hasRoomForWindows() {
        return pending < context.maxPending() / 2;
    }

    private void execute(boolean ofWindow, Runnable work) {
        if (ofWindow) {
            context.executeAhead(work);
        } else {
            context.execute(work);
        }
    }

    private boolean hasRoom() {
        return pending < context.maxPending();
    }

    private ReadResult miss(CachedPartition partition, TierPointer pointer, long offset) {
        long nowMs = context.uptimeMs();
        Demand demand = partition.demands.get(offset);
        if ((demand == null || demand.attempt == null) && !hasRoom()) {
            CompletableFuture<@Nullable Void> later = new CompletableFuture<>();
            context.after(BACKOFF.firstMs(), () -> later.complete(null));
            return new ReadResult.Loading(later);
        }
        if (demand == null) {
            demand = new Demand(offset, nowMs);
            partition.demands.put(offset, demand);
        }
        misses += demand.awaited ? 0 : 1;
        demand.awaited = true;
        demand.askedMs = nowMs;
        CompletableFuture<?> attempt = demand.attempt == null ? attempt(partition, pointer, demand) : demand.attempt;
        return nowMs - demand.sinceMs < READ_TIMEOUT_MS
                ? new ReadResult.Loading(attempt)
                : new ReadResult.Unavailable(demand.trouble);
    }

    private CompletableFuture<?> attempt(CachedPartition partition, TierPointer pointer, Demand demand) {
        CompletableFuture<@Nullable Void> attempt = new CompletableFuture<>();
        demand.attempt = attempt;
        pending++;
        Priority priority = demand.priority();
        execute(demand.ofWindow, () -> {
            CompletableFuture<?> loaded;
            try {
                loaded = locate(partition, pointer, demand, context.indexes(priority));
            } catch (IOException | RuntimeException failure) {
                loaded = CompletableFuture.failedFuture(failure);
            }
            loaded.whenComplete((done, failure) -> ended(partition, demand, attempt, failure));
        });
        return attempt;
    }

    /** Finds the chunks of an offset, and has them loaded unless that is under way. Waits for the store. */
    private CompletableFuture<?> locate(CachedPartition partition, TierPointer pointer, Demand demand, Indexes indexes)
            throws IOException {
        long capacity = folder.prepare();
        Entry entry = indexes.catalog(pointer.manifest().orElseThrow()).entryOf(demand.offset);
        Summary summary = indexes.summary(entry);
        synchronized (this) {
            if (!prepared) {
                prepared = true;
                space = new CacheSpace<>(capacity);
                maxLoadBytes = Math.min(MAX_LOAD_BYTES, capacity / LOADS_IN_CACHE);
            }
            Range known = partition.rangeOf(demand.offset);
            if (known != null) {
                return known.loaded;
            }
            Range before = partition.rangeOf(demand.offset - 1);
            long grown = demand.ofWindow ? entry.bytes() : before == null ? 0 : 4 * before.bytes;
            // After a failure one chunk is loaded, because the fault may lie in a later one.
            long maxBytes = demand.pauseMs > 0 ? 0 : Math.min(maxLoadBytes, grown);
            long below = Objects.requireNonNullElse(partition.ranges.higherKey(demand.offset), Long.MAX_VALUE);
            Chunks chunks = Chunks.of(entry, summary, summary.chunkOf(demand.offset), maxBytes, below);
            boolean endsSmallEntry = chunks.nextOffset() == entry.nextOffset() && 2 * entry.bytes() <= maxLoadBytes;
            Range range = partition.new Range(chunks, demand, endsSmallEntry);
            long nowMs = context.uptimeMs();
            Turn<Range> turn =
                    demand.awaited ? space.request(range, range.bytes, nowMs) : space.offer(range, range.bytes, nowMs);
            if (!demand.awaited && turn.admitted().isEmpty()) {
                range.forget();
                return CompletableFuture.completedFuture(null);
            }
            carryOut(turn);
            return range.loaded;
        }
    }

    private void carryOut(Turn<Range> turn) {
        List<DetachedSegment> files = forget(turn.evicted());
        if (!files.isEmpty()) {
            context.execute(() -> files.forEach(folder::delete));
        }
        turn.admitted().forEach(range -> execute(range.ofWindow, () -> load(range)));
    }

    /** Returns the files to delete. */
    private static List<DetachedSegment> forget(List<Range> evicted) {
        List<DetachedSegment> files = new ArrayList<>();
        for (Range range : evicted) {
            range.forget();
            Optional.ofNullable(range.file).ifPresent(files::add);
            range.file = null;
        }
        return files;
    }

    /** On a disk that is nearly full, the cache keeps only what readers still need (safety rule R13). Waits for the disk. */
    private void relieveDisk() {
        if (usage().bytes() > 0 && folder.isNearlyFull()) {
            List<DetachedSegment> files;
            synchronized (this) {
                files = forget(space.dropSpent(context.uptimeMs()));
            }
            files.forEach(folder::delete);
        }
    }

    private void load(Range range) {
        try {
            relieveDisk();
            DetachedSegment file =
                    folder.load(range.chunks, context.indexes(range.priority), range.priority == Priority.READ);
            synchronized (this) {
                range.file = file;
                space.loaded(range, context.uptimeMs());
            }
            range.loaded.complete(null);
        } catch (IOException | RuntimeException failure) {
            synchronized (this) {
                long nowMs = context.uptimeMs();
                range.forget();
                space.release(range);
                if (!(failure instanceof StoreException)) {
                    // The cache's disk may be full.
                    carryOut(new Turn<>(List.of(), space.dropSpent(nowMs)));
                }
                carryOut(space.next(nowMs));
            }
            range.loaded.completeExceptionally(failure);
        }
    }

    private void ended(
            CachedPartition partition,
            Demand demand,
            CompletableFuture<@Nullable Void> attempt,
            @Nullable Throwable failure) {
        Runnable over = () -> {
            synchronized (this) {
                pending--;
                demand.attempt = null;
                if (failure == null || !demand.awaited) {
                    partition.demands.remove(demand.offset, demand);
                }
            }
            attempt.complete(null);
        };
        if (failure == null) {
            over.run();
            return;
        }
        synchronized (this) {
            demand.trouble = Reasons.of(failure);
            demand.pauseMs = BACKOFF.nextMs(demand.pauseMs);
            context.after(demand.pauseMs, over);
        }
    }

    /**
     * Gives up deleted records, forgets the demands that nobody repeats, and admits loads for which ranges have aged enough. To be called
     * about once a second.
     */
    void tend(TiersImage tiers) {
        relieveDisk();
        dropDeleted(tiers);
        tendDemands();
    }

    private synchronized void dropDeleted(TiersImage tiers) {
        long nowMs = context.uptimeMs();
        List<Range> deleted = new ArrayList<>();
        partitions.forEach((name, partition) -> {
            TierPointer pointer = tiers.topic(name.partition().topicId())
                    .pointer(name.partition().partition());
            boolean isStored = pointer.manifest().isPresent() && pointer.history() == name.history();
            partition.ranges.values().stream()
                    .takeWhile(range -> !isStored || range.chunks.nextOffset() <= pointer.start())
                    .filter(range -> space.dropIfSpent(range, nowMs))
                    .forEach(deleted::add);
        });
        carryOut(new Turn<>(List.of(), deleted));
    }

    private synchronized void tendDemands() {
        long nowMs = context.uptimeMs();
        carryOut(space.next(nowMs));
        for (CachedPartition partition : partitions.values()) {
            partition.demands.values().removeIf(one -> one.attempt == null && nowMs - one.askedMs > READ_TIMEOUT_MS);
        }
        partitions.values().removeIf(partition -> partition.ranges.isEmpty() && partition.demands.isEmpty());
    }

    /** Reports the partitions whose readers have waited too long. */
    public synchronized void look(Consumer<Finding> found) {
        long nowMs = context.uptimeMs();
        partitions.forEach((name, partition) -> partition.demands.values().stream()
                .filter(demand -> demand.askedMs - demand.sinceMs >= READ_TIMEOUT_MS)
                .findFirst()
                .ifPresent(demand -> found.accept(Finding.of(
                        WarningKind.TIERED_STORAGE,
                        name.partition().topicPartition(),
                        "cannot read offset " + demand.offset + ": " + demand.trouble,
                        nowMs - demand.sinceMs))));
    }

    /** Reports why the last attempt has failed, for each partition with a reader that waits or has just given up. */
    synchronized void failures(BiConsumer<TopicIdPartition, String> found) {
        partitions.forEach((name, partition) -> partition.demands.values().stream()
                .filter(demand ->
                        demand.awaited && (demand.pauseMs > 0 || demand.askedMs - demand.sinceMs >= READ_TIMEOUT_MS))
                .findFirst()
                .ifPresent(demand -> found.accept(name.partition(), demand.trouble)));
    }

    /** The figures now. */
    public synchronized Usage usage() {
        return new Usage(space.used(), hits, misses);
    }
}
