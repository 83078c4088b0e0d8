package io.ottla.console.api;

import io.ottla.admin.topic.TopicPurpose;
import io.ottla.console.records.LogRanges;
import io.ottla.console.records.RecordDraft;
import io.ottla.http.rest.schema.RegistryCatalog;
import io.ottla.http.rest.search.BoundedRanges;
import io.ottla.limits.fairness.ByteMeters;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.records.OversizedRecord;
import io.ottla.records.Format;
import io.ottla.records.RecordDecoder;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.search.Range;
import io.ottla.registry.api.RegistryPart;
import io.ottla.schemas.UnfitData;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Reads, decodes and writes records with the rights of a caller. The methods block. */
record RecordAccess(Backend backend) {
    private static final String UNANSWERED = "The partition has no leader that answers; retry";
    private static final String QUOTA_CLIENT_ID = "ottla-console";
    private static final long TIMEOUT_MS = Backend.TIMEOUT.toMillis();
    private static final Map<String, Object> PRODUCER = Map.of(
            "linger.ms",
            0,
            "enable.metrics.push",
            false,
            "max.request.size",
            32 << 20,
            "max.block.ms",
            TIMEOUT_MS,
            "request.timeout.ms",
            (int) TIMEOUT_MS,
            "delivery.timeout.ms",
            2 * (int) TIMEOUT_MS);

    /** Turns the refusals of decoders and encoders into HTTP's. */
    static <R> R refusing(Supplier<R> work) {
        try {
            return work.get();
        } catch (UnfitData | SchemaCatalog.Missing refusal) {
            throw HttpError.of(400, String.valueOf(refusal.getMessage()));
        } catch (SchemaCatalog.Unavailable outage) {
            throw HttpError.of(503, String.valueOf(outage.getMessage()));
        }
    }

    /** Looking at records must not create the registry's topic. */
    SchemaCatalog schemas(Call call) {
        return backend.hasSchemas()
                ? new RegistryCatalog(RegistryPart.registry(backend.node()), call.rights())
                : SchemaCatalog.EMPTY;
    }

    RecordDecoder decoder(Call call) {
        RecordDecoder decoder = new RecordDecoder(
                format(call, "key_format"), format(call, "value_format"), schemas(call), RecordDraft.MAX_DECODED_MIB);
        if (asksForUndecodable(call)) {
            decoder.checkSchemas();
        }
        return refusing(() -> decoder.inContext(call.query("context").orElse("")));
    }

    static boolean asksForUndecodable(Call call) {
        return Parameters.choice(call, "undecodable", "false", "true").equals("true");
    }

    private static Format format(Call call, String parameter) {
        String[] labels = Stream.of(Format.values()).map(Format::label).toArray(String[]::new);
        return Format.labelled(
                        Parameters.choice(call, call.query(parameter).isPresent() ? parameter : "format", labels))
                .orElseThrow();
    }

    /** The committed record at an offset. */
    ConsumerRecord<byte[], byte[]> recordAt(Call call, String topic, int number, long offset) {
        TopicPartition partition = new TopicPartition(topic, number);
        LogRanges logs =
                backend.read(call, topic, backend.partitions(topic, Optional.of((long) number)), LogRanges::stable);
        if (logs.ends().isEmpty()) {
            throw HttpError.of(503, UNANSWERED);
        }
        return backend.withRecords(call, reader -> recordAt(reader, logs, partition, offset));
    }

    static ConsumerRecord<byte[], byte[]> recordAt(
            BoundedRanges reader, LogRanges logs, TopicPartition partition, long offset) {
        List<ConsumerRecord<byte[], byte[]>> found = new ArrayList<>();
        long deadline = System.nanoTime() + Backend.TIMEOUT.toNanos();
        if (logs.clamp(partition, offset) == offset && offset < logs.end(partition)) {
            Map<TopicPartition, Long> reached = reader.read(
                    Map.of(partition, new Range(offset, offset + 1)),
                    found::add,
                    () -> System.nanoTime() - deadline > 0);
            if (reached.containsValue(offset)) {
                throw reader.whyNothing(UNANSWERED);
            }
        }
        return found.stream()
                .findFirst()
                .orElseThrow(() -> HttpError.of(
                        404, "Offset " + offset + " has no record: it was deleted, compacted or not committed"));
    }

    /** Refuses a record whose content was not read, because a copy of it would be empty. */
    static ConsumerRecord<byte[], byte[]> whole(ConsumerRecord<byte[], byte[]> record) {
        if (record instanceof OversizedRecord oversized) {
            throw HttpError.of(
                    413,
                    "Offset " + record.offset() + " of partition " + record.partition() + " cannot be copied. "
                            + oversized.reason());
        }
        return record;
    }

    /** The producer ends with the work. An idle one would ask for its topics again, and so create one that was deleted. */
    <R> R writing(Call call, Function<Producer<byte[], byte[]>, R> work) {
        try (Producer<byte[], byte[]> producer =
                backend.node().clients().as(call.caller()).producer(backend.clientId(), PRODUCER)) {
            return work.apply(producer);
        }
    }

    static void requireUsersTopic(String topic) {
        TopicPurpose.of(topic).ifPresent(purpose -> {
            throw HttpError.of(409, "The console does not write to " + topic + ", because Ottla needs it. " + purpose);
        });
    }

    /** Returns when the record is acknowledged. */
    @SuppressWarnings("NullAway") // Kafka's producer takes null keys and values.
    RecordMetadata send(
            Call call, Producer<byte[], byte[]> producer, ProducerRecord<byte @Nullable [], byte @Nullable []> record) {
        call.rights().require(AclOperation.WRITE, AclResource.topic(record.topic()));
        requireUsersTopic(record.topic());
        backend.partitions(
                record.topic(), Optional.ofNullable(record.partition()).map(Long::valueOf));
        // The broker's delay would end with this call's producer.
        long delayMs = charge(call, 0);
        if (delayMs > 0) {
            LimitRefusals.HTTP_QUOTA.add();
            throw HttpError.of(
                    429,
                    "You have written more than your quota producer_byte_rate allows; retry in " + (delayMs / 1_000 + 1)
                            + " s");
        }
        try {
            RecordMetadata sent = producer.send(record).get();
            long headers = Stream.of(record.headers().toArray())
                    .mapToLong(header -> header.value() == null ? 0 : header.value().length)
                    .sum();
            var _ = charge(
                    call, headers + Math.max(0, sent.serializedKeySize()) + Math.max(0, sent.serializedValueSize()));
            return sent;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException) {
                throw HttpError.of(
                        504, "The record was not acknowledged in time; check whether it was written before you retry");
            }
            throw e.getCause() instanceof KafkaException refusal ? refusal : new KafkaException(e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private long charge(Call call, long bytes) {
        return backend.node()
                .meters()
                .charge(ByteMeters.Direction.WRITE, Caller.principal(call.caller()), QUOTA_CLIENT_ID, bytes);
    }
}
