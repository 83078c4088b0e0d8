package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/** Writes records and their progress in one transaction, and then their offset syncs. */
final class TargetWriter {
    private static final int SYNCS_PER_TRANSACTION = 64;

    private final CopyPlan plan;
    private final FlowSettings settings;
    private final Admin sourceAdmin;
    private final Admin targetAdmin;
    private final Conversion conversion;
    private final Takeover takeover;
    private final boolean transactional;
    private final Producer<byte[], byte[]> producer;
    private final SyncWriter syncs;
    private final AtomicReference<RuntimeException> failure = new AtomicReference<>();

    TargetWriter(CopyPlan plan, Cluster source, Cluster target, Conversion conversion) {
        this.plan = plan;
        this.conversion = conversion;
        settings = plan.flow().settings();
        sourceAdmin = source.admin();
        targetAdmin = target.admin();
        takeover = new Takeover(settings, target);
        Map<String, Object> defaults = ProducerDefaults.of(plan, targetAdmin);
        Optional<Producer<byte[], byte[]>> exactlyOnce = transactionalProducer(plan, target, takeover, defaults);
        transactional = exactlyOnce.isPresent();
        producer = exactlyOnce.orElseGet(() -> target.producer(defaults));
        Cluster syncCluster = settings.syncCluster().equals(settings.source) ? source : target;
        syncs = new SyncWriter(
                syncCluster.producer(Map.of("max.block.ms", 2000)),
                settings.syncCluster(),
                plan.flow().rules().syncTopic(),
                plan.flow().problems());
    }

    private static Optional<Producer<byte[], byte[]>> transactionalProducer(
            CopyPlan plan, Cluster target, Takeover takeover, Map<String, Object> defaults) {
        if (plan.flow().settings().worker("exactly.once.source.support", "").equalsIgnoreCase("disabled")) {
            return Optional.empty();
        }
        Map<String, Object> config = new HashMap<>(defaults);
        config.put(
                "transactional.id", takeover.idPrefix() + plan.share().slots().get(0));
        Producer<byte[], byte[]> created = target.producer(config);
        try {
            takeover.fence(plan.share());
            created.initTransactions();
            probeOldTarget(plan, created);
            return Optional.of(created);
        } catch (KafkaException e) {
            created.close(Duration.ZERO);
            if (plan.besideMirrorMaker() || !(isDenial(e) || isDenial(e.getCause()))) {
                throw e;
            }
            boolean tooOld =
                    e instanceof UnsupportedVersionException || e.getCause() instanceof UnsupportedVersionException;
            String advice = tooOld
                    ? "upgrade it to Kafka 2.5 or newer"
                    : "allow the transactional ids " + takeover.idPrefix() + "*";
            plan.flow()
                    .problems()
                    .report(
                            "delivery",
                            "the target denies transactions, so records are copied at least once: " + advice);
            return Optional.empty();
        }
    }

    /** Kafka before 2.5 starts transactions but refuses {@link #sendGeneration}. A target with topic ids is newer. */
    private static void probeOldTarget(CopyPlan plan, Producer<byte[], byte[]> producer) {
        if (plan.topicIds().values().stream().anyMatch(ids -> ids.copy().isEmpty())) {
            producer.beginTransaction();
            sendGeneration(plan, producer);
            producer.abortTransaction();
        }
    }

    /** Adds an offset to the transaction. The group refuses it once the share has moved to another task. */
    private static void sendGeneration(CopyPlan plan, Producer<byte[], byte[]> producer) {
        TopicPartition slot = new TopicPartition(
                plan.flow().settings().progressTopic(), plan.share().slots().get(0));
        producer.sendOffsetsToTransaction(
                Map.of(slot, new OffsetAndMetadata(0)), plan.share().generation());
    }

    private static boolean isDenial(@Nullable Throwable error) {
        return error instanceof TransactionalIdAuthorizationException || error instanceof UnsupportedVersionException;
    }

    /** Stores the first offset to copy. */
    void startAt(TopicPartition partition, long offset) {
        begin();
        commit(Map.of(partition, new Progress(offset - 1, -1, ids(partition), plan.sourceId())));
    }

    /** Records that were read, and a check of their topics that started after the read. */
    record Pending(List<SourceReader.Chunk> chunks, TopicIdCheck originals) {}

    /** Does not block, and may run during a {@link #write}. That hides the round trip to the source. */
    Pending prepare(List<SourceReader.Chunk> chunks) {
        Map<String, String> originals = new HashMap<>();
        chunks.forEach(chunk ->
                originals.put(chunk.partition().topic(), ids(chunk.partition()).original()));
        return new Pending(chunks, TopicIdCheck.start(sourceAdmin, originals));
    }

    /** After a failure the writer is unusable. Its successor aborts the open transaction. */
    void write(Pending pending) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch = new HashMap<>();
        for (SourceReader.Chunk chunk : pending.chunks()) {
            batch.computeIfAbsent(chunk.partition(), unused -> new ArrayList<>())
                    .addAll(chunk.records());
        }
        // No transaction is open yet, because a dead source answers only with a timeout.
        pending.originals().await();
        checkCopies(batch.keySet());
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> shared = new HashMap<>();
        List<Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>>> retries = new ArrayList<>();
        batch.forEach((partition, records) -> {
            var pieces = plan.stopped().transactions(partition, records);
            if (!pieces.get(0).isEmpty()) {
                shared.put(partition, pieces.get(0));
            }
            pieces.stream().skip(1).forEach(piece -> retries.add(Map.of(partition, piece)));
        });
        if (!shared.isEmpty()) {
            writeTransaction(shared);
        }
        retries.forEach(this::writeTransaction);
    }

    private void checkCopies(Set<TopicPartition> partitions) {
        Map<String, String> copies = new HashMap<>();
        for (TopicPartition partition : partitions) {
            copies.put(
                    plan.flow().rules().remote(partition.topic()),
                    ids(partition).copy());
        }
        TopicIdCheck.start(targetAdmin, copies).await();
    }

    private void writeTransaction(Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch) {
        Map<TopicPartition, OffsetHistory> runs = new HashMap<>();
        Map<TopicPartition, Progress> reached = new HashMap<>();
        begin();
        try {
            batch.forEach((partition, records) -> {
                runs.put(partition, send(partition, records));
                var last = records.get(records.size() - 1);
                reached.put(
                        partition,
                        new Progress(last.offset(), last.leaderEpoch().orElse(-1), ids(partition), plan.sourceId()));
            });
            producer.flush();
        } catch (KafkaException e) {
            failure.compareAndSet(null, e);
        }
        throwFailure();
        commit(reached);
        batch.forEach(plan.flow().metrics()::copied);
        reached.forEach((partition, progress) -> plan.stopped().copied(partition, progress.offset()));
        if (settings.flag("emit.offset-syncs.enabled", true)) {
            syncs.write(runs);
        }
    }

    /** The producer's thread fills the returned history. It is complete after a flush. */
    private OffsetHistory send(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        String remote = plan.flow().rules().remote(partition.topic());
        OffsetHistory runs = new OffsetHistory(SYNCS_PER_TRANSACTION);
        for (ConsumerRecord<byte[], byte[]> record : records) {
            throwFailure();
            ProducerRecord<byte[], byte[]> copy;
            try {
                copy = conversion.apply(remote, record);
            } catch (RuntimeException | LinkageError e) {
                plan.stopped().refused(partition, record.offset(), e);
                throw new CopyPlan.Outdated();
            }
            if (copy != null) {
                long upstream = record.offset();
                producer.send(copy, (written, error) -> {
                    if (error != null) {
                        failed(partition, upstream, error);
                    } else if (written.hasOffset()
                            && written.partition() == partition.partition()
                            && written.topic().equals(remote)) {
                        runs.add(new OffsetSync(upstream, written.offset(), 1));
                    }
                });
            }
        }
        return runs;
    }

    /** Only the first error counts: it also fails the batches of other partitions. */
    private void failed(TopicPartition partition, long offset, Exception error) {
        boolean refused = error instanceof RecordTooLargeException
                || error instanceof RecordBatchTooLargeException
                || error instanceof InvalidRecordException
                || error instanceof InvalidTimestampException
                || error instanceof TopicAuthorizationException;
        RuntimeException reaction =
                refused ? new CopyPlan.Outdated() : new KafkaException("cannot write to " + settings.target, error);
        if (failure.compareAndSet(null, reaction) && refused) {
            plan.stopped().refused(partition, offset, error);
        }
    }

    private void throwFailure() {
        RuntimeException first = failure.get();
        if (first != null) {
            throw first;
        }
    }

    private void begin() {
        if (transactional) {
            producer.beginTransaction();
        }
    }

    private void commit(Map<TopicPartition, Progress> reached) {
        List<Future<RecordMetadata>> sends = new ArrayList<>();
        reached.forEach((partition, progress) -> sends.add(producer.send(new ProducerRecord<>(
                settings.progressTopic(),
                Progress.key(settings.source, partition).getBytes(UTF_8),
                progress.value()))));
        producer.flush();
        sends.forEach(sent -> result(sent));
        if (transactional) {
            // If the share moves after this, the new owner finds the progress in the log and waits for its outcome.
            sendGeneration(plan, producer);
            if (plan.besideMirrorMaker()) {
                takeover.checkStillFenced();
            }
            producer.commitTransaction();
        }
    }

    private TopicIds ids(TopicPartition partition) {
        return requireNonNull(plan.topicIds().get(partition));
    }
}
