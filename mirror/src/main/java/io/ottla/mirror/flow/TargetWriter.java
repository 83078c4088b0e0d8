package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.util.Objects.requireNonNull;

import io.ottla.mirror.flow.offsets.LostTail;
import io.ottla.mirror.flow.offsets.OffsetHistory;
import io.ottla.mirror.flow.offsets.OffsetSync;
import io.ottla.mirror.flow.offsets.SyncWriter;
import io.ottla.mirror.flow.progress.CopyEnd;
import io.ottla.mirror.flow.progress.PartitionProgress;
import io.ottla.mirror.flow.settings.FlowSettings;
import io.ottla.mirror.job.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Writes records and their progress in one transaction, and then their offset syncs. */
final class TargetWriter {
    private static final int RECORD_FRAME_BYTES = 128;
    private static final long MARKER_WAIT_MS = 2_000;
    private static final Duration MARKER_POLL = Duration.ofMillis(10);
    private static final Duration SOURCE_WAIT = Duration.ofMillis(200);

    private final CopyPlan plan;
    private final Flow flow;
    private final Admin sourceAdmin;
    private final Admin targetAdmin;
    private final Cluster target;
    private final Conversion conversion;
    private final ProducerDefaults defaults;
    private final TargetProducer producer;
    private final SyncWriter syncs;
    private final TransactionBudget budget;
    private final ProgressLedger ledger;
    private final Map<TopicPartition, OffsetAndMetadata> startOffsets;
    private final Map<TopicPartition, CopyEnd> copyEnds;
    private volatile boolean stopping;
    private volatile boolean hasCopied;

    /** Fences the earlier writers. Only then is their progress final, and read. */
    TargetWriter(CopyPlan plan, Cluster source, Cluster target, Conversion conversion) {
        this.plan = plan;
        this.conversion = conversion;
        flow = plan.flow();
        FlowSettings settings = flow.settings();
        sourceAdmin = source.admin();
        targetAdmin = target.admin();
        this.target = target;
        defaults = ProducerDefaults.of(plan, targetAdmin);
        producer = new TargetProducer(plan, target, defaults.settings());
        budget = new TransactionBudget(ProducerDefaults.transactionTimeoutMs(settings));
        Cluster syncCluster = settings.syncCluster().equals(settings.source) ? source : target;
        syncs = new SyncWriter(
                syncCluster.producer(Map.of("max.block.ms", 2000)),
                settings.syncCluster(),
                flow.rules().syncTopic(),
                flow.problems());
        StartOffsets start = new StartOffsets(plan, source, target, producer.transactional);
        startOffsets = start.offsets;
        copyEnds = new ConcurrentHashMap<>(start.written);
        // A MirrorMaker that runs beside the flow can start a task at any time, which reads only the records.
        boolean notes = producer.transactional
                && !plan.besideMirrorMaker()
                && !flow.refusesNotes().get();
        ledger = new ProgressLedger(flow.rules(), notes, start.inherited);
        if (!start.unstored.isEmpty()) {
            producer.begin();
            producer.commit(ledger.add(start.unstored, true, nowMs()));
        }
        flow.lostTails().keySet().removeAll(startOffsets.keySet());
    }

    Map<TopicPartition, OffsetAndMetadata> startOffsets() {
        return startOffsets;
    }

    /** What each copy has committed, by source partition. For any thread. */
    Map<TopicPartition, CopyEnd> copyEnds() {
        return Map.copyOf(copyEnds);
    }

    boolean hasCopied() {
        return hasCopied;
    }

    /** For any thread. No further transaction begins, except that of {@link #storeProgress}. */
    void stop() {
        stopping = true;
    }

    /** Records that were read, and a check of their topics that started after the read. */
    record Pending(List<SourceReader.Chunk> chunks, TopicIdCheck originals) {}

    /** Does not block, and may run during a {@link #write}. That hides the round trip to the source. */
    Pending prepare(List<SourceReader.Chunk> chunks) {
        Map<String, String> originals = new HashMap<>();
        chunks.forEach(chunk -> originals.put(
                chunk.partition().topic(), plan.ids(chunk.partition()).original()));
        return new Pending(chunks, TopicIdCheck.start(sourceAdmin, originals));
    }

    /** After a failure the writer is unusable. Its successor aborts the open transaction. */
    void write(Pending pending) {
        // No transaction is open yet, because a dead source answers only with a timeout.
        while (!stopping && !pending.originals().isAnswered(SOURCE_WAIT)) {
            storeProgressIfDue();
        }
        if (stopping) {
            return;
        }
        pending.originals().await();
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch = new HashMap<>();
        for (SourceReader.Chunk chunk : pending.chunks()) {
            batch.computeIfAbsent(chunk.partition(), _ -> new ArrayList<>()).addAll(chunk.records());
        }
        checkCopies(batch.keySet());
        if (!writeAll(batch)) {
            storeProgress();
            throw new CopyPlan.Outdated();
        }
        storeProgressIfDue();
    }

    private void storeProgressIfDue() {
        if (ledger.isDue(nowMs())) {
            storeProgress();
        }
    }

    /** Turns the note into progress records, so that MirrorMaker can continue. */
    void storeProgress() {
        if (ledger.hasNoted()) {
            producer.begin();
            producer.commit(ledger.add(Map.of(), true, nowMs()));
        }
    }

    private void checkCopies(Set<TopicPartition> partitions) {
        Map<String, String> copies = new HashMap<>();
        partitions.forEach(partition -> copies.put(
                flow.rules().remote(partition.topic()), plan.ids(partition).copy()));
        TopicIdCheck.start(targetAdmin, copies).await();
    }

    /** Returns false if a partition had to stop. */
    private boolean writeAll(Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch) {
        TransactionCutter cutter = new TransactionCutter(
                batch, partition -> defaults.limitBytes(flow.rules().remote(partition.topic())));
        batch.keySet()
                .forEach(partition ->
                        plan.stopped().refusedOffset(partition).ifPresent(offset -> cutter.suspect(partition, offset)));
        boolean complete = true;
        while (!cutter.isDone() && !stopping) {
            var transaction = cutter.next(budget.bytes());
            try {
                writeTransaction(transaction);
                cutter.written(transaction);
            } catch (RecordSender.Refusal refusal) {
                producer.abort();
                boolean alone = transaction.size() == 1
                        && transaction
                                        .getOrDefault(refusal.partition, List.of())
                                        .size()
                                == 1;
                if (alone && flow.settings().toleratesErrors() && refusal.liesInTheRecord()) {
                    producer.begin();
                    commit(transaction, Map.of(), List.of(refusal));
                    cutter.written(transaction);
                } else if (alone) {
                    plan.stopped().refused(refusal.partition, refusal.offset, refusal.reason);
                    cutter.drop(refusal.partition);
                    complete = false;
                } else {
                    cutter.suspect(refusal.partition, refusal.offset);
                }
            }
        }
        return complete;
    }

    private void writeTransaction(Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> transaction) {
        long beganMs = nowMs();
        RecordSender sender = new RecordSender(
                flow, conversion, producer.client, defaults.batchBytes() - RECORD_FRAME_BYTES, this::landed);
        producer.begin();
        try {
            sender.send(transaction);
        } catch (RecordSender.Refusal refusal) {
            producer.client.flush();
            checkTails(transaction.keySet());
            awaitMarkers(transaction.keySet());
            throw refusal;
        }
        checkTails(transaction.keySet());
        commit(transaction, sender.runs, sender.skipped);
        budget.took(
                transaction.values().stream()
                        .flatMap(List::stream)
                        .mapToLong(SourceReader::weight)
                        .sum(),
                nowMs() - beganMs);
    }

    /**
     * A record that lands at an offset which was written before shows that the copy has lost its end. That is noted at once,
     * because the transaction may fail for another reason, and its records then hide the loss.
     */
    private void landed(TopicPartition partition, long offset) {
        CopyEnd written = copyEnds.getOrDefault(partition, CopyEnd.UNKNOWN);
        if (offset < written.next()) {
            flow.lostTails().put(partition, new LostTail(written.lastRecord(), offset));
        }
    }

    private void checkTails(Set<TopicPartition> partitions) {
        if (partitions.stream().anyMatch(flow.lostTails()::containsKey)) {
            throw new CopyPlan.Outdated();
        }
    }

    /** An abort marker must not take the place of a commit marker that the target has lost. The next stream would not see that loss. */
    private void awaitMarkers(Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> due = new HashMap<>();
        partitions.forEach(partition -> due.put(
                flow.rules().remote(partition),
                copyEnds.getOrDefault(partition, CopyEnd.UNKNOWN).next()));
        long deadlineMs = nowMs() + MARKER_WAIT_MS;
        while (producer.transactional && !due.isEmpty()) {
            if (nowMs() > deadlineMs) {
                throw new CopyPlan.Outdated();
            }
            var ends = target.offsets(due.keySet(), OffsetSpec.latest());
            due.entrySet().removeIf(copy -> result(requireNonNull(ends.get(copy.getKey()))) >= copy.getValue());
            LockSupport.parkNanos(due.isEmpty() ? 0 : MARKER_POLL.toNanos());
        }
    }

    private void commit(
            Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> transaction,
            Map<TopicPartition, OffsetHistory> runs,
            List<RecordSender.Refusal> skipped) {
        Map<TopicPartition, PartitionProgress> reached = new HashMap<>();
        transaction.forEach((partition, records) -> {
            var last = records.get(records.size() - 1);
            OffsetHistory history = runs.get(partition);
            List<OffsetSync> written = history == null ? List.of() : history.syncs();
            CopyEnd end = written.isEmpty()
                    ? copyEnds.getOrDefault(partition, CopyEnd.UNKNOWN)
                    : new CopyEnd(written.get(written.size() - 1).downstream(), producer.transactional);
            reached.put(
                    partition,
                    plan.progress(partition, last.offset(), last.leaderEpoch().orElse(-1), end));
        });
        producer.commit(ledger.add(reached, false, nowMs()));
        hasCopied = true;
        transaction.forEach(flow.metrics()::copied);
        reached.forEach((partition, progress) -> {
            copyEnds.put(partition, progress.copy());
            plan.stopped().copied(partition, progress.offset());
        });
        reportSkipped(skipped);
        if (plan.syncTopicExists().get()) {
            syncs.write(runs, partition -> plan.ids(partition).copy());
        }
    }

    /** Names the last skipped record of each partition. */
    private void reportSkipped(List<RecordSender.Refusal> skipped) {
        Map<TopicPartition, RecordSender.Refusal> last = new HashMap<>();
        skipped.forEach(refusal -> last.put(refusal.partition, refusal));
        last.forEach((partition, refusal) -> flow.problems()
                .report(
                        "skipped in " + partition,
                        "errors.tolerance=all has skipped offset " + refusal.offset + ": "
                                + Problems.describe(refusal.reason)));
        if (!skipped.isEmpty()) {
            flow.metrics().skipped(skipped.size());
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
