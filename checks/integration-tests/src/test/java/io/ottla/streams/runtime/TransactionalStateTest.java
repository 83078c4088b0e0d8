package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.StateQueryRequest;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores that keep their writes on the heap until the commit. */
@Tag("system")
@Tag("part:streams")
class TransactionalStateTest extends OnCluster {
    private static final int KEYS = 2_000;

    /** Longer than a test. */
    private static final int NEVER_MS = 600_000;

    @BeforeEach
    void enableThem() {
        settings.put("enable.transactional.statestores", true);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("statestore.cache.max.bytes", 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterAFailureOnlyATransactionalStoreKeepsItsFiles(boolean transactional) throws Exception {
        settings.put("enable.transactional.statestores", transactional);
        write(keys());
        KafkaStreams first = start(counter());
        await(() -> committed(id) == KEYS);
        first.close();
        AtomicBoolean fails = new AtomicBoolean(true);
        StreamsBuilder failing = new StreamsBuilder();
        failing.stream(id)
                .groupByKey()
                .count(Materialized.as("store"))
                .toStream()
                .foreach((key, count) -> {
                    if (key.equals("k1") && fails.get()) {
                        throw new IllegalStateException("planned");
                    }
                });
        KafkaStreams second = start(failing);
        write("k0");
        await(() -> committed(id) == KEYS + 1);
        write("k1");
        assertThat(failure.get()).hasRootCauseMessage("planned");
        second.close();
        fails.set(false);

        KafkaStreams third = create(failing);
        List<Long> restored = countRestores(third);
        third.start();

        await(() -> committed(id) == KEYS + 2);
        List.of("k0", "k1").forEach(key -> awaitValue(third, key, 2L));
        assertThat(restored).containsExactly(transactional ? 1L : KEYS + 1L);
    }

    /** Replayed onto the last write, the first two would leave a deletion that hides it. */
    @Test
    void aVersionedStoreGetsNoCommittedWriteTwice() throws Exception {
        AtomicBoolean fails = new AtomicBoolean(true);
        List<String> latest = new CopyOnWriteArrayList<>();
        StreamsBuilder builder = new StreamsBuilder()
                .addStateStore(Stores.versionedKeyValueStoreBuilder(
                        Stores.persistentVersionedKeyValueStore("store", Duration.ofDays(1)),
                        Serdes.String(),
                        Serdes.String()));
        builder.<String, String>stream(id)
                .process(
                        () -> new ContextualProcessor<String, String, Void, Void>() {
                            @Override
                            public void process(Record<String, String> record) {
                                VersionedKeyValueStore<String, String> store =
                                        context().getStateStore("store");
                                if (record.key().equals("write")) {
                                    store.put("k", "retracted", 10);
                                    store.delete("k", 10);
                                    store.put("k", "older", 5);
                                } else if (fails.getAndSet(false)) {
                                    throw new IllegalStateException("planned");
                                } else {
                                    latest.add(
                                            store.get("k") == null
                                                    ? "deleted"
                                                    : store.get("k").value());
                                }
                            }
                        },
                        "store");
        KafkaStreams first = start(builder);
        write("write");
        await(() -> committed(id) == 1);
        write("read");
        assertThat(failure.get()).hasRootCauseMessage("planned");
        first.close();

        start(builder);

        await(() -> !latest.isEmpty());
        assertThat(latest).containsExactly("older");
    }

    @Test
    void fullTransactionsAreCommittedBeforeTheirTime() {
        commitSeldom();
        settings.put("statestore.uncommitted.max.bytes", 10_000);
        write(keys());

        start(counter());

        // Each write takes more than 100 bytes.
        await(() -> committed(id) >= KEYS - 100);
    }

    @Test
    void aCustomStoreWithAFullTransactionIsFlushed() {
        commitSeldom();
        settings.put("statestore.uncommitted.max.bytes", 10);
        AtomicLong waiting = new AtomicLong();
        AtomicLong mostWaiting = new AtomicLong();
        var supplier = (KeyValueBytesStoreSupplier) wrap(
                KeyValueBytesStoreSupplier.class, Stores.inMemoryKeyValueStore("store"), "get", (real, none) -> {
                    Object store = ((KeyValueBytesStoreSupplier) real).get();
                    store = wrap(
                            KeyValueStore.class,
                            store,
                            "approximateNumUncommittedBytes",
                            (same, arguments) -> waiting.get());
                    store = wrap(KeyValueStore.class, store, "put", (same, arguments) -> {
                        mostWaiting.accumulateAndGet(waiting.incrementAndGet(), Math::max);
                        return null;
                    });
                    return wrap(KeyValueStore.class, store, "commit", (same, arguments) -> {
                        waiting.set(0);
                        return null;
                    });
                });
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(id).groupByKey().count(Materialized.as(supplier));
        write(Arrays.copyOf(keys(), 110));

        start(builder);

        await(() -> committed(id) == 110);
        assertThat(mostWaiting).hasValue(11);
    }

    @Test
    void queriesReadAtTheLevelOfTheSettingUnlessTheyNameOne() {
        commitSeldom();
        settings.put("default.interactive.query.isolation.level", "read_committed");
        write("a");
        KafkaStreams streams = start(counter());
        StateQueryRequest<Long> request = StateQueryRequest.inStore("store").withQuery(KeyQuery.withKey("a"));

        await(() ->
                Long.valueOf(1).equals(value(streams, request.withIsolationLevel(IsolationLevel.READ_UNCOMMITTED))));

        assertThat(value(streams, request)).isNull();
        await(() -> streams.state() == KafkaStreams.State.RUNNING);
        assertThat(streams.store(StoreQueryParameters.fromNameAndType("store", QueryableStoreTypes.keyValueStore()))
                        .get("a"))
                .isNull();
        streams.close();
        awaitValue(start(counter()), "a", 1L);
    }

    private void commitSeldom() {
        settings.put("commit.interval.ms", NEVER_MS);
        settings.put("transaction.timeout.ms", NEVER_MS + 60_000);
    }

    private static Long value(KafkaStreams streams, StateQueryRequest<Long> request) {
        QueryResult<Long> result = streams.query(request).getOnlyPartitionResult();
        return result == null ? null : result.getResult();
    }

    private static String[] keys() {
        return IntStream.range(0, KEYS).mapToObj(number -> "k" + number).toArray(String[]::new);
    }

    private static List<Long> countRestores(KafkaStreams streams) {
        List<Long> counts = new CopyOnWriteArrayList<>();
        streams.setGlobalStateRestoreListener(new StateRestoreListener() {
            @Override
            public void onRestoreStart(TopicPartition changelog, String store, long from, long to) {}

            @Override
            public void onBatchRestored(TopicPartition changelog, String store, long last, long count) {}

            @Override
            public void onRestoreEnd(TopicPartition changelog, String store, long count) {
                counts.add(count);
            }
        });
        return counts;
    }
}
