package io.ottla.streams.oracle;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.WindowStore;
import org.apache.kafka.streams.test.TestRecord;

/** Runs one seed and lists what an application can observe. */
public final class Scenario {
    private Scenario() {}

    public static String run(int seed, String directory) {
        try {
            return observe(seed, directory) + (seed % 499 == 0 ? WindowedKeysScenario.run(seed, directory) : "");
        } catch (TopologyException refused) {
            // The wording of errors is our own.
            return "refused";
        }
    }

    private static String observe(int seed, String directory) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        RandomTopology generator = new RandomTopology(random);
        KStream<String, String> result = generator.stream(1 + seed % 3);
        if (seed % 7 == 6) {
            result = result.process(new Ticker(1 + random.nextInt(20)));
        }
        result.to("out");
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "application.id",
                "app",
                "state.dir",
                directory,
                "default.key.serde",
                Serdes.StringSerde.class,
                "default.value.serde",
                Serdes.StringSerde.class,
                "dsl.store.suppliers.class",
                seed % 47 == 46
                        ? BuiltInDslStoreSuppliers.RocksDBDslStoreSuppliers.class
                        : BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class,
                "topology.optimization",
                seed % 5 == 0 ? "all" : "none"));
        if (seed % 11 == 10) {
            settings.put("__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 1000L);
            settings.put("__emit.interval.ms.kstreams.windowed.aggregation__", 1000L);
        }
        if (seed % 94 == 93) {
            settings.put("dsl.store.format", "HEADERS");
        }
        if (seed % 13 == 12) {
            settings.put("statestore.cache.max.bytes", 0);
        }
        // Transactions must not change a result, so Kafka's library runs without them.
        settings.put("enable.transactional.statestores", seed / 2 % 2 == 1 && !Published.hasLoaded(Scenario.class));
        Topology topology = generator.builder.build(settings);
        List<String> seen = new ArrayList<>(List.of(topology.describe().toString()));
        Serializer<String> text = Serdes.String().serializer();
        Deserializer<String> hex =
                (topic, bytes) -> bytes == null ? null : HexFormat.of().formatHex(bytes);
        try (var driver = new TopologyTestDriver(topology, settings, Instant.EPOCH)) {
            SentPartitions partitions = new SentPartitions(driver, new VersionedChanges(generator.histories));
            VersionedChanges changes = new VersionedChanges(generator.histories);
            for (int i = 0; i < 30; i++) {
                String input = generator.topics.get(random.nextInt(generator.topics.size()));
                String key = random.nextInt(15) == 0 ? null : "k" + random.nextInt(3);
                String value = random.nextInt(8) == 0 ? null : "v" + i;
                long time = 2L * i + random.nextInt(15);
                seen.add("> " + input + " " + key + " " + value + " " + time);
                Headers headers = new RecordHeaders();
                if (seed % 4 == 3) {
                    headers.add("h", new byte[] {(byte) i});
                }
                driver.createInputTopic(input, text, text)
                        .pipeInput(new TestRecord<>(key, value, headers, Instant.ofEpochMilli(time)));
                driver.advanceWallClockTime(Duration.ofMillis(600));
                for (String topic : new TreeSet<>(driver.producedTopicNames())) {
                    Deserializer<String> reader =
                            topic.equals("out") ? Serdes.String().deserializer() : hex;
                    driver.createOutputTopic(topic, reader, reader).readRecordsToList().stream()
                            .filter(record -> changes.isInBoth(topic, record.timestamp(), record.headers()))
                            .forEach(record -> seen.add(describe(topic, record)));
                }
            }
            seen.add(partitions.toString());
            new TreeMap<>(driver.getAllStateStores()).forEach((name, store) -> {
                seen.add(name);
                if (name.startsWith("s")) {
                    list(driver, store, seen);
                }
            });
        }
        return String.join("\n", seen);
    }

    /**
     * Kafka leaves the timestamps in the changelog of a join buffer to the producer. In that of a suppression buffer it has further
     * headers for earlier values, which Ottla lacks. Only Ottla marks the records of a versioned store.
     */
    private static String describe(String topic, TestRecord<String, String> record) {
        return topic + " " + record.key() + " " + record.value()
                + (topic.endsWith("-Buffer-changelog") ? "" : " " + record.timestamp()) + " "
                + Arrays.stream(record.headers().toArray())
                        .filter(header ->
                                !(topic.endsWith("-changelog") && header.key().startsWith("vh.")))
                        .filter(header -> !header.key().equals("ottla.kept"))
                        .map(header -> header.key() + Arrays.toString(header.value()))
                        .toList();
    }

    private static void list(TopologyTestDriver driver, StateStore store, List<String> seen) {
        if (store instanceof KeyValueStore<?, ?>) {
            drain(driver.getKeyValueStore(store.name()).all(), seen);
        }
        for (String key : List.of("k0", "k1", "k2")) {
            if (store instanceof WindowStore<?, ?>) {
                drain(driver.getWindowStore(store.name()).fetch(key, 0L, 1000L), seen);
            } else if (store instanceof SessionStore<?, ?>) {
                drain(driver.getSessionStore(store.name()).fetch(key), seen);
            }
        }
    }

    private static <K, V> void drain(KeyValueIterator<K, V> rows, List<String> seen) {
        try (rows) {
            rows.forEachRemaining(row -> seen.add(row.key + "=" + row.value));
        }
    }
}
