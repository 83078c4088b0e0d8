package io.ottla.coordinators.delivery;

import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.coordinators.delivery.state.Demand;
import io.ottla.coordinators.delivery.state.Selection;
import io.ottla.coordinators.delivery.state.SharePartition;
import io.ottla.coordinators.delivery.state.Stall;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.limits.conventions.Letter;
import io.ottla.storage.LogSlice;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.OffsetAndTimestamp;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** Fills a fetch from the log of one share partition. It waits for the disk. */
final class RecordPicker {
    private static final String BY_DURATION = "by_duration:";

    private final SharePartitionId id;
    private final SharePartition partition;
    private final ShareCounters counters;
    private final Runnable wake;
    private final LetterCopies copies;
    private final LetterCopies copiesForKeys;
    private final KeyReader keys;
    private @Nullable CompletionStage<?> awaitedLoad;

    /** What came of an attempt. */
    enum Result {
        /** No fetch can get anything now. */
        EXHAUSTED,
        /** The fetch got records, or does not want those that are there. */
        DONE,
        /** Something has changed, and another attempt may succeed. */
        AGAIN
    }

    /** {@code wake} is called, on any thread, when records may have arrived from tiered storage. */
    RecordPicker(
            SharePartitionId id,
            TopicPartition name,
            SharePartition partition,
            ShareCounters counters,
            Supplier<LetterCopies> letters,
            Runnable wake) {
        this.wake = wake;
        this.id = id;
        this.partition = partition;
        this.counters = counters;
        this.copies = letters.get();
        this.copiesForKeys = letters.get();
        this.keys = new KeyReader(name, partition, copiesForKeys, this::await);
    }

    /** Where a group without a start offset begins. The stage completes later only if tiered storage is searched. */
    static CompletionStage<Long> resetOffset(Supplier<LogView> newest, DeliveryRules rules, long wallMs) {
        LogView log = newest.get();
        long latest = readableEnd(log, rules);
        if (!rules.offsetReset().startsWith(BY_DURATION)) {
            return CompletableFuture.completedFuture(
                    rules.offsetReset().equals("earliest") ? log.logStartOffset() : latest);
        }
        Duration age = Duration.parse(rules.offsetReset().substring(BY_DURATION.length()));
        long sinceMs = age.compareTo(Duration.ofMillis(wallMs)) >= 0 ? 0 : wallMs - age.toMillis();
        Optional<OffsetAndTimestamp> local = log.offsetForTimestamp(sinceMs);
        return newest.get()
                .tiered()
                .map(tiered -> tiered.offsetForTimestamp(sinceMs))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
                .thenApply(tiered -> Math.min(
                        latest,
                        tiered.or(() -> local).map(OffsetAndTimestamp::offset).orElse(latest)));
    }

    private static long readableEnd(LogView log, DeliveryRules rules) {
        return rules.committedOnly() ? log.lastStableOffset() : log.highWatermark();
    }

    /** Whether a fetch waits for records from tiered storage, or from their dead letters. */
    boolean isLoading() {
        return (awaitedLoad != null && !awaitedLoad.toCompletableFuture().isDone()) || copies.isLoading();
    }

    Optional<Stall> stall() {
        return copies.stall().or(copiesForKeys::stall);
    }

    /** Reads more keys if the group is ordered, and returns whether another call may bring more. */
    boolean readKeys(LogView log, DeliveryRules rules) {
        partition.logStartsAt(log.logStartOffset(), Uptime.ms());
        return keys.step(log, rules, readableEnd(log, rules));
    }

    Result fill(ShareFetch fetch, FetchBudget budget, LogView log, DeliveryRules rules) {
        boolean moreKeys;
        try {
            moreKeys = readKeys(log, rules);
        } catch (StorageException ahead) {
            if (partition.select(budget.demand(), readableEnd(log, rules)).isEmpty()) {
                throw ahead;
            }
            moreKeys = false;
        }
        Result result = pick(fetch, budget, log, rules);
        return moreKeys && result != Result.AGAIN && !fetch.hasResultOf(id) ? Result.AGAIN : result;
    }

    private Result pick(ShareFetch fetch, FetchBudget budget, LogView log, DeliveryRules rules) {
        long end = readableEnd(log, rules);
        Optional<Selection> found = partition.select(budget.demand(), end);
        if (found.isEmpty() || found.get().nextOffset() >= log.logStartOffset()) {
            copies.forget();
        } else if (copies.of(found.get().nextOffset()).isPresent()) {
            return deliverRedriven(fetch, budget, found.get(), log.logStartOffset());
        } else {
            found = partition.select(budget.demand(), log.logStartOffset(), end);
        }
        if (found.isEmpty()) {
            return budget.demand().maxRecords() > 0 && !budget.demand().busy() ? Result.EXHAUSTED : Result.DONE;
        }
        Selection selection = found.get();
        ReadResult result = read(selection, budget, log, end);
        if (result instanceof ReadResult.Loading || result instanceof ReadResult.Unavailable) {
            // A retry that waits for the store must not stop the records on the disk.
            Optional<Selection> local = partition.select(budget.demand(), log.localStartOffset(), end);
            if (local.isEmpty()) {
                result.orThrow();
                return Result.EXHAUSTED;
            }
            selection = local.get();
            result = read(selection, budget, log, end);
        }
        if (!(result instanceof ReadResult.Read read)) {
            return Result.AGAIN;
        }
        Pick pick = new Pick(selection, read.slice());
        try {
            Optional<AbortedBatches> aborted = AbortedBatches.of(log, rules, selection.nextOffset(), read.slice(), end);
            if (aborted.isEmpty() || !pick.scan(aborted.get(), budget.demand())) {
                return Result.AGAIN;
            }
            return deliver(fetch, budget, pick, budget.cut() || rules.byKey());
        } finally {
            pick.release();
        }
    }

    private ReadResult read(Selection selection, FetchBudget budget, LogView log, long end) {
        if (!budget.first()) {
            selection.accompany();
        }
        ReadResult result = log.read(selection.nextOffset(), budget.maxBytes(), end, budget.first());
        await(result);
        return result;
    }

    private void await(ReadResult result) {
        if (result instanceof ReadResult.Loading loading && !loading.ended().equals(awaitedLoad)) {
            awaitedLoad = loading.ended();
            awaitedLoad.thenRun(wake);
        }
    }

    /** The log has lost these records, so their dead letters stand in. */
    private Result deliverRedriven(ShareFetch fetch, FetchBudget budget, Selection selection, long logStart) {
        if (!budget.first()) {
            selection.accompany();
        }
        List<Letter> letters = selection
                .offerRedriven(logStart, offset -> copies.loaded(offset).isPresent())
                .stream()
                .map(offset -> copies.loaded(offset).orElseThrow())
                .toList();
        if (letters.isEmpty()) {
            return partition.skip(selection, Uptime.ms()) ? Result.AGAIN : Result.DONE;
        }
        return take(fetch, budget, selection, () -> null, LetterCopies.jobs(letters));
    }

    /** {@code cuts} is for a member that takes few records, and for an ordered group, whose free jobs lie between many that wait. */
    private Result deliver(ShareFetch fetch, FetchBudget budget, Pick pick, boolean cuts) {
        Selection selection = pick.selection;
        boolean enough = selection.isFull()
                || pick.slice.isSealed()
                || pick.slice.length() >= Math.min(budget.minBytes(), budget.maxBytes());
        if (selection.size() == 0 || !enough) {
            return partition.skip(selection, Uptime.ms()) ? Result.AGAIN : Result.DONE;
        }
        MemoryRecords cut = cuts
                ? pick.batches
                        .cut(pick.slice, selection, CutBatches.MAX_BYTES_OF_A_FETCH - fetch.cutBytes())
                        .orElse(null)
                : null;
        if (cut == null) {
            pick.trim();
        }
        return take(fetch, budget, selection, () -> cut == null ? pick.handOver() : null, cut);
    }

    private Result take(
            ShareFetch fetch,
            FetchBudget budget,
            Selection selection,
            Supplier<@Nullable LogSlice> batches,
            @Nullable MemoryRecords cut) {
        boolean taken = fetch.take(
                budget,
                selection.isSuspect(),
                () -> new Delivered(
                        id,
                        Errors.NONE,
                        batches.get(),
                        cut,
                        partition.acquire(selection, Uptime.ms()),
                        selection.isSuspect()));
        partition.skip(selection, Uptime.ms());
        counters.add(ShareCounters.Event.DELIVERED_RECORD, taken ? selection.size() : 0);
        return taken ? Result.DONE : Result.AGAIN;
    }

    /** A slice of the log, and the bytes of it that hold the selected records. */
    private static final class Pick {
        final Selection selection;
        final CutBatches batches = new CutBatches();
        LogSlice slice;
        private boolean handedOver;

        Pick(Selection selection, LogSlice slice) {
            this.selection = selection;
            this.slice = slice;
        }

        /**
         * Offers the batches to the selection. Returns false if the log was cut meanwhile. For leases it skips the markers that follow,
         * which would count as waiting jobs until the next fetch.
         */
        boolean scan(AbortedBatches aborted, Demand demand) {
            slice.visitBatches(batch -> {
                boolean deliverable = !aborted.has(batch) && !(batch.control() && demand.forLeases());
                if (selection.isFull() && (deliverable || !selection.endsBefore(batch.baseOffset()))) {
                    return false;
                }
                boolean byRecord = demand.exact() && deliverable && batch.hasGaps();
                long before = selection.size();
                boolean chosen = byRecord
                        ? CompactedBatch.offer(selection, batch, slice.copyOf(batch))
                        : selection.offer(batch.baseOffset(), batch.lastOffset(), deliverable);
                if (chosen) {
                    batches.add(batch, selection.size() - before);
                }
                return !selection.isFull() || demand.forLeases();
            });
            return !slice.isOutdated();
        }

        /** Cuts the slice to the selected batches, and loads them so that sending them blocks no event loop. */
        void trim() {
            slice = slice.narrow(batches.from(), batches.to());
            if (slice.isCold()) {
                slice.readAhead();
            }
        }

        LogSlice handOver() {
            handedOver = true;
            return slice;
        }

        void release() {
            if (!handedOver) {
                slice.release();
            }
        }
    }
}
