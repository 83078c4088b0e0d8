package io.ottla.coordinators.delivery;

import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.coordinators.delivery.state.Demand;
import io.ottla.coordinators.delivery.state.Selection;
import io.ottla.coordinators.delivery.state.SharePartition;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.storage.LogSlice;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.SlicedBatch;
import io.ottla.storage.producer.AbortedTransaction;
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
    private final TopicPartition name;
    private final SharePartition partition;
    private final ShareCounters counters;
    private final Runnable wake;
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
            SharePartitionId id, TopicPartition name, SharePartition partition, ShareCounters counters, Runnable wake) {
        this.wake = wake;
        this.id = id;
        this.name = name;
        this.partition = partition;
        this.counters = counters;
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

    /** Whether a fetch waits for records from tiered storage. */
    boolean isLoading() {
        return awaitedLoad != null && !awaitedLoad.toCompletableFuture().isDone();
    }

    Result fill(ShareFetch fetch, FetchBudget budget, LogView log, DeliveryRules rules) {
        long end = readableEnd(log, rules);
        partition.logStartsAt(log.logStartOffset(), Uptime.ms());
        Optional<Selection> found = partition.select(budget.demand(), end);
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
            Optional<List<AbortedTransaction>> aborted =
                    rules.committedOnly() && !read.slice().isEmpty()
                            ? log.abortedTransactions(selection.nextOffset(), read.slice(), end)
                            : Optional.of(List.of());
            if (aborted.isEmpty() || !pick.scan(aborted.get(), budget.demand())) {
                return Result.AGAIN;
            }
            return deliver(fetch, budget, pick);
        } finally {
            pick.release();
        }
    }

    private ReadResult read(Selection selection, FetchBudget budget, LogView log, long end) {
        if (!budget.first()) {
            selection.accompany();
        }
        ReadResult result = log.read(selection.nextOffset(), budget.maxBytes(), end, budget.first());
        if (result instanceof ReadResult.Loading loading && !loading.ended().equals(awaitedLoad)) {
            awaitedLoad = loading.ended();
            awaitedLoad.thenRun(wake);
        }
        return result;
    }

    private Result deliver(ShareFetch fetch, FetchBudget budget, Pick pick) {
        Selection selection = pick.selection;
        boolean enough = selection.isFull()
                || pick.slice.isSealed()
                || pick.slice.length() >= Math.min(budget.minBytes(), budget.maxBytes());
        if (selection.size() == 0 || !enough) {
            return partition.skip(selection, Uptime.ms()) ? Result.AGAIN : Result.DONE;
        }
        pick.trim();
        MemoryRecords cut =
                budget.cut() ? CutBatches.of(name, pick.slice, selection).orElse(null) : null;
        boolean taken = fetch.take(
                budget,
                selection.isSuspect(),
                () -> new Delivered(
                        id,
                        Errors.NONE,
                        cut == null ? pick.handOver() : null,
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
        LogSlice slice;
        private int from = -1;
        private int to;
        private boolean handedOver;

        Pick(Selection selection, LogSlice slice) {
            this.selection = selection;
            this.slice = slice;
        }

        /**
         * Offers the batches to the selection. Returns false if the log was cut meanwhile. For leases it skips the markers that follow,
         * which would count as waiting jobs until the next fetch.
         */
        boolean scan(List<AbortedTransaction> aborted, Demand demand) {
            slice.visitBatches(batch -> {
                boolean deliverable = !isAborted(batch, aborted) && !(batch.control() && demand.forLeases());
                if (selection.isFull() && (deliverable || !selection.endsBefore(batch.baseOffset()))) {
                    return false;
                }
                boolean byRecord = demand.exact() && deliverable && batch.hasGaps();
                boolean chosen = byRecord
                        ? CompactedBatch.offer(selection, batch, slice.copyOf(batch))
                        : selection.offer(batch.baseOffset(), batch.lastOffset(), deliverable);
                if (chosen) {
                    from = from < 0 ? batch.position() : from;
                    to = batch.position() + batch.size();
                }
                return !selection.isFull() || demand.forLeases();
            });
            return !slice.isOutdated();
        }

        /** A marker is no part of its transaction: a Kafka member acquires it like a record, and acknowledges it as a gap. */
        private static boolean isAborted(SlicedBatch batch, List<AbortedTransaction> aborted) {
            return batch.transactional()
                    && !batch.control()
                    && aborted.stream()
                            .anyMatch(transaction -> transaction.producerId() == batch.producerId()
                                    && transaction.firstOffset() <= batch.lastOffset()
                                    && batch.baseOffset() <= transaction.lastOffset());
        }

        /** Cuts the slice to the selected batches, and loads them so that sending them blocks no event loop. */
        void trim() {
            slice = slice.narrow(from, to);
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
