package io.ottla.tier.read;

import io.ottla.storage.tiering.DetachedSegment;
import io.ottla.tier.state.ReadWindow;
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

    /** Whether the entries of a window are being looked up. */
    boolean fillsWindow;

    /** Chunks that are loaded, are being loaded, or wait for space. */
    final class Range {
        final Chunks chunks;
        final long bytes;
        final Priority priority;

        /** Whether it was asked for as a part of a window. */
        final boolean ofWindow;

        /** Whether it ends an entry so small that a window may hold several. */
        final boolean endsSmallEntry;

        final CompletableFuture<@Nullable Void> loaded = new CompletableFuture<>();

        @Nullable
        DetachedSegment file;

        boolean readAhead;

        /** Of the reader that has come first. */
        @Nullable
        ReadWindow window;

        Range(Chunks chunks, Demand demand, boolean endsSmallEntry) {
            this.chunks = chunks;
            this.bytes = chunks.clearBytes();
            this.priority = demand.priority();
            this.ofWindow = demand.ofWindow;
            this.endsSmallEntry = endsSmallEntry;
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

        /** Whether it asks for a whole entry of a window. */
        boolean ofWindow;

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

        Priority priority() {
            return awaited ? Priority.READ : Priority.READ_AHEAD;
        }
    }

    boolean hasOrLoads(long offset) {
        return rangeOf(offset) != null || demands.containsKey(offset);
    }

    @Nullable
    Range rangeOf(long offset) {
        Map.Entry<Long, Range> floor = ranges.floorEntry(offset);
        return floor != null && offset < floor.getValue().chunks.nextOffset() ? floor.getValue() : null;
    }
}
