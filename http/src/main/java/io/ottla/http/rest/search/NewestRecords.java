package io.ottla.http.rest.search;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.CacheControl;
import akka.http.javadsl.model.headers.CacheDirectives;
import io.ottla.http.rest.format.ChosenFormats;
import io.ottla.http.rest.format.RecordOutput;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.http.rest.stream.BoundsLookups;
import io.ottla.http.rest.stream.ReadQuery;
import io.ottla.http.rest.stream.position.Position;
import io.ottla.http.rest.stream.position.PositionReader;
import io.ottla.http.rest.stream.position.TopicBounds;
import io.ottla.limits.records.OversizedRecord;
import io.ottla.records.search.Range;
import io.ottla.records.search.TopicSearch;
import io.ottla.web.Json;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.CallPool;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/** Finds the newest committed record of a key by reading backwards. It keeps no index. Thread-safe. */
public final class NewestRecords implements AutoCloseable {
    /** The parameters of the query. */
    public static final List<String> QUERY =
            List.of("key", "partition", "key_format", "value_format", "timeout_ms", "before");

    private static final int NO_SUCH_KEY = 40410;
    private static final int UNFINISHED = 42210;
    private static final long DEFAULT_TIMEOUT_MS = 10_000;
    private static final long MAX_TIMEOUT_MS = 50_000;

    /** A search goes on beyond its timeout until it has passed an offset, but no longer than this. */
    private static final long FIRST_PROGRESS_TIMEOUT_MS = 5_000;

    private final BoundsLookups lookups;
    private final CallerReaders readers;
    private final CallPool threads =
            new CallPool("ottla-rest-search", 8, 256, "This node has too many searches; retry, or use another node");

    /** Searches that read as their callers. */
    public NewestRecords(RestSettings settings, BoundsLookups lookups, ActorSystem<?> system) {
        this.lookups = lookups;
        this.readers = new CallerReaders(settings.clients(), () -> "ottla-rest-search", settings.readMemory(), system);
    }

    /** Answers with the record, with 404 after a whole search, and with 422 and a place to go on after an unfinished one. */
    public CompletionStage<HttpResponse> answer(Call call, SchemaFormats schemas) {
        String topic = call.parameter("topic_name");
        call.rights().require(AclOperation.READ, AclResource.topic(topic));
        ReadQuery.requireKnown(call, QUERY);
        byte[] key = ReadQuery.key(call).orElseThrow(() -> HttpError.of(400, "The query parameter key is missing"));
        ChosenFormats format = ChosenFormats.of(call, schemas);
        long timeoutMs = Math.min(MAX_TIMEOUT_MS, call.queryNumber("timeout_ms").orElse(DEFAULT_TIMEOUT_MS));
        Optional<Position> before = call.query("before").map(PositionReader::parse);
        return lookups.of(topic, ReadQuery.partitions(call), IsolationLevel.READ_COMMITTED)
                .thenCompose(bounds -> Endpoint.blocking(
                                threads,
                                same -> readers.use(
                                        call, reader -> new Search(reader, bounds, format).run(key, before, timeoutMs)))
                        .handle(call))
                .thenApply(response -> response.addHeader(CacheControl.create(CacheDirectives.NO_STORE)));
    }

    private record Search(BoundedRanges reader, TopicBounds bounds, ChosenFormats format) {
        HttpResponse run(byte[] key, Optional<Position> before, long timeoutMs) {
            // A record that is too large to read may have the key.
            TopicSearch search = new TopicSearch(
                    reader,
                    ranges(before),
                    true,
                    record -> Arrays.equals(key, record.key()) || record instanceof OversizedRecord);
            long offsets = search.remaining();
            long beganNanos = System.nanoTime();
            List<ConsumerRecord<byte[], byte[]>> found = search.next(1, () -> {
                long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
                return tookMs >= timeoutMs && (tookMs >= FIRST_PROGRESS_TIMEOUT_MS || search.remaining() < offsets);
            });
            if (!found.isEmpty()) {
                return HttpResponse.create()
                        .withEntity(ContentTypes.APPLICATION_JSON, RecordOutput.one(format, found.get(0)));
            }
            if (search.remaining() == 0) {
                throw HttpError.coded(NO_SUCH_KEY, "Topic " + bounds.name() + " has no committed record with this key");
            }
            search.rest().forEach(this::requireNoOpenTransaction);
            if (search.remaining() == offsets) {
                throw reader.whyNothing("The leader of a partition does not answer; retry the request");
            }
            return unfinished(search);
        }

        private Map<TopicPartition, Range> ranges(Optional<Position> before) {
            if (before.filter(position -> !position.isOf(bounds.topic())).isPresent()) {
                throw HttpError.of(400, "The query parameter before belongs to another topic, or to a deleted one");
            }
            Map<TopicPartition, Range> ranges = new HashMap<>();
            bounds.partitions().forEach((partition, range) -> {
                long until = before.map(position -> position.offset(partition).orElse(Long.MAX_VALUE))
                        .orElse(Long.MAX_VALUE);
                ranges.put(
                        new TopicPartition(bounds.name(), partition),
                        new Range(range.first(), Math.min(until, range.end())));
            });
            return ranges;
        }

        /** A search waits for the end of a transaction, because the key may have a newer record behind it. */
        private void requireNoOpenTransaction(TopicPartition partition, Range rest) {
            TopicBounds.Range range = Objects.requireNonNull(bounds.partitions().get(partition.partition()));
            if (range.readable() < range.end() && rest.until() == range.end()) {
                throw HttpError.of(
                        503,
                        "An open transaction holds back the newest records of partition " + partition.partition()
                                + "; retry the request");
            }
        }

        private HttpResponse unfinished(TopicSearch search) {
            Map<Integer, Long> rest = new HashMap<>();
            search.rest().forEach((partition, range) -> rest.put(partition.partition(), range.until()));
            return Json.response(
                    422,
                    Json.object()
                            .put("error_code", UNFINISHED)
                            .put(
                                    "message",
                                    "The search has not finished: " + search.remaining()
                                            + " offsets are left. Repeat it with before= to go on, or name the partition")
                            .put(
                                    "before",
                                    Position.of(Optional.of(bounds.topic()), rest)
                                            .toString()));
        }
    }

    @Override
    public void close() {
        threads.close();
        readers.close();
    }
}
