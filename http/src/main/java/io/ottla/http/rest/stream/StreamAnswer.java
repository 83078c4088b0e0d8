package io.ottla.http.rest.stream;

import akka.NotUsed;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.CacheControl;
import akka.http.javadsl.model.headers.CacheDirectives;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.model.ws.Message;
import akka.http.javadsl.model.ws.TextMessage;
import akka.http.javadsl.model.ws.WebSocketUpgrade;
import akka.japi.Pair;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.ottla.http.rest.format.ChosenFormats;
import io.ottla.http.rest.format.RecordOutput;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.heap.Charge;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.web.AkkaStages;
import io.ottla.web.Caller;
import io.ottla.web.Json;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.StreamGuard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Streams records as server-sent events, JSON lines or WebSocket messages, as the client requests. */
public final class StreamAnswer {
    /** The query parameter by which a client asks for elements other than records. */
    public static final String NOTICES = "notices";

    private static final int EVENTS_PER_CHUNK = 32;
    private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(15);
    private static final ByteString EVENT_COMMENT = ByteString.fromString(":\n\n");
    private static final ByteString EMPTY_LINE = ByteString.fromString("\n");

    private static final long STREAM_BYTES = 32 << 10;
    private static final long TLS_STREAM_BYTES = 128 << 10;
    private static final long PARTITION_BYTES = 192;
    private static final int MAX_OPEN_ANSWERS = 64;
    private static final int MAX_TEXT_CHARS = 64 * 1024;

    private static final Dialogue NO_DIALOGUE =
            new Dialogue(text -> CompletableFuture.completedFuture(Optional.empty()), Optional::empty);

    private StreamAnswer() {}

    /**
     * What a WebSocket sends beside records.
     *
     * @param answers gives the answer to a client's text, if it has one
     * @param afterRecords gives a text that follows the last record. The socket then stays open for answers; without a text it closes
     */
    public record Dialogue(
            Function<String, CompletionStage<Optional<String>>> answers, Supplier<Optional<String>> afterRecords) {
        private Source<Message, NotUsed> ending() {
            return afterRecords
                    .get()
                    .map(text ->
                            Source.<Message>single(TextMessage.create(text)).concat(Source.<Message>never()))
                    .orElseGet(Source::empty);
        }
    }

    /**
     * Whether a call wants an endless answer rather than a document.
     *
     * @throws HttpError with 400 for a WebSocket handshake that a proxy has made a plain request. Its client would drop the records
     */
    public static boolean isWanted(Call call) {
        boolean upgrades =
                call.request().getAttribute(AttributeKeys.webSocketUpgrade).isPresent();
        if (!upgrades && call.header("Sec-WebSocket-Key").isPresent()) {
            throw HttpError.of(
                    400,
                    "The WebSocket handshake lacks the headers Upgrade and Connection; a proxy must pass them on, over HTTP/1.1");
        }
        return upgrades
                || call.header("Accept")
                        .filter(accept -> accept.contains("event-stream") || accept.contains("ndjson"))
                        .isPresent();
    }

    /**
     * After how many records the call wants its answer to end; {@code Long.MAX_VALUE} if it does not say.
     *
     * @throws HttpError with 400 if it is not a positive number
     */
    public static long limit(Call call) {
        long limit = call.queryNumber("limit").orElse(Long.MAX_VALUE);
        if (limit < 1) {
            throw HttpError.of(400, "The query parameter limit must be positive");
        }
        return limit;
    }

    /**
     * The answer of a member of a consumer group.
     *
     * @param memory counts the large records that wait for the client
     * @param records what comes, some records at a time
     */
    public static HttpResponse of(
            Call call,
            ReadMemory memory,
            EventIds ids,
            ChosenFormats format,
            Source<List<ConsumerRecord<byte[], byte[]>>, NotUsed> records) {
        List<ByteString> opening = opening(call, ids.first());
        return answer(call, memory, 0, frames(call, opening, Optional.of(ids), format, records), false, NO_DIALOGUE);
    }

    /** An answer without event ids. If the records fail with an {@link HttpError}, that error is its last element. */
    public static HttpResponse explained(
            Call call,
            ReadMemory memory,
            ChosenFormats format,
            Source<List<ConsumerRecord<byte[], byte[]>>, NotUsed> records) {
        List<ByteString> opening = opening(call, Optional.empty());
        return answer(call, memory, 0, frames(call, opening, Optional.empty(), format, records), true, NO_DIALOGUE);
    }

    /**
     * Like {@link #explained}, but for a queue. The stream sends its id first. The texts that a client sends on a WebSocket may get answers
     * among the records.
     */
    public static HttpResponse ofQueue(
            Call call,
            ReadMemory memory,
            String streamId,
            ChosenFormats format,
            Source<List<ConsumerRecord<byte[], byte[]>>, NotUsed> records,
            Dialogue dialogue) {
        List<ByteString> opening = ReadQuery.flag(call, NOTICES, false)
                ? List.of(StreamKind.of(call)
                        .notice("stream", Optional.of(streamId), Json.object().put("stream_id", streamId)))
                : opening(call, Optional.of(streamId));
        return answer(call, memory, 0, frames(call, opening, Optional.empty(), format, records), true, dialogue);
    }

    /** The answer with these chunks, or on a WebSocket these messages, of a stream with a position in so many partitions. */
    static HttpResponse ofFrames(Call call, ReadMemory memory, int partitions, Source<ByteString, NotUsed> frames) {
        return answer(call, memory, partitions, frames, false, NO_DIALOGUE);
    }

    private static HttpResponse answer(
            Call call,
            ReadMemory memory,
            int partitions,
            Source<ByteString, NotUsed> frames,
            boolean explains,
            Dialogue dialogue) {
        UnsentChunks unsent = new UnsentChunks(memory.account(Caller.principal(call.caller())));
        Source<ByteString, NotUsed> counted =
                weighed(call, memory, partitions, frames).map(unsent::rendered);
        call.reserveStream();

        Optional<WebSocketUpgrade> upgrade = call.request().getAttribute(AttributeKeys.webSocketUpgrade);
        if (upgrade.isPresent()) {
            Source<Message, NotUsed> texts =
                    counted.via(unsent.messages()).concatLazy(Source.lazySource(dialogue::ending));
            Source<Message, NotUsed> messages = explains ? StreamGuard.explainedMessages(texts) : texts;
            Source<Message, ?> tracked = call.exchange().delivery().track(messages.via(StreamGuard.messages(call)));
            return upgrade.get()
                    .handleMessagesWith(Flow.<Message>create()
                            .flatMapConcat(StreamAnswer::textOf)
                            .mapAsyncUnordered(MAX_OPEN_ANSWERS, dialogue.answers()::apply)
                            .<Message>mapConcat(answer -> answer.<Message>map(TextMessage::create).stream()
                                    .toList())
                            .merge(tracked, true));
        }
        boolean asEvents = StreamKind.of(call) == StreamKind.EVENTS;
        Source<ByteString, NotUsed> bytes =
                counted.keepAlive(SIGN_OF_LIFE, () -> asEvents ? EVENT_COMMENT : EMPTY_LINE);
        Source<ByteString, NotUsed> chunks = explains ? StreamGuard.explained(bytes, asEvents) : bytes;
        return HttpResponse.create()
                .addHeader(CacheControl.create(CacheDirectives.NO_CACHE))
                // With nginx's default buffering, a leased job would wait in the proxy.
                .addHeader(RawHeader.create("X-Accel-Buffering", "no"))
                .withEntity(HttpEntities.createChunked(
                        asEvents ? StreamKind.EVENTS_TYPE : StreamKind.LINES_TYPE, chunks.via(unsent.pieces())));
    }

    /** Counts the stream in the node's memory while it runs (safety rule X1). */
    private static <T> Source<T, NotUsed> weighed(
            Call call, ReadMemory memory, int partitions, Source<T, NotUsed> records) {
        boolean tls = Set.of("https", "wss").contains(call.request().getUri().getScheme());
        long bytes = (tls ? TLS_STREAM_BYTES : STREAM_BYTES) + partitions * PARTITION_BYTES;
        Charge charge = memory.ofReader(Caller.principal(call.caller()));
        if (!charge.account().admits(charge.holder(), bytes)) {
            LimitRefusals.HTTP_STREAMS.add();
            throw HttpError.of(
                    503,
                    "This node's heap is short, and your streams and members have their share; close some, or use another node");
        }
        return records.watchTermination((value, ended) -> {
            charge.set(bytes);
            AkkaStages.inPlace(ended).whenComplete((done, failure) -> charge.close());
            return value;
        });
    }

    /** The beginning of a text. A binary message is read and dropped. */
    private static Source<String, ?> textOf(Message message) {
        return message.isText()
                ? message.asTextMessage()
                        .getStreamedText()
                        .fold("", (head, more) -> head.length() < MAX_TEXT_CHARS ? head + more : head)
                : message.asBinaryMessage().getStreamedData().mapConcat(bytes -> List.<String>of());
    }

    private static List<ByteString> opening(Call call, Optional<String> id) {
        return StreamKind.of(call) == StreamKind.EVENTS
                ? List.of(id.map(StreamKind::idAlone).orElse(EVENT_COMMENT))
                : List.of();
    }

    private static Source<ByteString, NotUsed> frames(
            Call call,
            List<ByteString> opening,
            Optional<EventIds> ids,
            ChosenFormats format,
            Source<List<ConsumerRecord<byte[], byte[]>>, NotUsed> records) {
        var limited = limited(call, records);
        Source<ByteString, NotUsed> frames = switch (StreamKind.of(call)) {
            case EVENTS ->
                limited.mapConcat(StreamAnswer::groups)
                        .via(Rendering.each(
                                call,
                                format,
                                some -> RecordOutput.all(format, some, record -> eventHead(ids, record), "\n\n")));
            case LINES ->
                limited.via(Rendering.each(call, format, some -> RecordOutput.all(format, some, record -> "", "\n")));
            case SOCKET ->
                limited.mapConcat(some -> some)
                        .via(Rendering.each(call, format, record -> RecordOutput.one(format, record)));
        };
        return opening.isEmpty() ? frames : frames.prepend(Source.from(opening));
    }

    private static String eventHead(Optional<EventIds> positions, ConsumerRecord<byte[], byte[]> record) {
        return positions.map(ids -> "id: " + ids.after(record) + "\ndata: ").orElse("data: ");
    }

    /** Ends after as many records as the call asks for. */
    private static Source<List<ConsumerRecord<byte[], byte[]>>, NotUsed> limited(
            Call call, Source<List<ConsumerRecord<byte[], byte[]>>, NotUsed> records) {
        long limit = limit(call);
        if (limit == Long.MAX_VALUE) {
            return records;
        }
        return records.statefulMap(
                        () -> new long[] {limit},
                        (left, some) -> {
                            List<ConsumerRecord<byte[], byte[]>> first =
                                    new ArrayList<>(some.subList(0, (int) Math.min(some.size(), left[0])));
                            left[0] -= first.size();
                            return Pair.create(left, new Limited(first, left[0] == 0));
                        },
                        left -> Optional.empty())
                .takeWhile(some -> !some.isLast(), true)
                .map(Limited::records);
    }

    private record Limited(List<ConsumerRecord<byte[], byte[]>> records, boolean isLast) {}

    /** An id grows with the number of partitions, so only a few events are rendered at a time. */
    private static <T> List<List<T>> groups(List<T> all) {
        return IntStream.iterate(0, from -> from < all.size(), from -> from + EVENTS_PER_CHUNK)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + EVENTS_PER_CHUNK)))
                .toList();
    }
}
