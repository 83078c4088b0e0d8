package io.ottla.server.schedule;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.limits.conventions.ContractSettings;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.Holder;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.limits.level.Capability;
import io.ottla.limits.records.BatchRecords;
import io.ottla.limits.records.RecordLimit;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.records.Contracts;
import io.ottla.server.schedule.state.Timetable;
import io.ottla.storage.append.AppendResult.Rejected;
import io.ottla.storage.append.RecordError;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.batch.ClaimedSizes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/**
 * Checks a producer's batch for the topic of scheduled records, and makes the batch that is stored. That one has the same producer,
 * sequence and count, so the log detects a retry as it does for any batch. The writer's name comes from its connection. One thread.
 */
public final class Intake {
    /** What a batch may take when it is decompressed, with what the node adds to each record. */
    public static final int MAX_BATCH_BYTES = 8 << 20;

    /** What the node holds for each record of a batch, beside its bytes. */
    private static final int RECORD_BYTES = 200;

    private static final int MAX_ERRORS = 100;

    private final Broker broker;
    private final Function<String, Target> targets;
    private final long nowMs = System.currentTimeMillis();

    /** What has become of a batch. */
    public sealed interface Result {}

    /** It must not be stored. */
    public record Refused(Rejected objection) implements Result {}

    /** It names a topic that the node does not know. The topic may have been created a moment ago. */
    public record Unknown(Rejected objection) implements Result {}

    /** There is no memory for it now. */
    public record Postponed() implements Result {}

    /** It may be stored in this form, if it keeps these contracts. */
    public record Taken(MemoryRecords stored, List<Bound> bound) implements Result {}

    /**
     * The records for one topic with a contract, as that topic will get them.
     *
     * @param indexes their places in the producer's batch
     */
    public record Bound(String topic, Map<String, String> settings, MemoryRecords records, List<Integer> indexes) {}

    /** An intake that decides by the present metadata and time. */
    public Intake(Broker broker) {
        this.broker = broker;
        this.targets = Target.lookUp(broker);
    }

    /**
     * Takes a batch that its log has not validated yet.
     *
     * @param reserves is asked before the batch takes so many bytes of heap in all
     */
    public Result take(Contracts.Batch batch, LongPredicate reserves) {
        Optional<String> closed = refusalOfAll(batch.partition().partition());
        if (closed.isPresent()) {
            return new Refused(new Rejected(Rejection.INVALID_RECORD, closed.get()));
        }
        try {
            RecordBatch source = batch.records().firstBatch();
            source.ensureValid();
            ClaimedSizes.checkBlocks(batch.records().buffer().slice());
            try (BatchRecords records = new BatchRecords(batch.partition(), source, BufferSupplier.NO_CACHING)) {
                return take(batch, source, records, reserves);
            }
        } catch (KafkaException | IllegalArgumentException | IndexOutOfBoundsException malformed) {
            // The log refuses it first, and says why.
            return new Refused(new Rejected(Rejection.INVALID_RECORD, "The batch is malformed"));
        }
    }

    private Result take(Contracts.Batch batch, RecordBatch source, BatchRecords records, LongPredicate reserves) {
        Access access = new Access(broker.authorizer(), batch.context().caller(), "Produce");
        String writer = access.caller().principal().toString();
        List<Scheduled> taken = new ArrayList<>();
        List<RecordError> errors = new ArrayList<>();
        long bytes = 0;
        boolean lacksTopic = false;
        for (int index = 0; errors.size() < MAX_ERRORS && records.next(); index++) {
            bytes += records.bytesToRead() + writer.length() + RECORD_BYTES;
            if (bytes > MAX_BATCH_BYTES || records.bytesToRead() == 0) {
                return new Refused(new Rejected(
                        Rejection.MESSAGE_TOO_LARGE, "A batch of scheduled records takes at most 8 MiB uncompressed"));
            } else if (bytes > RecordLimit.LARGE_BYTES && !reserves.test(ReadMemory.COPIES * bytes)) {
                return new Postponed();
            }
            ConsumerRecord<byte[], byte[]> record = records.read(Optional.empty());
            try {
                Scheduled one = Scheduled.of(writer, record.key(), record.value(), record.headers(), nowMs);
                bytes += (long) RecordLimit.HEADER_BYTES * one.headers().size();
                if (!access.allows(Operation.WRITE, Resource.topic(one.topic()))) {
                    throw new IllegalArgumentException(
                            writer + " is not authorized: it needs an ACL that allows WRITE on topic " + one.topic());
                }
                lacksTopic |= !one.cancels() && targets.apply(one.topic()).partitions() == 0;
                requireRoom(one, index + 1);
                taken.add(one);
            } catch (IllegalArgumentException wrong) {
                errors.add(new RecordError(index, String.valueOf(wrong.getMessage())));
            }
        }
        if (!errors.isEmpty()) {
            Rejected objection = new Rejected(
                    Rejection.INVALID_RECORD,
                    "Record " + errors.getFirst().batchIndex() + " of the batch cannot be scheduled. "
                            + errors.getFirst().message(),
                    List.copyOf(errors));
            return lacksTopic ? new Unknown(objection) : new Refused(objection);
        }
        return taken.isEmpty() || source.isControlBatch()
                ? new Refused(new Rejected(Rejection.INVALID_RECORD, "The batch has no records"))
                : new Taken(stored(source, taken), bound(taken));
    }

    /**
     * Checks one record before it shares a batch with others, except for its writer's rights and its topic's contract.
     *
     * @return the record that its topic will get; empty for a cancellation
     * @throws IllegalArgumentException with the reason why it would be refused
     */
    public Optional<ProducerRecord<byte[], byte[]>> preview(String writer, ProducerRecord<byte[], byte[]> record) {
        if (!broker.metadata().image().allows(Capability.SCHEDULED_RECORDS)) {
            throw new IllegalArgumentException(ScheduledTopic.NEEDS_LEVEL);
        }
        Scheduled one = Scheduled.of(writer, record.key(), record.value(), record.headers(), nowMs);
        // This node may not know yet of a topic that was just created.
        if (targets.apply(one.topic()).partitions() > 0) {
            requireRoom(one, 1);
        }
        return one.cancels() ? Optional.empty() : Optional.of(one.toTarget(null));
    }

    private Optional<String> refusalOfAll(int partition) {
        if (!broker.metadata().image().allows(Capability.SCHEDULED_RECORDS)) {
            return Optional.of(ScheduledTopic.NEEDS_LEVEL);
        }
        return partition == 0 && !targets.apply(ScheduledTopic.NAME).log().isDeleted()
                ? Optional.empty()
                : Optional.of("Topic " + ScheduledTopic.NAME + " must have one partition and cleanup.policy=compact");
    }

    /** Throws unless the record's topic accepts it, and the heap has room for so many entries. */
    private void requireRoom(Scheduled record, int entries) {
        if (record.cancels()) {
            return;
        }
        targets.apply(record.topic()).obstacle(record).ifPresent(why -> {
            throw new IllegalArgumentException(why);
        });
        Holder holder = holder(record.writer(), record.topic());
        if (!HeapAccount.OF_PROCESS.admits(holder, (long) entries * Timetable.ENTRY_BYTES)) {
            throw new IllegalArgumentException(HeapAccount.refusal(holder));
        }
    }

    static Holder holder(String writer, String topic) {
        return HeapAccount.OF_PROCESS.holder(HeapShare.SCHEDULED_RECORDS, writer, topic);
    }

    private MemoryRecords stored(RecordBatch source, List<Scheduled> records) {
        UUID unique = UUID.randomUUID();
        try (MemoryRecordsBuilder batch = MemoryRecords.builder(
                ByteBuffer.allocate(source.sizeInBytes()),
                RecordBatch.CURRENT_MAGIC_VALUE,
                Compression.of(source.compressionType()).build(),
                TimestampType.CREATE_TIME,
                0,
                RecordBatch.NO_TIMESTAMP,
                source.producerId(),
                source.producerEpoch(),
                source.baseSequence(),
                source.isTransactional(),
                RecordBatch.NO_PARTITION_LEADER_EPOCH)) {
            long number = unique.getLeastSignificantBits();
            for (Scheduled record : records) {
                byte[] key = ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(unique.getMostSignificantBits())
                        .putLong(number++)
                        .array();
                batch.append(nowMs, key, record.encode(), record.headerArray());
            }
            return batch.build();
        }
    }

    private List<Bound> bound(List<Scheduled> records) {
        Map<String, List<Integer>> indexes = new LinkedHashMap<>();
        for (int index = 0; index < records.size(); index++) {
            Target target = targets.apply(records.get(index).topic());
            if (!records.get(index).cancels() && ContractSettings.isOn(target.settings())) {
                indexes.computeIfAbsent(target.name(), _ -> new ArrayList<>()).add(index);
            }
        }
        List<Bound> bound = new ArrayList<>();
        indexes.forEach((topic, places) -> {
            SimpleRecord[] plain = places.stream()
                    .map(records::get)
                    .map(one -> new SimpleRecord(nowMs, one.key(), one.value(), one.headerArray()))
                    .toArray(SimpleRecord[]::new);
            bound.add(new Bound(
                    topic,
                    targets.apply(topic).settings(),
                    MemoryRecords.withRecords(Compression.NONE, plain),
                    places));
        });
        return bound;
    }
}
