package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.TimestampedKeyQuery;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.ValueTimestampHeaders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SerdeHeadersTest {
    /** Names its type in a header, and cannot read without it. */
    private static final Serde<String> TYPED = Serdes.serdeFrom(
            new Serializer<String>() {
                @Override
                public byte[] serialize(String topic, String text) {
                    return Utils.utf8(text);
                }

                @Override
                public byte[] serialize(String topic, Headers headers, String text) {
                    headers.remove("type").add(RunningTask.header("type", "text"));
                    return Utils.utf8(text);
                }
            },
            new Deserializer<String>() {
                @Override
                public String deserialize(String topic, byte[] bytes) {
                    throw new IllegalStateException("no headers");
                }

                @Override
                public String deserialize(String topic, Headers headers, byte[] bytes) {
                    Objects.requireNonNull(headers.lastHeader("type"), "no type header");
                    return Utils.utf8(bytes);
                }
            });

    @TempDir
    Path folder;

    @Test
    void theSerdesOfAStoreGetTheHeadersOfTheRecordAndThoseOfAQueryTheLastWritten() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .groupByKey()
                .reduce(
                        String::concat,
                        Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("s")
                                .withKeySerde(TYPED)
                                .withValueSerde(TYPED))
                .toStream()
                .to("out");
        try (var task = RunningTask.start(builder, folder, Map.of())) {
            task.pipe("in", "k", "a", 1, RunningTask.header("type", "text"));
            task.pipe("in", "k", "b", 2, RunningTask.header("type", "text"));
            task.commit();
            assertThat(task.output()).containsExactly("k=ab");
            assertThat(RunningTask.texts(task.<KeyValueStore<?, ?>>store("s").all()))
                    .containsExactly("k=<ab,2>");
        }
    }

    @Test
    void aQueryOnAnotherThreadLeavesTheHeadersOfTheRecordAlone() {
        var builder = Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("s"), TYPED, Serdes.String());
        List<Header> seen = new ArrayList<>();
        try (var task = RunningTask.withStore(builder, folder, Map.of(), (store, record) -> {
            CompletableFuture.runAsync(() -> store.get("k")).join();
            ((TypedStore<?, ?>) store).headers().forEach(seen::add);
        })) {
            task.pipe("in", "k", "a", 1, RunningTask.header("trace", "1"));
            assertThat(seen).containsExactly(RunningTask.header("trace", "1"));
        }
    }

    @Test
    void aJoinOnTheHeapReadsEachValueWithItsOwnHeaders() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("left")
                .join(
                        builder.<String, String>stream("right"),
                        String::concat,
                        JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(1)),
                        StreamJoined.with(Serdes.String(), TYPED, Serdes.String())
                                .withDslStoreSuppliers(BuiltInDslStoreSuppliers.IN_MEMORY))
                .to("out");
        try (var task = RunningTask.start(builder, folder, Map.of())) {
            task.pipe("left", "k", "a", 1);
            task.pipe("right", "k", "b", 2);
            assertThat(task.output()).containsExactly("k=ab");
        }
    }

    @Test
    void headersTravelInTheChangelogRecordAndComeBackFromIt() {
        var builder = Stores.timestampedKeyValueStoreWithHeadersBuilder(
                        Stores.persistentTimestampedKeyValueStoreWithHeaders("s"), Serdes.String(), TYPED)
                .withCachingEnabled();
        try (var task = RunningTask.withStore(
                        builder,
                        folder.resolve("a"),
                        Map.of(),
                        (store, record) -> store.put("k", ValueTimestampHeaders.make("v", 7, null)));
                var copy = RunningTask.withStore(builder, folder.resolve("b"), Map.of(), (store, record) -> {})) {
            task.pipe("in", "k", "v", 1, RunningTask.header("trace", "1"));
            task.commit();
            Headers headers = new RecordHeaders().add(RunningTask.header("type", "text"));
            assertThat(task.sent)
                    .containsExactly(new ProducerRecord<>(
                            "app-s-changelog",
                            0,
                            7L,
                            task.sent.get(0).key(),
                            task.sent.get(0).value(),
                            headers));
            assertThat(task.sent.get(0).value()).asString().isEqualTo("v");

            copy.restore("s", task);
            KeyValueStore<String, ?> store = copy.store("s");
            assertThat(store.get("k")).isEqualTo(ValueTimestampHeaders.make("v", 7, headers));
            var answer =
                    store.query(TimestampedKeyQuery.withKey("k"), PositionBound.unbounded(), new QueryConfig(false));
            assertThat(answer.getResult()).isEqualTo(ValueAndTimestamp.make("v", 7));
            assertThat(new KeyValueView<>(
                                    () -> List.of(copy.<ReadOnlyKeyValueStore<String, String>>store("s")),
                                    ValueFormat.PLAIN,
                                    IsolationLevel.READ_UNCOMMITTED)
                            .get("k"))
                    .isEqualTo("v");
        }
    }
}
