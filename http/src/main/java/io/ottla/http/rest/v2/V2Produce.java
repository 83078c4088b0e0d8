package io.ottla.http.rest.v2;

import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.kafka.KafkaFailures;
import io.ottla.http.rest.kafka.RecordSender;
import io.ottla.http.rest.kafka.SendDeadline;
import io.ottla.web.Futures;
import io.ottla.web.Json;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.RecordTrees;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Produces a batch. All records are parsed before the first is sent, and each gets its own result. */
record V2Produce(RecordSender sender, SchemaFormats schemas) {
    private static final int TOPIC_NOT_FOUND = 40401;
    private static final int KAFKA_ERROR = 50002;
    private static final int KAFKA_RETRIABLE_ERROR = 50003;

    List<Endpoint> endpoints() {
        return List.of(
                Endpoint.post(
                                "/topics/{topic_name}",
                                "Produce records to a topic",
                                call -> produce(call, OptionalInt.empty()))
                        .asking("strict")
                        .taking("V2ProduceRequest")
                        .answering("V2ProduceResponse"),
                Endpoint.post(
                                "/topics/{topic_name}/partitions/{partition_id}",
                                "Produce records to a partition",
                                call -> produce(call, OptionalInt.of(call.number("partition_id"))))
                        .asking("strict")
                        .taking("V2ProduceRequest")
                        .answering("V2ProduceResponse"));
    }

    /** What became of a record: its place, or why it has none. */
    private record Outcome(
            @Nullable RecordMetadata sent, @Nullable Throwable failure) {}

    private CompletionStage<HttpResponse> produce(Call call, OptionalInt partition) {
        String format = V2Types.producedFormat(call);
        var type = V2Types.answer(call);
        String topic = call.parameter("topic_name");
        SchemaFormats asked = schemas.askedBy(call);
        return call.records()
                .thenApply(ByteString::compact)
                .thenCompose(bytes -> send(
                        topic, bytes, partitions -> V2Batch.of(topic, partition, partitions, format, bytes, asked)))
                .thenApply(answer -> Json.response(statusOf(answer), type, answer))
                .exceptionally(failure -> {
                    throw KafkaFailures.translate(failure);
                });
    }

    private CompletionStage<ObjectNode> send(String topic, ByteString bytes, IntFunction<V2Batch> parse) {
        SendDeadline deadline = SendDeadline.fromNow();
        return sendOnce(topic, bytes, parse, deadline).exceptionallyCompose(failure -> {
            if (Futures.unwrap(failure) instanceof HttpError refusal && refusal.code() == V2Batch.PARTITION_NOT_FOUND) {
                // Nothing was sent, and the topic may have grown since its partitions were counted.
                sender.topics().forget(topic);
                return sendOnce(topic, bytes, parse, deadline);
            }
            return CompletableFuture.failedFuture(failure);
        });
    }

    private CompletionStage<ObjectNode> sendOnce(
            String topic, ByteString bytes, IntFunction<V2Batch> parse, SendDeadline deadline) {
        return sender.topics()
                .partitions(topic)
                .exceptionally(V2Produce::unknownTopic)
                .thenComposeAsync(
                        partitions -> sender.quotas()
                                .start(
                                        topic,
                                        bytes.size(),
                                        () -> RecordTrees.OF_NODE.parsing(bytes, () -> {
                                            V2Batch batch = parse.apply(partitions);
                                            return sendAll(batch, deadline)
                                                    .thenApply(outcomes -> answer(batch, outcomes));
                                        })),
                        sender.blocking())
                .thenCompose(result -> result);
    }

    private CompletionStage<List<Outcome>> sendAll(V2Batch batch, SendDeadline deadline) {
        List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
        RecordSender.InOrder inOrder = sender.inOrder();
        batch.records()
                .forEach(record -> outcomes.add(deadline.send(() -> inOrder.send(record))
                        .handle((sent, failure) -> new Outcome(sent, failure == null ? null : Futures.unwrap(failure)))
                        .toCompletableFuture()));
        return CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new))
                .thenApply(
                        done -> outcomes.stream().map(CompletableFuture::join).toList());
    }

    private static ObjectNode answer(V2Batch batch, List<Outcome> outcomes) {
        ObjectNode answer = Json.object();
        ArrayNode offsets = answer.putArray("offsets");
        for (Outcome outcome : outcomes) {
            ObjectNode entry = offsets.addObject();
            if (outcome.sent() != null) {
                entry.put("partition", outcome.sent().partition())
                        .put("offset", outcome.sent().offset())
                        .putNull("error_code")
                        .putNull("error");
            } else {
                entry.putNull("partition")
                        .putNull("offset")
                        .put("error_code", code(outcome.failure()))
                        .put("error", String.valueOf(outcome.failure()));
            }
        }
        return answer.put("key_schema_id", batch.keySchemaId().orElse(null))
                .put("value_schema_id", batch.valueSchemaId().orElse(null));
    }

    /** A record that was refused for who sent it makes the whole answer a refusal. */
    private static int statusOf(JsonNode answer) {
        int status = 200;
        for (JsonNode entry : answer.path("offsets")) {
            int code = entry.path("error_code").asInt(0);
            if (code == 40101 || code == 40301) {
                status = code / 100;
            }
        }
        return status;
    }

    private static int code(@Nullable Throwable failure) {
        if (failure instanceof HttpError refusal) {
            return refusal.code();
        }
        if (failure instanceof KafkaException kafka) {
            int code = KafkaFailures.refusal(kafka).code();
            return code == 40101 || code == 40301
                    ? code
                    : failure instanceof RetriableException ? KAFKA_RETRIABLE_ERROR : KAFKA_ERROR;
        }
        return KAFKA_ERROR;
    }

    private static int unknownTopic(Throwable failure) {
        if (Futures.unwrap(failure) instanceof UnknownTopicOrPartitionException) {
            throw HttpError.coded(TOPIC_NOT_FOUND, "Topic not found.");
        }
        throw KafkaFailures.translate(failure);
    }
}
