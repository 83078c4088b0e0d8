package io.ottla.tier.read;

import io.ottla.storage.DetachedSegment;
import io.ottla.tier.store.Priority;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What the cache holds and loads of one history of one partition. Guarded by the {@link TierCache}. */
final class CachedPartition {
    /** By first offset. They do not overlap. */
    final NavigableMap<Long, Range> ranges = new TreeMap<>();

    /** By the offset that was asked for. */
    final Map<Long, Demand> demands = new HashMap<>();

    /** Chunks that are loaded, are being loaded, or wait for space. */
    final class Range {
        final Chunks chunks;
        final long bytes;
        final Priority priority;
        final CompletableFuture<@Nullable Void> loaded = new CompletableFuture<>();

        @Nullable
        DetachedSegment file;

        boolean readAhead;

        Range(Chunks chunks, Priority priority) {
            this.chunks = chunks;
            this.bytes = chunks.bytes();
            this.priority = priority;
            ranges.put(chunks.firstOffset(), this);
        }

        void forget() {
            ranges.remove(chunks.firstOffset(), this);
        }
    }

    /** The attempts to load one offset, until one succeeds or nobody asks any more. */
    static final class Demand {
        final long offset;
        final long sinceMs;
        long askedMs;

        /** False while it only reads ahead. */
        boolean awaited;

        /** Ends after the attempt under way, and after the pause that follows a failure. */
        @Nullable
        CompletableFuture<@Nullable Void> attempt;

        long pauseMs;
        String trouble = "the store has not answered, or the cache is full";

        Demand(long offset, long nowMs) {
            this.offset = offset;
            this.sinceMs = nowMs;
            this.askedMs = nowMs;
        }
    }

    @Nullable
    Range rangeOf(long offset) {
        Map.Entry<Long, Range> floor = ranges.floorEntry(offset);
        return floor != null && offset < floor.getValue().chunks.nextOffset() ? floor.getValue() : null;
    }
}
