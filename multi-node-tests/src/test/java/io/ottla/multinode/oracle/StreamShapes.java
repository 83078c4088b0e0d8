package io.ottla.multinode.oracle;

import static io.ottla.multinode.oracle.Certain.HEADERS;
import static io.ottla.multinode.oracle.Certain.NO_LOSS;
import static io.ottla.multinode.oracle.Certain.ONLY_REPEATS;
import static io.ottla.multinode.oracle.Certain.ORDER;

import io.ottla.multinode.oracle.Input.Trait;
import java.time.Duration;
import java.util.Arrays;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.GlobalKTable;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.KeyValueMapper;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/** Generates streams whose records do not depend on timing. Their order may. */
record StreamShapes(Application app) {
    private static final ValueJoiner<String, String, String> JOIN = Tally::plus;

    Flow<KStream<String, String>> any(int depth, Need need) {
        if (depth <= 0) {
            return ordered(need);
        }
        int next = depth - 1;
        Flow<KStream<String, String>> stream = switch (app.below(16)) {
            case 0 -> stateless(any(depth, need));
            case 1, 2 -> rekeyed(next, need);
            case 3 -> repartitioned(next, need);
            case 4 -> merged(next, need);
            case 5 -> collected(any(next, need));
            case 6 -> app.oneIn(2) ? updates(need) : withPrevious(need);
            case 7 -> groupedTwice(next, need);
            case 8, 9 -> joined(next, need);
            case 10, 11 -> need.mayLookUp() ? lookingUp(next, need) : rekeyed(next, need);
            case 12 -> need.mayLookUp() ? lookingUpGlobally(next, need) : merged(next, need);
            case 13 -> need.timely() ? joined(next, need) : lookingUpWithGrace(next, need);
            default -> need.timely() ? rekeyed(next, need) : app.windows.delayed(next, need);
        };
        if (app.oneIn(5)) {
            app.writeStream(stream);
        }
        return stream;
    }

    /** An input, perhaps mapped and filtered. Each task sees the records of one partition in their order. */
    Flow<KStream<String, String>> ordered(Need need) {
        return app.oneIn(2) ? source(need) : stateless(failing(source(need)));
    }

    Flow<KStream<String, String>> source(Need need, Trait... traits) {
        Input input = app.input(need, traits);
        return Flow.source(app.builder.stream(input.topic()), input);
    }

    /** A null key stays null, because its partition behind a repartition topic is random. */
    Flow<KStream<String, String>> rekeyed(int depth, Need need) {
        return rekey(any(depth, need.with(app.partitions())));
    }

    Flow<KStream<String, String>> rekey(Flow<KStream<String, String>> in) {
        return in.then("selectKey", in.dsl().<String>selectKey((key, value) -> key == null ? null : app.keyOf(value)))
                .without(ORDER)
                .chosenByValue();
    }

    private Flow<KStream<String, String>> stateless(Flow<KStream<String, String>> in) {
        KStream<String, String> stream = in.dsl();
        return switch (app.below(3)) {
            case 0 ->
                in.then("filter", stream.filter((key, value) -> Tally.choice(value, 7) != 1))
                        .chosenByValue();
            case 1 -> in.then("mapValues", stream.<String>mapValues(value -> Tally.plus(value, "M")));
            default ->
                in.then(
                        "flatMapValues",
                        stream.<String>flatMapValues(value -> Arrays.asList(value, Tally.plus(value, "F"))));
        };
    }

    /** Some records fail, and become dead letters. */
    private static Flow<KStream<String, String>> failing(Flow<KStream<String, String>> in) {
        return in.then("failing", in.dsl().peek((key, value) -> {
            if (value != null && Tally.choice(value, 23) == 0) {
                throw new IllegalArgumentException("cannot process " + value);
            }
        }));
    }

    private Flow<KStream<String, String>> repartitioned(int depth, Need need) {
        var in = app.oneIn(2) ? rekeyed(depth, need) : any(depth, need.with(app.partitions()));
        Repartitioned<String, String> how = Repartitioned.numberOfPartitions(need.partitions());
        return in.then(
                        "repartition[" + need.partitions() + "]",
                        in.dsl().repartition(app.oneIn(2) ? how : how.withName(app.name())))
                .without(ORDER);
    }

    /** A merge does not check the partitioning of its operands, so they are inputs or are rekeyed. */
    private Flow<KStream<String, String>> merged(int depth, Need asked) {
        // KafkaFaults.MISSING_CHANGELOG_PARTITION
        Need need = app.optimized && depth > 0 ? asked.uniformly() : asked;
        return switch (app.below(3)) {
            case 0 -> merge(ordered(need), ordered(need));
            case 1 -> merge(rekeyed(depth, need), rekeyed(0, need));
            default -> rekey(merge(any(depth, need), ordered(need.with(app.partitions()))));
        };
    }

    private static Flow<KStream<String, String>> merge(
            Flow<KStream<String, String>> one, Flow<KStream<String, String>> other) {
        return one.then("merge", other, one.dsl().merge(other.dsl())).without(ORDER);
    }

    /** The optimizer lets both consumers of the rekeyed stream share one repartition topic. */
    private Flow<KStream<String, String>> groupedTwice(int depth, Need need) {
        var in = rekeyed(depth, need);
        app.writeTable(app.tables.aggregate(in, need));
        return in;
    }

    /** Behind a new key, the optimizer decides whether the store is partitioned by the old key or by the new one. */
    Flow<KStream<String, String>> collected(Flow<KStream<String, String>> in) {
        String store = addStore();
        return in.then("process", in.dsl().<String, String>process(() -> new Processors.Collect(store), store))
                .without(ORDER);
    }

    private Flow<KStream<String, String>> withPrevious(Need need) {
        var in = ordered(need);
        String store = addStore();
        return in.then("withPrevious", in.dsl().<String>processValues(() -> new Processors.Previous(store), store))
                .without(NO_LOSS, ONLY_REPEATS);
    }

    /** Stream time is certain only in a task with one input, so nothing may be joined to this. */
    Flow<KStream<String, String>> withStreamTime(Need need) {
        var in = source(need);
        return in.then("withStreamTime", in.dsl().<String>processValues(Processors.StreamTime::new));
    }

    private String addStore() {
        String name = app.name();
        var store = Stores.keyValueStoreBuilder(
                app.oneIn(2) ? Stores.inMemoryKeyValueStore(name) : Stores.persistentKeyValueStore(name),
                new Processors.Picky(),
                new Processors.Picky());
        app.builder.addStateStore(app.oneIn(2) ? store : store.withCachingEnabled());
        return name;
    }

    /** Every update of an aggregate without a cache. A replay changes their timestamps, and so their windows. */
    private Flow<KStream<String, String>> updates(Need need) {
        var table = app.tables.aggregate(ordered(need), need.withoutCaches());
        return table.then("toStream", table.dsl().toStream()).without(NO_LOSS, ONLY_REPEATS);
    }

    private Flow<KStream<String, String>> joined(int depth, Need need) {
        var left = any(depth, need.inTime());
        boolean self = app.oneIn(6);
        var right = self ? left : any(app.below(depth + 1) - 1, need.inTime());
        StreamJoined<String, String, String> how = StreamJoined.with(app.storeType());
        if (app.oneIn(2)) {
            how = how.withName(app.name()).withStoreName(app.name());
        }
        if (need.timely() || self || app.oneIn(3)) {
            return left.then("join", right, left.dsl().join(right.dsl(), JOIN, joinWindows(Duration.ofSeconds(2)), how))
                    .without(ORDER, HEADERS);
        }
        // KafkaFaults.UNMATCHED_WITHIN_GRACE
        JoinWindows windows = joinWindows(Duration.ofMillis(Phases.PHASE_MS));
        left = thinned(left);
        right = thinned(right);
        var joined = app.oneIn(2)
                ? left.then("leftJoin", right, left.dsl().leftJoin(right.dsl(), JOIN, windows, how))
                : left.then("outerJoin", right, left.dsl().outerJoin(right.dsl(), JOIN, windows, how));
        return joined.without(ORDER, HEADERS, ONLY_REPEATS);
    }

    private JoinWindows joinWindows(Duration least) {
        return JoinWindows.ofTimeDifferenceAndGrace(least.plusSeconds(4), Phases.WIDE_GRACE)
                .before(least.plusSeconds(app.oneOf(0, 4)));
    }

    /** Leaves some records without a partner, even in a long window. */
    private static Flow<KStream<String, String>> thinned(Flow<KStream<String, String>> in) {
        return in.then("thinned", in.dsl().filter((key, value) -> Tally.choice(value, 4) == 0))
                .chosenByValue();
    }

    private Flow<KStream<String, String>> lookingUp(int depth, Need need) {
        if (need.timing() == Need.Timing.ANY && app.oneIn(2)) {
            return lookUp(source(need.lookingUp(), Trait.SYNCHRONIZED), app.tables.source(need.lookedUp()))
                    .without(ONLY_REPEATS);
        }
        return lookUp(any(depth, need.lookingUp()), app.tables.any(app.below(depth + 1), need.lookedUp()));
    }

    Flow<KStream<String, String>> lookUp(Flow<KStream<String, String>> in, Flow<KTable<String, String>> table) {
        var joined = app.oneIn(2)
                ? in.then("joinTable", table, in.dsl().join(table.dsl(), JOIN))
                : in.then("leftJoinTable", table, in.dsl().leftJoin(table.dsl(), JOIN));
        joined = joined.asCertainAs(in);
        joined = table.has(ONLY_REPEATS) ? joined : joined.without(ONLY_REPEATS);
        return table.has(NO_LOSS) ? joined : joined.without(NO_LOSS);
    }

    private Flow<KStream<String, String>> lookingUpWithGrace(int depth, Need need) {
        // KafkaFaults.GARBLED_GRACE_BUFFER
        if (Script.of(app.seed).swapsToKafka()) {
            return lookingUp(depth, need);
        }
        app.buffers = true;
        boolean tight = app.oneIn(2);
        Need timely = need.lookingUp().inTime();
        var in = tight ? source(timely, Trait.LATE) : any(depth, timely);
        Input input = app.input(need.lookedUp(), Trait.TABLE);
        Materialized<String, String, KeyValueStore<Bytes, byte[]>> versions =
                Materialized.as(Stores.persistentVersionedKeyValueStore(app.name(), Duration.ofDays(1)));
        var table = Flow.source(app.builder.table(input.topic(), versions), input);
        Joined<String, String, String> how = Joined.<String, String, String>as(app.name())
                .withGracePeriod(tight ? Phases.TIGHT_GRACE : Phases.WIDE_GRACE);
        if (app.oneIn(2)) {
            return in.then("joinWithGrace", table, in.dsl().join(table.dsl(), JOIN, how))
                    .without(ORDER);
        }
        // KafkaFaults.NULL_KEY_WITH_GRACE
        KStream<String, String> keyed = in.dsl().filter((key, value) -> key != null);
        return in.then("leftJoinWithGrace", table, keyed.leftJoin(table.dsl(), JOIN, how))
                .without(ORDER);
    }

    private Flow<KStream<String, String>> lookingUpGlobally(int depth, Need need) {
        var in = any(depth, need.lookingUp());
        Input input = app.input(need.lookedUp().with(app.partitions()), Trait.TABLE, Trait.GLOBAL, Trait.SLOW);
        GlobalKTable<String, String> table = app.builder.globalTable(
                input.topic(),
                Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as(input.topic())
                        .withStoreType(app.storeType()));
        KeyValueMapper<String, String, String> select = (key, value) -> app.keyOf(value);
        var other = Flow.source(table, input);
        var joined = app.oneIn(2)
                ? in.then("joinGlobal", other, in.dsl().join(table, select, JOIN))
                : in.then("leftJoinGlobal", other, in.dsl().leftJoin(table, select, JOIN));
        return joined.chosenByValue();
    }
}
