package io.ottla.streams.oracle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.Branched;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.VersionedBytesStoreSupplier;

/** Generates a topology from a seed, using only the public API. */
final class RandomTopology {
    final StreamsBuilder builder;
    final List<String> topics = new ArrayList<>();

    /** The history of each versioned store in milliseconds, by its changelog. */
    final Map<String, Long> histories = new HashMap<>();

    private int stores;
    private int names;
    private final Random random;
    private final RandomSteps extras;

    RandomTopology(Random random) {
        this(random, new StreamsBuilder());
    }

    RandomTopology(Random random, StreamsBuilder builder) {
        this.builder = builder;
        this.random = random;
        extras = new RandomSteps(this, random);
    }

    String topic() {
        topics.add("in" + topics.size());
        return topics.get(topics.size() - 1);
    }

    Duration span() {
        return Duration.ofMillis(1 + random.nextInt(12));
    }

    static String both(String first, String second) {
        String text = first + "+" + second;
        return text.length() > 40 ? "#" + text.hashCode() : text;
    }

    static String key(String value) {
        return "k" + Math.floorMod(Objects.hashCode(value), 3);
    }

    <S extends StateStore> Materialized<String, String, S> store() {
        Materialized<String, String, S> store =
                random.nextBoolean() ? Materialized.as("s" + stores++) : Materialized.with(null, null);
        store.withKeySerde(Serdes.String());
        return random.nextBoolean() ? store : store.withCachingDisabled();
    }

    KStream<String, String> stream(int depth) {
        if (depth == 0) {
            return builder.stream(topic());
        }
        int next = depth - 1;
        ValueJoiner<String, String, String> join = RandomTopology::both;
        JoinWindows windows =
                JoinWindows.ofTimeDifferenceAndGrace(span(), span()).before(span());
        return switch (random.nextInt(34)) {
            case 0 -> stream(next).filter((key, value) -> !key(value).equals("k0"));
            case 1 -> rekey(stream(next));
            case 2 -> stream(next).flatMapValues(value -> Arrays.asList(value, "x"));
            case 3 -> stream(next).merge(stream(next)).repartition();
            case 4 -> stream(next).join(stream(next), join, windows);
            case 5 -> stream(next).leftJoin(stream(next), join, windows);
            case 6 -> stream(next).outerJoin(stream(next), join, windows);
            case 7 -> stream(next).join(table(next), join);
            case 8 -> stream(next).leftJoin(table(next), join);
            case 9 ->
                stream(next).leftJoin(builder.<String, String>globalTable(topic()), (key, value) -> key(value), join);
            case 10, 11, 12 ->
                windowed(stream(next).groupByKey())
                        .toStream()
                        .map((key, value) -> KeyValue.pair(key.key(), key + "=" + value));
            case 13 -> branches(stream(next));
            case 14 -> counts(stream(next).groupByKey());
            case 15 -> named(next, windows);
            case 16 ->
                switch (random.nextInt(4)) {
                    case 0 -> delayedJoin(stream(next));
                    case 1 -> reduced(rekey(stream(next)).process(OptimizerScenario.Marker::new));
                    case 2 -> {
                        // The optimizer puts the repartition onto the first input of the merge.
                        var rekeyed = rekey(stream(next));
                        reduced(rekeyed).to("side-" + name());
                        yield reduced(rekeyed.merge(stream(0)));
                    }
                    default -> stream(next);
                };
            case 17 -> {
                var self = stream(next);
                yield self.join(self, join, windows);
            }
            case 18 -> {
                var merged = rekey(stream(next)).merge(rekey(stream(next)));
                yield counts(merged.groupByKey())
                        .merge(counts(merged.groupByKey()))
                        .repartition();
            }
            case 19 -> {
                var twice = rekey(stream(next));
                yield twice.join(table(0), join).merge(twice.leftJoin(table(0), join));
            }
            case 20, 21 -> extras.stream(stream(next));
            case 22, 23 -> extras.windowed(stream(next).groupByKey(), stream(0).groupByKey());
            case 24, 25, 26 -> extras.table(table(next)).toStream();
            default -> table(depth).toStream();
        };
    }

    private KTable<Windowed<String>, String> windowed(KGroupedStream<String, String> group) {
        EmitStrategy emit = random.nextInt(4) == 0 ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
        KTable<Windowed<String>, String> table = switch (random.nextInt(3)) {
            case 0 ->
                group.windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(12), span())
                                .advanceBy(span()))
                        .emitStrategy(emit)
                        .reduce(RandomTopology::both, windowStore(emit));
            case 1 ->
                group.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(span(), span()))
                        .emitStrategy(emit)
                        .reduce(RandomTopology::both, windowStore(emit));
            default ->
                group.windowedBy(SessionWindows.ofInactivityGapAndGrace(span(), span()))
                        .emitStrategy(emit)
                        .reduce(RandomTopology::both, windowStore(emit));
        };
        return random.nextInt(3) == 0
                ? table.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                : table;
    }

    /** Kafka's library loses a final result if its window expires before it is emitted. Here none expires. */
    private <S extends StateStore> Materialized<String, String, S> windowStore(EmitStrategy emit) {
        Materialized<String, String, S> store = store();
        return emit.type() == EmitStrategy.StrategyType.ON_WINDOW_CLOSE
                ? store.withRetention(Duration.ofHours(1))
                : store;
    }

    private KTable<String, String> table(int depth) {
        if (depth == 0) {
            Materialized<String, String, KeyValueStore<Bytes, byte[]>> store =
                    random.nextInt(30) == 0 ? Materialized.as(versioned(span())) : store();
            return builder.table(topic(), store);
        }
        int next = depth - 1;
        ValueJoiner<String, String, String> join = RandomTopology::both;
        Function<String, String> foreign = value -> value.hashCode() % 7 == 0 ? null : key(value);
        Aggregator<String, String, String> add = (key, value, sum) -> both(sum, value);
        return switch (random.nextInt(12)) {
            case 0 -> stream(next).toTable(store());
            case 1 -> stream(next).groupByKey().aggregate(() -> "", add, store());
            case 2 -> table(next).filter((key, value) -> !key(value).equals("k0"), store());
            case 3 -> table(next).mapValues(value -> value + "m");
            case 4 -> table(next).join(table(next), join);
            case 5 -> table(next).leftJoin(table(next), join, store());
            case 6 -> table(next).outerJoin(table(next), join);
            case 7 -> table(next).join(table(next), foreign, join);
            case 8 -> table(next).leftJoin(table(next), foreign, join);
            case 9 ->
                stream(next)
                        .groupByKey()
                        .cogroup(add)
                        .cogroup(stream(next).groupByKey(), add)
                        .aggregate(() -> "", store());
            case 10 -> extras.table(table(next));
            default ->
                table(next)
                        .<String, String>groupBy((key, value) -> KeyValue.pair(key(value), value))
                        .reduce(RandomTopology::both, (sum, value) -> both(sum, "-" + value));
        };
    }

    private static KStream<String, String> reduced(KStream<String, String> input) {
        return input.groupByKey().reduce(RandomTopology::both).toStream();
    }

    String name() {
        return "n" + names++;
    }

    static KStream<String, String> rekey(KStream<String, String> input) {
        return input.selectKey((key, value) -> Objects.hashCode(value) % 11 == 1 ? null : key(value));
    }

    private KStream<String, String> branches(KStream<String, String> input) {
        var split = random.nextBoolean() ? input.split() : input.split(Named.as(name() + "-"));
        Map<String, KStream<String, String>> all = split.branch((key, value) -> "k0".equals(key), Branched.as("first"))
                .branch((key, value) -> key(value).equals("k1"))
                .defaultBranch();
        var sorted = new TreeMap<>(all);
        KStream<String, String> rest = sorted.pollFirstEntry().getValue();
        sorted.forEach((name, branch) -> branch.to("branch-" + name));
        return rest;
    }

    private KStream<String, String> counts(KGroupedStream<String, String> group) {
        KTable<String, Long> table = switch (random.nextInt(4)) {
            case 0 -> group.count();
            case 1 -> group.count(Named.as(name()));
            case 2 -> group.count(Materialized.with(Serdes.String(), Serdes.Long()));
            default -> group.count(Materialized.as("s" + stores++));
        };
        return table.toStream().mapValues(count -> "c" + count);
    }

    private KStream<String, String> named(int depth, JoinWindows windows) {
        ValueJoiner<String, String, String> join = RandomTopology::both;
        Function<String, String> foreign = RandomTopology::key;
        return switch (random.nextInt(6)) {
            case 0 ->
                stream(depth)
                        .filterNot((key, value) -> value == null, Named.as(name()))
                        .repartition(Repartitioned.as(name()));
            case 1 -> counts(stream(depth).<String>groupBy((key, value) -> key(value), Grouped.as(name())));
            case 2 ->
                stream(depth)
                        .outerJoin(
                                stream(depth),
                                join,
                                windows,
                                StreamJoined.<String, String, String>as(name()).withName(name()));
            case 3 -> stream(depth).leftJoin(table(depth), join, Joined.<String, String, String>as(name()));
            case 4 ->
                table(depth)
                        .<String, String>join(table(depth), join, Named.as(name()))
                        .toStream(Named.as(name()));
            default ->
                table(depth)
                        .<String, String, String>join(
                                table(depth), foreign, join, TableJoined.<String, String>as(name()))
                        .toStream();
        };
    }

    private KStream<String, String> delayedJoin(KStream<String, String> input) {
        ValueJoiner<String, String, String> join = RandomTopology::both;
        Materialized<String, String, KeyValueStore<Bytes, byte[]>> store =
                Materialized.as(versioned(Duration.ofMillis(30)));
        KTable<String, String> table = builder.table(topic(), store);
        return input.join(table, join, Joined.<String, String, String>as(name()).withGracePeriod(span()));
    }

    private VersionedBytesStoreSupplier versioned(Duration history) {
        String name = "s" + stores++;
        histories.put("app-" + name + "-changelog", history.toMillis());
        return Stores.persistentVersionedKeyValueStore(name, history);
    }
}
