package io.ottla.console.api;

import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.ottla.console.monitor.ConsoleJson;
import io.ottla.console.records.LogRanges;
import io.ottla.console.records.RecordDraft;
import io.ottla.records.DeadLetters;
import io.ottla.records.KnownSchema;
import io.ottla.records.Payload;
import io.ottla.records.SchemaCatalog;
import io.ottla.schemas.UnfitData;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.RequestText;
import io.ottla.web.endpoint.Right;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Writes records that somebody has typed or edited, and sends dead letters back. */
record ProduceEndpoints(Backend backend, RecordAccess records) {
    private static final int MAX_LETTERS = 500;
    private static final Duration SENDING_TIME = Duration.ofSeconds(3);

    /** {@code denied} says that the caller may not know whether the subject exists. {@code messages} are those of Protobuf. */
    record Sample(
            Payload.@Nullable Source schema,
            @Nullable String text,
            @Nullable String problem,
            boolean denied,
            List<String> messages) {}

    record Written(int partition, long offset) {}

    record Letters(@Nullable List<RecordDraft.@Nullable Place> records) {}

    /** The first {@code sent} records are back in their topics. A {@code problem} is that of the next one. */
    record SentBack(int sent, @Nullable String problem) {}

    List<Endpoint> all() {
        return List.of(
                backend.getRecords(
                                "/sample",
                                "Show data that fits a version of a subject",
                                call -> RecordAccess.refusing(() -> sample(call)))
                        .asking("subject", "version", "message")
                        .answering("ConsoleSample")
                        .needs(Right.NONE),
                Endpoint.post(
                                "/topics/{topic}/records",
                                "Write one record",
                                backend.withRecordBody(
                                        (call, body) -> RecordAccess.refusing(() -> produce(call, body))))
                        .taking("ConsoleRecordDraft")
                        .answering("ConsoleWritten")
                        .needs(Parameters.onTopic(AclOperation.WRITE)),
                Endpoint.post(
                                "/topics/{topic}/send-back",
                                "Send dead letters back to their topics",
                                backend.withRecordBody(this::sendBack))
                        .taking("ConsoleLetters")
                        .answering("ConsoleSentBack")
                        .needs(Parameters.onTopic(AclOperation.READ)));
    }

    private Sample sample(Call call) {
        String subject = Parameters.required(call, "subject");
        try {
            KnownSchema schema = new KnownSchema(
                    call.query("version").isEmpty()
                            ? records.schemas(call).latest(subject)
                            : records.schemas(call)
                                    .version(subject, Parameters.count(call, "version", 1, Integer.MAX_VALUE)));
            String message = call.query("message").orElse(null);
            return new Sample(
                    schema.source(subject, message),
                    schema.sample(message),
                    null,
                    false,
                    schema.codec().messages());
        } catch (SchemaCatalog.Missing missing) {
            boolean denied = backend.hasSchemas()
                    && Stream.of(AclOperation.READ, AclOperation.WRITE)
                            .noneMatch(operation -> call.rights().may(operation, AclResource.subject(subject)));
            return new Sample(null, null, missing.getMessage(), denied, List.of());
        }
    }

    private Written produce(Call call, ByteString body) {
        RecordDraft draft = read(body, RecordDraft.class);
        String topic = Parameters.topic(call);
        RecordAccess.requireUsersTopic(topic);
        backend.partitions(topic, Optional.ofNullable(draft.partition()).map(Long::valueOf));
        Optional<ConsumerRecord<byte[], byte[]>> original = Optional.ofNullable(draft.source())
                .map(source -> {
                    String from = Objects.requireNonNullElse(source.topic(), topic);
                    call.rights().require(AclOperation.READ, AclResource.topic(from));
                    return RecordAccess.whole(records.recordAt(call, from, source.partition(), source.offset()));
                });
        ProducerRecord<byte @Nullable [], byte @Nullable []> record =
                draft.encode(topic, records.schemas(call), original);
        try {
            RecordMetadata sent = records.writing(call, producer -> records.send(call, producer, record));
            return new Written(sent.partition(), sent.offset());
        } catch (InvalidRecordException refusal) {
            // A broker's message leaves out the names that only the data has. Their author may see them.
            if (String.valueOf(refusal.getMessage()).contains("*")) {
                draft.requirePlainValueFits(records.schemas(call));
            }
            throw refusal;
        }
    }

    private SentBack sendBack(Call call, ByteString body) {
        List<RecordDraft.@Nullable Place> places = read(body, Letters.class).records();
        if (places == null || places.size() > MAX_LETTERS || places.contains(null)) {
            throw HttpError.of(400, "'records' must list at most " + MAX_LETTERS + " partitions and offsets");
        }
        String topic = Parameters.topic(call);
        LogRanges logs = backend.read(call, topic, backend.topic(topic).partitions(), LogRanges::stable);
        long deadline = System.nanoTime() + SENDING_TIME.toNanos();
        return records.writing(
                call,
                producer -> backend.withRecords(call, reader -> {
                    int sent = 0;
                    for (; sent < places.size() && (sent == 0 || System.nanoTime() - deadline < 0); sent++) {
                        RecordDraft.Place place = Objects.requireNonNull(places.get(sent));
                        try {
                            sendBack(
                                    call,
                                    producer,
                                    RecordAccess.recordAt(
                                            reader,
                                            logs,
                                            new TopicPartition(topic, place.partition()),
                                            place.offset()));
                        } catch (HttpError | KafkaException | UnfitData failure) {
                            return new SentBack(
                                    sent,
                                    "Partition " + place.partition() + ", offset " + place.offset() + ": "
                                            + failure.getMessage());
                        }
                    }
                    return new SentBack(sent, null);
                }));
    }

    private void sendBack(Call call, Producer<byte[], byte[]> producer, ConsumerRecord<byte[], byte[]> letter) {
        String origin = DeadLetters.origin(RecordAccess.whole(letter))
                .orElseThrow(() -> HttpError.of(400, "Its headers name no topic that it came from, or several"));
        call.rights().require(AclOperation.WRITE, AclResource.topic(origin));
        records.send(
                call,
                producer,
                DeadLetters.restored(
                        letter, origin, backend.topic(origin).partitions().size()));
    }

    private static <T> T read(ByteString body, Class<T> type) {
        try {
            T read = ConsoleJson.MAPPER.readValue(RequestText.of(body), type);
            if (read == null) {
                throw HttpError.of(400, "The body must be a JSON object");
            }
            return read;
        } catch (JsonProcessingException e) {
            throw HttpError.of(400, "The body is not the JSON that /openapi.json describes");
        }
    }
}
