package io.ottla.streams.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.operator.Change;
import io.ottla.streams.operator.ChangeSerde;
import io.ottla.streams.store.TypedStoreBuilder;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorSupplier;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.ProcessorWrapper;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.api.WrappedFixedKeyProcessorSupplier;
import org.apache.kafka.streams.processor.api.WrappedProcessorSupplier;
import org.apache.kafka.streams.state.RocksDBConfigSetter;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.internals.BlockBasedTableConfigWithAccessibleCache;
import org.apache.kafka.streams.state.internals.WindowStoreBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Cache;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;

/** Tests what the DSL passes to an application's wrappers and serdes. */
public class ExtensionsTest {
    /** Replaces each context and turns off each changelog. */
    public static final class Replacing implements ProcessorWrapper {
        @Override
        public <K, V, R> WrappedFixedKeyProcessorSupplier<K, V, R> wrapFixedKeyProcessorSupplier(
                String name, FixedKeyProcessorSupplier<K, V, R> supplier) {
            return ProcessorWrapper.asWrappedFixedKey(supplier);
        }

        @Override
        public <K, V, A, B> WrappedProcessorSupplier<K, V, A, B> wrapProcessorSupplier(
                String name, ProcessorSupplier<K, V, A, B> supplier) {
            return new WrappedProcessorSupplier<K, V, A, B>() {
                @Override
                public Set<StoreBuilder<?>> stores() {
                    Set<StoreBuilder<?>> changed = new HashSet<>();
                    supplier.stores().forEach(store -> changed.add(store.withLoggingDisabled()));
                    return changed;
                }

                @Override
                public Processor<K, V, A, B> get() {
                    var inner = supplier.get();
                    return new Processor<K, V, A, B>() {
                        @SuppressWarnings("unchecked")
                        @Override
                        public void init(ProcessorContext<A, B> context) {
                            inner.init((ProcessorContext<A, B>) Proxy.newProxyInstance(
                                    ProcessorContext.class.getClassLoader(),
                                    new Class<?>[] {ProcessorContext.class},
                                    (proxy, method, arguments) -> method.invoke(context, arguments)));
                        }

                        @Override
                        public void process(Record<K, V> record) {
                            inner.process(record);
                        }
                    };
                }
            };
        }
    }

    @Test
    void wrapperReplacesContextsAndChangesStores() {
        var builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(Map.of(
                "application.id",
                "app",
                "bootstrap.servers",
                "unused:1",
                "default.dsl.store",
                "in_memory",
                "processor.wrapper.class",
                Replacing.class.getName()))));
        Serde<String> text = Serdes.String();
        builder.stream("in", Consumed.with(text, text))
                .groupByKey()
                .count()
                .toStream()
                .to("out");
        try (var driver = new TopologyTestDriver(builder.build())) {
            driver.createInputTopic("in", text.serializer(), text.serializer()).pipeInput("k", "v");
            assertThat(driver.producedTopicNames()).containsExactly("out");
        }
    }

    @Test
    void tableUpdatesPassHeadersToTheSerializer() {
        Serializer<Object> marking = new Serializer<Object>() {
            @Override
            public byte[] serialize(String topic, Object value) {
                return new byte[1];
            }

            @Override
            public byte[] serialize(String topic, Headers headers, Object value) {
                headers.add("type", new byte[1]);
                return serialize(topic, value);
            }
        };
        Deserializer<Object> reader = (topic, bytes) -> bytes;
        Headers sent = new RecordHeaders();
        assertThat(new ChangeSerde(Serdes.serdeFrom(marking, reader))
                        .serialize("topic", sent, new Change("new", "old", true)))
                .isNotEmpty();
        assertThat(sent.lastHeader("type")).isNotNull();
    }

    /** Replaces the block cache, as setters that bound their memory do. */
    public static final class OwnCache implements RocksDBConfigSetter {
        private final Cache cache = new LRUCache(1 << 20);

        @Override
        public void setConfig(String store, Options options, Map<String, Object> configs) {
            var table = (BlockBasedTableConfigWithAccessibleCache) options.tableFormatConfig();
            table.blockCache().close();
            assertThat(table.blockCache().isOwningHandle())
                    .as("the cache of the other stores is open")
                    .isTrue();
            options.setTableFormatConfig(table.setBlockCache(cache));
        }

        @Override
        public void close(String store, Options options) {
            cache.close();
        }
    }

    @Test
    void aConfigSetterReplacesTheBlockCache(@TempDir Path directory) {
        Properties settings = new Properties();
        settings.putAll(Map.of("state.dir", directory.toString(), "rocksdb.config.setter", OwnCache.class));
        StreamsBuilder builder = new StreamsBuilder();
        Serde<String> text = Serdes.String();
        builder.table("in", Consumed.with(text, text), Materialized.as("store"));
        try (var driver = new TopologyTestDriver(builder.build(), settings)) {
            driver.createInputTopic("in", text.serializer(), text.serializer()).pipeInput("k", "v");
            assertThat(driver.getKeyValueStore("store").get("k")).isEqualTo("v");
        }
    }

    /** Kafka knows its builders by their class, so it sees through a subclass but not through a delegate. */
    @Test
    void aCustomBuilderGetsTheChangelogThatKafkaGivesIt() {
        var supplier = Stores.inMemoryWindowStore("store", Duration.ofMillis(30), Duration.ofMillis(10), false);
        StoreBuilder<?> subclass = new WindowStoreBuilder<>(supplier, Serdes.String(), Serdes.String(), null) {};
        var delegate = (StoreBuilder<?>) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {StoreBuilder.class},
                (proxy, method, arguments) -> method.invoke(subclass, arguments));
        assertThat(TypedStoreBuilder.changelogDefaults(subclass, 5))
                .isEqualTo(Map.of("cleanup.policy", "compact,delete", "retention.ms", "35"));
        assertThat(TypedStoreBuilder.changelogDefaults(delegate, 5)).isEqualTo(Map.of("cleanup.policy", "compact"));
    }
}
