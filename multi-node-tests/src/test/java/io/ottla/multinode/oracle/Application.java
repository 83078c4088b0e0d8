package io.ottla.multinode.oracle;

import io.ottla.multinode.oracle.Input.Trait;
import io.ottla.multinode.oracle.Output.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.DslStoreSuppliers;

/** The topology, topics and settings of a seed. The test and each instance generate it anew, with the public API alone. */
final class Application {
    private static final int MOST_PARTITIONS = 6;
    private static final String CACHE = "statestore.cache.max.bytes";
    private static final int LARGE_CACHE_BYTES = 10_000_000;

    final int seed;
    final String id;
    final boolean exactlyOnce;
    final boolean optimized;
    /** How many different keys the records have. */
    final int keys;

    final int threads;
    final StreamsBuilder builder = new StreamsBuilder();
    final List<Input> inputs = new ArrayList<>();
    final List<Output> outputs = new ArrayList<>();
    private final Map<String, Object> settings = new TreeMap<>();
    final StreamShapes streams = new StreamShapes(this);
    final TableShapes tables = new TableShapes(this);
    final WindowShapes windows = new WindowShapes(this);
    /** Whether it has a buffer that Kafka's library restores wrongly. */
    boolean buffers;

    boolean slides;
    private final SplittableRandom random;
    private int names;

    Application(int seed) {
        this.seed = seed;
        id = "seed" + seed;
        random = new SplittableRandom(seed);
        // Consecutive seeds meet every script under both guarantees.
        exactlyOnce = (seed + seed / Script.COUNT) % 2 == 0;
        optimized = oneIn(2);
        keys = oneOf(12, 12, 12, 60);
        threads = oneOf(1, 1, 1, 2);
        pipeline(2 + below(2));
        pipeline(1 + below(2));
        outputs.add(new Output(id + "-dead", partitions(), Kind.DEAD_LETTERS, Flow.source(null, inputs.get(0))));
        chooseSettings();
    }

    private void pipeline(int depth) {
        Need need = oneIn(3) ? Need.only(partitions()).uniformly() : Need.only(partitions());
        switch (below(9)) {
            case 0, 1, 2 -> writeStream(streams.any(depth, need));
            case 3, 4, 5 -> writeTable(tables.any(depth, need));
            case 6, 7 -> windows.write(depth - 1, need);
            default -> tables.writeCounts(depth - 1, need);
        }
        if (oneIn(8)) {
            writeStream(streams.withStreamTime(Need.only(partitions())));
        }
    }

    private void chooseSettings() {
        settings.put("processing.guarantee", exactlyOnce ? "exactly_once_v2" : "at_least_once");
        settings.put("topology.optimization", optimized ? "all" : "none");
        settings.put("num.stream.threads", threads);
        settings.put("num.standby.replicas", oneOf(0, 0, 1));
        settings.put(CACHE, oneOf(0, 2_000, 20_000, LARGE_CACHE_BYTES));
        settings.put("commit.interval.ms", oneOf(100, 300));
        settings.put("max.poll.records", oneOf(7, 1_000));
        boolean synchronizes = inputs.stream().anyMatch(input -> input.is(Trait.SYNCHRONIZED));
        settings.put("max.task.idle.ms", oneOf(0, 200, synchronizes ? 0 : -1));
        settings.put("repartition.purge.interval.ms", oneOf(1_000, 30_000));
        settings.put("errors.dead.letter.queue.topic.name", id + "-dead");
        if (oneIn(3)) {
            settings.put("windowstore.changelog.additional.retention.ms", 7_200_000);
        }
        if (oneIn(3)) {
            settings.put(oneOf("topic.retention.ms", "topic.segment.bytes"), 86_400_000);
        }
    }

    Map<String, Object> settings(Library library) {
        Map<String, Object> own = new TreeMap<>(settings);
        // KafkaFaults.SLIDING_WITH_SMALL_CACHE
        if (library == Library.KAFKA && slides && !own.get(CACHE).equals(0)) {
            own.put(CACHE, LARGE_CACHE_BYTES);
        }
        // Half of the seeds, whatever their script and guarantee. Transactions in stores must not change a result.
        if (library != Library.KAFKA && Integer.bitCount(seed) % 2 == 1) {
            own.put("enable.transactional.statestores", true);
            own.put("statestore.uncommitted.max.bytes", seed % 3 == 0 ? 5_000 : 1 << 20);
        }
        return own;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    int oneOf(int... choices) {
        return choices[below(choices.length)];
    }

    String oneOf(String... choices) {
        return choices[below(choices.length)];
    }

    int partitions() {
        return 1 + below(MOST_PARTITIONS);
    }

    String name() {
        return "n" + names++;
    }

    /** The key that a value is grouped by. */
    String keyOf(String value) {
        return "k" + Tally.choice(value, keys);
    }

    Input input(Need need, Trait... traits) {
        char letter = (char) ('a' + inputs.size());
        Set<Trait> all = new HashSet<>(List.of(traits));
        boolean restoredRaw = all.contains(Trait.GLOBAL) || (all.contains(Trait.TABLE) && optimized);
        // KafkaFaults.RAW_RESTORE
        if (oneIn(2) && !restoredRaw) {
            all.add(Trait.UNREADABLE);
        }
        Input input = new Input(id + "-in-" + letter, letter, need, all);
        inputs.add(input);
        return input;
    }

    DslStoreSuppliers storeType() {
        return oneIn(2) ? BuiltInDslStoreSuppliers.IN_MEMORY : BuiltInDslStoreSuppliers.ROCKS_DB;
    }

    /** A store for text keys. A table that is not an aggregate has an unnamed one only if the topology needs it. */
    <V, S extends StateStore> Materialized<String, V, S> store(Need need) {
        return store(need, Serdes.String(), !oneIn(3));
    }

    <K, V, S extends StateStore> Materialized<K, V, S> store(Need need, Serde<K> keySerde, boolean named) {
        Materialized<K, V, S> store = named ? Materialized.as(name()) : Materialized.with(null, null);
        store.withKeySerde(keySerde).withStoreType(storeType());
        if (oneIn(5)) {
            store.withLoggingEnabled(new TreeMap<>(Map.of("min.compaction.lag.ms", "60000")));
        }
        return need.uncached() || oneIn(4) ? store.withCachingDisabled() : store;
    }

    void writeStream(Flow<KStream<String, String>> stream) {
        stream.dsl().to(output(Kind.STREAM, stream));
    }

    void writeTable(Flow<KTable<String, String>> table) {
        write(Kind.TABLE, table, Serdes.String());
    }

    <K> void write(Kind kind, Flow<KTable<K, String>> table, Serde<K> keySerde) {
        table.dsl().toStream().to(output(kind, table), Produced.with(keySerde, Serdes.String()));
    }

    String output(Kind kind, Flow<?> flow) {
        Output output = new Output(id + "-out" + outputs.size(), partitions(), kind, flow);
        outputs.add(output);
        return output.topic();
    }

    @Override
    public String toString() {
        return outputs.stream()
                .filter(output -> output.kind() != Kind.DEAD_LETTERS)
                .map(output -> "  " + output.topic() + " = " + output.flow().text())
                .collect(Collectors.joining("\n", "", "\n  settings " + settings));
    }
}
