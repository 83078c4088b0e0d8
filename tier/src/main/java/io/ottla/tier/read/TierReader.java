package io.ottla.tier.read;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.storage.ReadResult;
import io.ottla.storage.RemoteLog;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.tier.format.Keys;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.Reasons;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;

/** Serves a node's reads and searches by time from the store. Any thread; no method waits. */
public final class TierReader {
    private static final long TIMELINES_EVERY_MS = 60_000;

    private final ReadContext context;
    private final IndexCache indexes;
    private final TierCache cache;
    private final AtomicInteger searches = new AtomicInteger();
    private long timelinesDueMs;

    /** The last failed search of each partition, until one succeeds or it is old. */
    private final ConcurrentMap<TopicIdPartition, Failed> failed = new ConcurrentHashMap<>();

    private record Failed(String reason, long atMs) {}

    /** A reader with an empty cache in this folder. */
    public TierReader(ReadContext context, IndexCache indexes, CacheFolder folder) {
        this.indexes = indexes;
        this.context = context;
        this.cache = new TierCache(context, folder);
    }

    /** The records that this pointer commits. */
    public RemoteLog records(TopicIdPartition id, TierPointer pointer) {
        return new RemoteLog() {
            @Override
            public ReadResult read(long offset, int maxBytes, long limit, boolean minOneBatch, long localStart) {
                return cache.read(id, pointer, new TierCache.Wanted(offset, maxBytes, limit, minOneBatch, localStart));
            }

            @Override
            public CompletionStage<Optional<OffsetAndTimestamp>> offsetForTimestamp(long timestampMs, long localStart) {
                return search(id, pointer, timestampMs, localStart, search -> search.first(timestampMs));
            }

            @Override
            public CompletionStage<Optional<OffsetAndTimestamp>> maxTimestamp(long leastMs, long localStart) {
                return search(id, pointer, leastMs, localStart, search -> search.largest(leastMs));
            }
        };
    }

    private interface Question {
        Optional<OffsetAndTimestamp> ask(TimeSearch search) throws IOException;
    }

    private CompletionStage<Optional<OffsetAndTimestamp>> search(
            TopicIdPartition id, TierPointer pointer, long leastMs, long localStart, Question question) {
        // An answer that lies on the disk must not need the store (safety rule T11).
        if (leastMs > pointer.totals().newestMs()
                || pointer.manifest()
                        .filter(name -> indexes.excludes(name.key(), leastMs, localStart))
                        .isPresent()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (searches.incrementAndGet() > context.maxPending()) {
            searches.decrementAndGet();
            return CompletableFuture.failedFuture(
                    new StoreException(StoreException.Kind.THROTTLED, "too many searches wait for the store"));
        }
        CompletableFuture<Optional<OffsetAndTimestamp>> result = new CompletableFuture<>();
        context.execute(() -> {
            try {
                result.complete(question.ask(new TimeSearch(context.indexes(Priority.READ), pointer, localStart)));
                failed.remove(id);
            } catch (IOException | RuntimeException failure) {
                failed.put(id, new Failed(Reasons.of(failure), context.uptimeMs()));
                result.completeExceptionally(failure);
            } finally {
                searches.decrementAndGet();
            }
        });
        return result;
    }

    /** The cache. */
    public TierCache cache() {
        return cache;
    }

    /** To be called about once a second. */
    public void tend(TiersImage tiers) {
        cache.tend(tiers);
        if (context.uptimeMs() >= timelinesDueMs) {
            timelinesDueMs = context.uptimeMs() + TIMELINES_EVERY_MS;
            indexes.keepTimelinesOf(tiers.topics().values().stream()
                    .flatMap(topic -> topic.pointers().values().stream())
                    .flatMap(pointer -> pointer.manifest().stream())
                    .map(manifest -> Keys.partitionOf(manifest.key()))
                    .collect(Collectors.toSet()));
        }
        failed.values().removeIf(one -> context.uptimeMs() - one.atMs() > TierCache.READ_TIMEOUT_MS);
    }

    /** Why the last read or search has failed, for each partition with such a failure in the last 30 s. */
    public Map<TopicIdPartition, String> failures() {
        Map<TopicIdPartition, String> found = new HashMap<>();
        failed.forEach((id, one) -> found.put(id, one.reason()));
        cache.failures(found::put);
        return found;
    }

    /** Reports the partitions that cannot be read or searched. */
    public void look(Consumer<Finding> found) {
        cache.look(found);
        failed.forEach((id, one) -> found.accept(Finding.of(
                WarningKind.TIERED_STORAGE, id.topicPartition(), "cannot search by time: " + one.reason(), 0)));
    }
}
