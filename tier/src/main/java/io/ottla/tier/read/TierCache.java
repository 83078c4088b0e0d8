package io.ottla.tier.read;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.time.Backoff;
import io.ottla.storage.DetachedSegment;
import io.ottla.storage.LogSlice;
import io.ottla.storage.ReadResult;
import io.ottla.storage.RemoteLog;
import io.ottla.storage.disk.StorageException;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Summary;
import io.ottla.tier.read.CachedPartition.Demand;
import io.ottla.tier.read.CachedPartition.Range;
import io.ottla.tier.state.CacheSpace;
import io.ottla.tier.state.CacheSpace.Turn;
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
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * The records that a node has loaded from the store. A read never waits: a miss begins a load, which outlives the fetch and which all
 * readers share. Loads grow while a reader is sequential, and the next one begins when half of the last is read. Any thread.
 */
public final class TierCache {
    /** After so long without its records, a reader is told. */
    static final long PATIENCE_MS = 30_000;

    private static final long MAX_LOAD_BYTES = 16 << 20;

    /** A load takes at most this part of the cache, so that many readers fit. */
    private static final int LOADS_IN_CACHE = 8;

    private static final Backoff BACKOFF = new Backoff(100, 5_000);

    private final ReadContext context;
    private final CacheFolder folder;
    private final Map<Name, CachedPartition> partitions = new HashMap<>();
    private CacheSpace<Range> space = new CacheSpace<>(0);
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
            CachedPartition partition = partitions.computeIfAbsent(name, unused -> new CachedPartition());
            range = partition.rangeOf(wanted.offset());
            file = range == null ? null : range.file;
            if (range == null || file == null) {
                return miss(partition, pointer, wanted.offset());
            }
        }
        Optional<LogSlice> slice = readFile(file, wanted);
        synchronized (this) {
            CachedPartition partition = partitions.computeIfAbsent(name, unused -> new CachedPartition());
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
            if (partition.rangeOf(next) == null && !partition.demands.containsKey(next) && hasRoom()) {
                Demand ahead = new Demand(next, nowMs);
                partition.demands.put(next, ahead);
                attempt(partition, pointer, ahead);
            }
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
        return nowMs - demand.sinceMs < PATIENCE_MS
                ? new ReadResult.Loading(attempt)
                : new ReadResult.Unavailable(demand.trouble);
    }

    private CompletableFuture<?> attempt(CachedPartition partition, TierPointer pointer, Demand demand) {
        CompletableFuture<@Nullable Void> attempt = new CompletableFuture<>();
        demand.attempt = attempt;
        pending++;
        Priority priority = demand.awaited ? Priority.READ : Priority.READ_AHEAD;
        context.execute(() -> {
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
            }
            Range known = partition.rangeOf(demand.offset);
            if (known != null) {
                return known.loaded;
            }
            Range before = partition.rangeOf(demand.offset - 1);
            // After a failure one chunk is loaded, because the fault may lie in a later one.
            long grown = before == null || demand.pauseMs > 0 ? 0 : 4 * before.bytes;
            long maxBytes = Math.min(Math.min(MAX_LOAD_BYTES, capacity / LOADS_IN_CACHE), grown);
            long below = Objects.requireNonNullElse(partition.ranges.higherKey(demand.offset), Long.MAX_VALUE);
            Range range = partition
            .new Range(
                    Chunks.of(entry, summary, summary.chunkOf(demand.offset), maxBytes, below),
                    demand.awaited ? Priority.READ : Priority.READ_AHEAD);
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
        List<DetachedSegment> files = new ArrayList<>();
        for (Range range : turn.evicted()) {
            range.forget();
            Optional.ofNullable(range.file).ifPresent(files::add);
            range.file = null;
        }
        if (!files.isEmpty()) {
            context.execute(() -> files.forEach(folder::delete));
        }
        turn.admitted().forEach(range -> context.execute(() -> load(range)));
    }

    private void load(Range range) {
        try {
            DetachedSegment file =
                    folder.load(range.chunks, context.indexes(range.priority).store());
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

    /** Forgets the demands that nobody repeats, and admits loads for which ranges have aged enough. To be called about once a second. */
    public synchronized void tend() {
        long nowMs = context.uptimeMs();
        carryOut(space.next(nowMs));
        for (CachedPartition partition : partitions.values()) {
            partition.demands.values().removeIf(one -> one.attempt == null && nowMs - one.askedMs > PATIENCE_MS);
        }
        partitions.values().removeIf(partition -> partition.ranges.isEmpty() && partition.demands.isEmpty());
    }

    /** Reports the partitions whose readers have waited too long. */
    public synchronized void look(Consumer<Finding> found) {
        long nowMs = context.uptimeMs();
        partitions.forEach((name, partition) -> partition.demands.values().stream()
                .filter(demand -> demand.askedMs - demand.sinceMs >= PATIENCE_MS)
                .findFirst()
                .ifPresent(demand -> found.accept(Finding.of(
                        WarningKind.TIERED_STORAGE,
                        name.partition().topicPartition(),
                        "cannot read offset " + demand.offset + ": " + demand.trouble,
                        nowMs - demand.sinceMs))));
    }

    /** The figures now. */
    public synchronized Usage usage() {
        return new Usage(space.used(), hits, misses);
    }
}
