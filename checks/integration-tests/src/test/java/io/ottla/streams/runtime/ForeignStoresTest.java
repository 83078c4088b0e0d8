package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores that an application wraps. */
@Tag("nodes")
@Tag("part:streams")
class ForeignStoresTest extends OnCluster {
    /** The changelog is read while the instance runs, so a crash at that moment would lose nothing. */
    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void aWrappedCacheIsLoggedWithEachCommit(String guarantee) {
        settings.put("processing.guarantee", guarantee);
        countAndCommit(store -> wrap(KeyValueStore.class, store, "", (real, arguments) -> null));

        assertThat(changelogEnd()).isPositive();
    }

    @Test
    void aStoreThatHoldsWritesBackIsLoggedWithEachCommitUnderAtLeastOnce() {
        countAndCommit(ForeignStoresTest::holdingBack);

        assertThat(changelogEnd()).isPositive();
    }

    @Test
    void aStoreThatHoldsWritesBackLosesNothingAtACleanStopUnderExactlyOnce() {
        settings.put("processing.guarantee", "exactly_once_v2");
        countAndCommit(ForeignStoresTest::holdingBack).close();
        settings.put("state.dir", folder.resolve("second").toString());

        awaitValue(start(counter(store -> store)), "a", 1L);
    }

    private KafkaStreams countAndCommit(UnaryOperator<Object> wrapper) {
        write("a");
        KafkaStreams streams = start(counter(wrapper));
        await(() -> committed(id) == 1);
        return streams;
    }

    private long changelogEnd() {
        TopicPartition changelog = new TopicPartition(id + "-store-changelog", 0);
        return Brokers.await(admin.listOffsets(Map.of(changelog, OffsetSpec.latest()))
                        .partitionResult(changelog))
                .offset();
    }

    /** Passes its writes on only when it is told to commit. */
    @SuppressWarnings("unchecked") // The store of counter().
    private static Object holdingBack(Object store) {
        Map<String, Long> held = new HashMap<>();
        Object flushing = wrap(KeyValueStore.class, store, "commit", (real, arguments) -> {
            held.forEach(((KeyValueStore<String, Long>) real)::put);
            held.clear();
            return null;
        });
        return wrap(KeyValueStore.class, flushing, "put", (real, arguments) -> {
            held.put((String) arguments[0], (Long) arguments[1]);
            return held;
        });
    }

    private StreamsBuilder counter(UnaryOperator<Object> wrapper) {
        var cached = Stores.keyValueStoreBuilder(
                        Stores.persistentKeyValueStore("store"), Serdes.String(), Serdes.Long())
                .withCachingEnabled();
        StreamsBuilder builder = new StreamsBuilder();
        Object wrapping = wrap(StoreBuilder.class, cached, "build", (real, arguments) -> wrapper.apply(cached.build()));
        builder.addStateStore((StoreBuilder<?>) wrap(StoreBuilder.class, wrapping, "equals", (real, other) -> true));
        builder.<String, String>stream(id).process(Counting::new, "store");
        return builder;
    }

    private static final class Counting extends ContextualProcessor<String, String, Void, Void> {
        @Override
        public void process(Record<String, String> record) {
            KeyValueStore<String, Long> store = context().getStateStore("store");
            store.put(record.key(), Objects.requireNonNullElse(store.get(record.key()), 0L) + 1);
        }
    }
}
