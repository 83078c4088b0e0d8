package io.ottla.http.rest.v3;

import akka.NotUsed;
import akka.stream.ActorAttributes;
import akka.stream.javadsl.Flow;
import akka.stream.scaladsl.Framing.FramingException;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.http.rest.format.ProducedJson;
import io.ottla.http.rest.kafka.RecordSender;
import io.ottla.web.Json;
import io.ottla.web.NoRoomForBody;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.RecordTrees;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/**
 * Produces a stream of records and answers them in order. {@link #IN_FLIGHT} and the topic's quota limit the
 * unacknowledged records. At the limit nothing is read, and TCP slows the client down.
 */
final class ProduceFlow {
    private static final int IN_FLIGHT = 1024;
    private static final int MAX_RECORD_BYTES = 16 << 20;
    /** Shorter than what the front takes for an idle connection: a producer may be silent for as long as it likes. */
    private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(30);

    private static final byte[] END_OF_LINE = {'\n'};

    private final RecordProducer producer;
    private final Duration longest;

    /**
     * A flow.
     *
     * @param longest after which a request that has not ended is answered with 408 and reads no further
     */
    ProduceFlow(RecordProducer producer, Duration longest) {
        this.producer = producer;
        this.longest = longest;
    }

    /** A record as it came, or why nothing more is read. */
    private sealed interface Incoming {
        record Bytes(ByteString json) implements Incoming {}

        record End(HttpError why) implements Incoming {}
    }

    /** Turns the bytes of JSON objects into response lines. Each element holds one or more whole lines. */
    CompletionStage<Flow<ByteString, ByteString, NotUsed>> to(String clusterId, String topic, JsonObjects.Room room) {
        return producer.partitions(topic)
                .thenApply(partitions -> Flow.<ByteString>create()
                        .via(new JsonObjects(MAX_RECORD_BYTES, room))
                        .completionTimeout(longest)
                        .<Incoming>map(Incoming.Bytes::new)
                        // Here and not behind the records: those that were read before are still answered.
                        .recover(JsonSplitter.TooLarge.class, () -> new Incoming.End(tooLarge()))
                        .recover(FramingException.class, () -> new Incoming.End(notJson()))
                        .recover(NoRoomForBody.class, () -> new Incoming.End(noRoom()))
                        .recover(TimeoutException.class, () -> new Incoming.End(tooLong()))
                        .mapAsync(
                                1,
                                record -> producer.quotas()
                                        .start(
                                                topic,
                                                record instanceof Incoming.Bytes bytes
                                                        ? bytes.json().size()
                                                        : 0,
                                                () -> answer(clusterId, topic, partitions, record)))
                        .map(answer -> answer.exceptionally(failure -> line(RecordProducer.refusal(failure)))
                                .toCompletableFuture())
                        .via(new OrderedLines(IN_FLIGHT))
                        .keepAlive(SIGN_OF_LIFE, () -> ByteString.fromArrayUnsafe(END_OF_LINE))
                        .withAttributes(ActorAttributes.dispatcher(RecordSender.DISPATCHER)));
    }

    private CompletionStage<ByteString> answer(String clusterId, String topic, int partitions, Incoming incoming) {
        if (incoming instanceof Incoming.End end) {
            return CompletableFuture.completedFuture(line(end.why()));
        }
        ByteString json = ((Incoming.Bytes) incoming).json();
        return RecordTrees.OF_NODE.parsing(json, () -> produce(clusterId, topic, partitions, json));
    }

    private CompletionStage<ByteString> produce(String clusterId, String topic, int partitions, ByteString json) {
        Optional<JsonNode> request = ProducedJson.record(json);
        if (request.isEmpty()) {
            return CompletableFuture.completedFuture(line(Json.obstacle(json)
                    .map(why -> HttpError.of(400, "The record " + why))
                    .orElseGet(ProduceFlow::notJson)));
        }
        return producer.produce(
                        clusterId,
                        topic,
                        partitions,
                        request.get(),
                        Json.object().put("error_code", 200))
                .thenApply(answer -> line(answer));
    }

    private static HttpError notJson() {
        return HttpError.of(400, "The record is not valid JSON");
    }

    private static HttpError tooLarge() {
        return HttpError.of(400, "The record has more than the limit of " + (MAX_RECORD_BYTES >> 20) + " MiB of JSON");
    }

    private static HttpError noRoom() {
        return HttpError.of(
                503, "This node holds too many unfinished records; send this one and the following ones again");
    }

    private static HttpError tooLong() {
        return HttpError.of(408, "Streaming connection open for longer than allowed");
    }

    private static ByteString line(HttpError refusal) {
        return line(Json.object().put("error_code", refusal.code()).put("message", refusal.reason()));
    }

    private static ByteString line(JsonNode answer) {
        byte[] document = Json.bytes(answer);
        byte[] line = Arrays.copyOf(document, document.length + 1);
        line[document.length] = '\n';
        return ByteString.fromArrayUnsafe(line);
    }
}
