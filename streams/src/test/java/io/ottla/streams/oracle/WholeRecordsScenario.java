package io.ottla.streams.oracle;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.GlobalKTable;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ReadOnlyRecord;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.TimestampedKeyWithHeadersQuery;
import org.apache.kafka.streams.query.TimestampedRangeWithHeadersQuery;
import org.apache.kafka.streams.query.TimestampedWindowKeyWithHeadersQuery;
import org.apache.kafka.streams.query.TimestampedWindowRangeWithHeadersQuery;
import org.apache.kafka.streams.state.AggregationWithHeaders;
import org.apache.kafka.streams.state.ReadOnlyRecordIterator;
import org.apache.kafka.streams.state.SessionStoreWithHeaders;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.TimestampedKeyValueStoreWithHeaders;
import org.apache.kafka.streams.state.TimestampedWindowStoreWithHeaders;
import org.apache.kafka.streams.state.ValueTimestampHeaders;
import org.apache.kafka.streams.test.TestRecord;

/** Uses what sees whole records: queries of stores with headers, a partitioner, and a joiner with both keys. */
public final class WholeRecordsScenario {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration DAY = Duration.ofDays(1);
    private static final Instant LATER = Instant.ofEpochMilli(25);
    private static final List<String> STORES = List.of("table", "windows", "sessions", "plain");
    private static final List<Query<?>> QUERIES = List.of(
            TimestampedKeyWithHeadersQuery.withKey("a"),
            TimestampedKeyWithHeadersQuery.withKey("a").skipCache(),
            TimestampedKeyWithHeadersQuery.withKey("absent"),
            TimestampedKeyWithHeadersQuery.withKey("timeless"),
            TimestampedRangeWithHeadersQuery.withRange("a", "b"),
            TimestampedRangeWithHeadersQuery.withUpperBound("c").withDescendingKeys(),
            TimestampedRangeWithHeadersQuery.withLowerBound("b").withAscendingKeys(),
            TimestampedWindowKeyWithHeadersQuery.withKeyAndWindowStartRange("a", Instant.EPOCH, LATER),
            TimestampedWindowRangeWithHeadersQuery.withWindowStartRange(Instant.EPOCH, LATER),
            TimestampedWindowRangeWithHeadersQuery.withKey("a"));

    private WholeRecordsScenario() {}

    public static String run(int seed, String directory) {
        List<String> seen = new ArrayList<>();
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "application.id",
                "app",
                "state.dir",
                directory,
                "default.key.serde",
                Serdes.StringSerde.class,
                "default.value.serde",
                Serdes.StringSerde.class));
        try (var driver = new TopologyTestDriver(topology(seen).build(), settings, Instant.EPOCH)) {
            driver.createInputTopic("rows", TEXT.serializer(), TEXT.serializer())
                    .pipeInput("A", "row");
            long time = 0;
            for (String key : List.of("a", "b", "a", "c", "timeless")) {
                Headers headers = new RecordHeaders().add("at", new byte[] {(byte) time});
                driver.createInputTopic("in", TEXT.serializer(), TEXT.serializer())
                        .pipeInput(new TestRecord<>(key, "v" + time, headers, time));
                time += 10;
            }
            seen.add(driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer())
                    .readValuesToList()
                    .toString());
            for (String store : STORES) {
                QUERIES.forEach(query -> seen.add(store + " " + QUERIES.indexOf(query) + ": "
                        + ask(driver.getAllStateStores().get(store), query)));
            }
        }
        return String.join("\n", seen);
    }

    private static StreamsBuilder topology(List<String> seen) {
        StreamsBuilder builder = new StreamsBuilder()
                .addStateStore(Stores.timestampedKeyValueStoreWithHeadersBuilder(
                                Stores.persistentTimestampedKeyValueStoreWithHeaders("table"), TEXT, TEXT)
                        .withLoggingDisabled())
                .addStateStore(Stores.timestampedWindowStoreWithHeadersBuilder(
                        Stores.persistentTimestampedWindowStoreWithHeaders("windows", DAY, Duration.ofMillis(5), false),
                        TEXT,
                        TEXT))
                .addStateStore(Stores.sessionStoreWithHeadersBuilder(
                        Stores.persistentSessionStoreWithHeaders("sessions", DAY), TEXT, TEXT))
                .addStateStore(Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("plain"), TEXT, TEXT));
        KStream<String, String> in = builder.stream("in");
        in.process(Filling::new, STORES.toArray(String[]::new));
        GlobalKTable<String, String> rows = builder.globalTable("rows");
        in.join(
                        rows,
                        (key, value) -> key.equals("a") ? "A" : "B",
                        (key, mapped, value, row) -> key + mapped + value + row)
                .merge(in.leftJoin(
                        rows, (key, value) -> value, (key, mapped, value, row) -> key + mapped + value + row))
                .to("out", Produced.streamPartitioner(new ByHeader(seen)));
        return builder;
    }

    private static String ask(StateStore store, Query<?> query) {
        QueryResult<?> result = store.query(query, PositionBound.unbounded(), new QueryConfig(false));
        if (result.isFailure()) {
            return result.getFailureReason().name();
        }
        if (!(result.getResult() instanceof ReadOnlyRecordIterator<?, ?> records)) {
            return result.getResult() instanceof ReadOnlyRecord<?, ?> record ? describe(record) : "nothing";
        }
        List<String> found = new ArrayList<>();
        try (records) {
            records.forEachRemaining(record -> found.add(describe(record)));
        } catch (RuntimeException e) {
            found.add(e.getClass().getSimpleName());
        }
        return found.toString();
    }

    private static String describe(ReadOnlyRecord<?, ?> record) {
        String text = record.key() + " " + record.value() + " " + record.timestamp() + " "
                + List.of(record.headers().toArray());
        try {
            record.headers().remove("at");
            return text;
        } catch (IllegalStateException readOnly) {
            return text + " read-only";
        }
    }

    private record ByHeader(List<String> seen) implements StreamPartitioner<String, String> {
        @Override
        public Optional<Set<Integer>> partitions(String topic, String key, String value, int count) {
            throw new IllegalStateException("the headers are missing");
        }

        @Override
        public Optional<Set<Integer>> partitions(String topic, String key, String value, Headers headers, int count) {
            seen.add("partitioned by " + headers.lastHeader("at"));
            return Optional.of(Set.of(0));
        }
    }

    private static final class Filling extends ContextualProcessor<String, String, Void, Void> {
        @Override
        public void process(Record<String, String> record) {
            TimestampedKeyValueStoreWithHeaders<String, String> table =
                    context().getStateStore("table");
            TimestampedWindowStoreWithHeaders<String, String> windows =
                    context().getStateStore("windows");
            SessionStoreWithHeaders<String, String> sessions = context().getStateStore("sessions");
            long time = record.timestamp();
            table.put(
                    record.key(),
                    ValueTimestampHeaders.make(
                            record.value(), record.key().equals("timeless") ? -1 : time, record.headers()));
            windows.put(record.key(), ValueTimestampHeaders.make(record.value(), time + 1, record.headers()), time);
            sessions.put(
                    new Windowed<>(record.key(), new SessionWindow(time, time + 3)),
                    AggregationWithHeaders.make(record.value(), record.headers()));
        }
    }
}
