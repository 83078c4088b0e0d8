package io.ottla.benchmarks.streams;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/** What the application does in each workload. The runner uses only the constants, and so loads no Streams library. */
final class Topologies {
    static final String FAILOVER = "failover";
    static final String RESTORE = "restore";
    static final String RESTART = "restart";

    /** These two read the topic of their name. A colon and the number of keys follow it in the workload. */
    static final String MANY_KEYS = "many-keys";

    static final String FINAL_WINDOWS = "final-windows";
    static final String INPUT = "input";
    static final String TABLE = "table";
    /** The topic that is restored. */
    static final String STATE = "state";

    private static final int STORES_PER_TASK = 128 / Load.PARTITIONS;
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** Each key returns after 20 s, so its one session grows with every record. */
    private static final Duration GAP = Duration.ofSeconds(30);

    private Topologies() {}

    /** The output goes to the topic {@code ID-out}. {@code count} runs for each record of the input. */
    static StreamsBuilder of(String workload, String id, Runnable count) {
        StreamsBuilder builder = new StreamsBuilder();
        String output = id + "-out";
        String[] words = workload.split(":");
        switch (words[0]) {
            case MANY_KEYS ->
                counted(builder, MANY_KEYS, count)
                        .groupByKey()
                        .count()
                        .toStream()
                        .to(output, counts());
            case FINAL_WINDOWS ->
                counted(builder, FINAL_WINDOWS, count)
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(Long.parseLong(words[1]))))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count()
                        .<String>toStream((window, sum) -> window.key())
                        .to(output, counts());
            case FAILOVER, RESTART ->
                counted(builder, id + "-in", count)
                        .toTable(Materialized.<String, byte[], KeyValueStore<Bytes, byte[]>>as("state")
                                .withCachingDisabled())
                        .toStream()
                        .mapValues(value -> new byte[1])
                        .to(output);
            case RESTORE ->
                builder.table(STATE, Materialized.<String, byte[], KeyValueStore<Bytes, byte[]>>as("restored"));
            default -> process(workload, builder, count, output);
        }
        return builder;
    }

    private static KStream<String, byte[]> counted(StreamsBuilder builder, String topic, Runnable count) {
        return builder.<String, byte[]>stream(topic).peek((key, value) -> count.run());
    }

    private static Produced<String, Long> counts() {
        return Produced.with(Serdes.String(), Serdes.Long());
    }

    private static void process(String workload, StreamsBuilder builder, Runnable count, String output) {
        KStream<String, byte[]> input = counted(builder, INPUT, count);
        switch (workload) {
            case "map" -> input.mapValues(value -> value.clone()).to(output);
            case "count" -> input.groupByKey().count().toStream().to(output, counts());
            case "window" ->
                input.groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                        .count()
                        .<String>toStream((window, sum) -> window.key())
                        .to(output, counts());
            case "sessions" ->
                input.groupByKey()
                        .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(GAP))
                        .count(Materialized.as(Stores.inMemorySessionStore("sessions", GAP.multipliedBy(2))))
                        .<String>toStream((window, sum) -> window.key())
                        .to(output, counts());
            case "join" ->
                input.join(builder.<String, byte[]>table(TABLE), (byte[] value, byte[] row) -> row)
                        .to(output);
            case "join-grace" -> joinWithGrace(builder, input).to(output);
            case "stores" -> spreadOverStores(builder, input);
            default -> throw new IllegalArgumentException("No workload " + workload);
        }
    }

    private static KStream<String, byte[]> joinWithGrace(StreamsBuilder builder, KStream<String, byte[]> input) {
        Materialized<String, byte[], KeyValueStore<Bytes, byte[]>> versions =
                Materialized.as(Stores.persistentVersionedKeyValueStore("versions", GRACE.multipliedBy(2)));
        KTable<String, byte[]> table = builder.table(TABLE, versions);
        Joined<String, byte[], byte[]> joined = Joined.with(Serdes.String(), Serdes.ByteArray(), Serdes.ByteArray());
        return input.join(table, (byte[] value, byte[] row) -> row, joined.withGracePeriod(GRACE));
    }

    private static void spreadOverStores(StreamsBuilder builder, KStream<String, byte[]> input) {
        List<String> names = IntStream.range(0, STORES_PER_TASK)
                .mapToObj(number -> "store" + number)
                .toList();
        for (String name : names) {
            builder.addStateStore(Stores.keyValueStoreBuilder(
                    Stores.persistentKeyValueStore(name), Serdes.String(), Serdes.ByteArray()));
        }
        ProcessorSupplier<String, byte[], Void, Void> supplier = () -> new Replace(names);
        input.process(supplier, names.toArray(String[]::new));
    }

    /** Reads and replaces the value of each key, in the store that the key selects. */
    private static final class Replace implements Processor<String, byte[], Void, Void> {
        private final List<String> names;
        private final List<KeyValueStore<String, byte[]>> stores = new ArrayList<>();

        Replace(List<String> names) {
            this.names = names;
        }

        @Override
        public void init(ProcessorContext<Void, Void> context) {
            stores.clear();
            for (String name : names) {
                KeyValueStore<String, byte[]> store = context.getStateStore(name);
                stores.add(store);
            }
        }

        @Override
        public void process(Record<String, byte[]> record) {
            KeyValueStore<String, byte[]> store =
                    stores.get(Math.floorMod(record.key().hashCode(), stores.size()));
            store.get(record.key());
            store.put(record.key(), record.value());
        }
    }
}
