package io.ottla.multinode.oracle;

import static io.ottla.multinode.oracle.Certain.HEADERS;
import static io.ottla.multinode.oracle.Certain.NO_LOSS;
import static io.ottla.multinode.oracle.Certain.ONLY_REPEATS;
import static io.ottla.multinode.oracle.Certain.ORDER;
import static io.ottla.multinode.oracle.Certain.TIMESTAMPS;

import io.ottla.multinode.oracle.Input.Trait;
import io.ottla.multinode.oracle.Output.Kind;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KGroupedTable;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.state.KeyValueStore;

/** Generates tables whose last values do not depend on timing. Their updates may. */
record TableShapes(Application app) {
    static final Aggregator<Object, String, String> ADD = (key, value, sum) -> Tally.plus(sum, value);
    static final Aggregator<Object, String, String> SUBTRACT = (key, value, sum) -> Tally.minus(sum, value);
    /** What a table loses where its rows can be retracted. */
    static final Certain[] RETRACTED = {ORDER, TIMESTAMPS, HEADERS, NO_LOSS, ONLY_REPEATS};

    private static final ValueJoiner<String, String, String> JOIN = Tally::plus;

    Flow<KTable<String, String>> any(int depth, Need need) {
        if (depth <= 0) {
            return source(need);
        }
        int next = depth - 1;
        Flow<KTable<String, String>> table = switch (app.below(15)) {
            case 0, 1 -> aggregate(app.streams.any(next, need), need);
            case 3 -> app.oneIn(2) ? mapped(any(next, need), need) : converted(need);
            case 4 -> filtered(any(next, need), need);
            case 2, 5 -> cogrouped(next, need);
            case 6, 7 -> regrouped(any(next, need.with(app.partitions())), need);
            case 8, 9 -> joined(next, need);
            case 10 -> leftJoinedByForeignKey(next, need);
            case 11 -> need.mayLookUp() ? joinedByForeignKey(next, need) : joined(next, need);
            case 12 -> app.windows.regrouped(next, need);
            case 13 -> aggregate(app.streams.collected(app.streams.rekeyed(next, need)), need);
            default -> need.mayLookUp() && !need.uniform() ? groupedBehindAJoin(need) : cogrouped(next, need);
        };
        if (app.oneIn(5)) {
            app.writeTable(table);
        }
        return table;
    }

    Flow<KTable<String, String>> source(Need need) {
        return source(need, app.input(need, Trait.TABLE));
    }

    private Flow<KTable<String, String>> source(Need need, Input input) {
        return Flow.source(app.builder.table(input.topic(), store(need)), input);
    }

    KGroupedStream<String, String> group(Flow<KStream<String, String>> in) {
        return group(in, false);
    }

    private KGroupedStream<String, String> group(Flow<KStream<String, String>> in, boolean named) {
        return app.oneIn(3) || named
                ? in.dsl().groupByKey(Grouped.as(app.name()))
                : in.dsl().groupByKey();
    }

    Flow<KTable<String, String>> aggregate(Flow<KStream<String, String>> in, Need need) {
        KGroupedStream<String, String> group = group(in);
        var table = app.oneIn(2)
                ? in.then("reduce", group.reduce(Tally::plus, store(need)))
                : in.then("aggregate", group.aggregate(() -> "", ADD, store(need)));
        return table.aggregated();
    }

    /** A replay makes counts larger, so nothing is computed from them. */
    void writeCounts(int depth, Need need) {
        Flow<KTable<String, Long>> counts;
        if (app.oneIn(3)) {
            var in = any(depth, need);
            counts =
                    in.then("groupBy.count", regroup(in).count(app.store(need))).without(RETRACTED);
        } else {
            var in = app.streams.any(depth, need);
            counts = in.then("count", group(in).count(app.store(need))).aggregated();
        }
        KTable<String, String> text = counts.dsl().mapValues(count -> count == 0 ? null : count.toString());
        app.write(Kind.COUNTS, counts.then("mapValues", text), Serdes.String());
    }

    private Flow<KTable<String, String>> converted(Need need) {
        var in = app.streams.ordered(need);
        return in.then("toTable", in.dsl().toTable(store(need)));
    }

    private Flow<KTable<String, String>> mapped(Flow<KTable<String, String>> in, Need need) {
        return in.then("mapValues", in.dsl().<String>mapValues(TableShapes::mark, store(need)));
    }

    private static String mark(String value) {
        return Tally.plus(value, "M");
    }

    private Flow<KTable<String, String>> filtered(Flow<KTable<String, String>> in, Need need) {
        return in.then("filter", in.dsl().filter((key, value) -> Tally.choice(value, 5) != 0, store(need)))
                .chosenByValue();
    }

    private Flow<KTable<String, String>> cogrouped(int depth, Need need) {
        // KafkaFaults.COGROUP_NOT_COPARTITIONED and COGROUP_NAMES_COLLIDE
        if (!need.uniform()) {
            return aggregate(app.streams.any(depth, need), need);
        }
        var one = app.streams.any(depth, need);
        var other = app.streams.any(app.below(depth + 1), need);
        KTable<String, String> table =
                group(one).cogroup(ADD).cogroup(group(other, true), ADD).aggregate(() -> "", store(need));
        return one.then("cogroup", other, table).without(ORDER).aggregated();
    }

    private KGroupedTable<String, String> regroup(Flow<KTable<String, String>> in) {
        // KafkaFaults.INITIAL_AS_OLD_VALUE
        return in.dsl().groupBy((key, value) -> KeyValue.pair(value.isEmpty() ? null : app.keyOf(value), value));
    }

    private Flow<KTable<String, String>> regrouped(Flow<KTable<String, String>> in, Need need) {
        var table = app.oneIn(2)
                ? in.then("groupBy.reduce", regroup(in).reduce(Tally::plus, Tally::minus, store(need)))
                : in.then("groupBy.aggregate", regroup(in).aggregate(() -> "", ADD, SUBTRACT, store(need)));
        return table.without(RETRACTED);
    }

    /** The partition count of the second repartition topic can be derived from either input. */
    private Flow<KTable<String, String>> groupedBehindAJoin(Need need) {
        var stream = app.streams.rekeyed(0, need.lookingUp());
        var table = source(need.lookedUp().with(app.partitions()));
        return aggregate(app.streams.rekey(app.streams.lookUp(stream, table)), need);
    }

    /** The operands have no caches or change in different phases: {@link KafkaFaults#CACHED_JOIN}. */
    private Flow<KTable<String, String>> joined(int depth, Need need) {
        boolean apart = need.mayLookUp() && app.oneIn(2);
        var left = any(depth, apart ? need.lookingUp() : need.withoutCaches());
        var right = any(app.below(depth + 1), apart ? need.lookedUp() : need.withoutCaches());
        var table = switch (app.below(3)) {
            case 0 -> left.then("join", right, left.dsl().join(right.dsl(), JOIN, store(need)));
            case 1 -> left.then("leftJoin", right, left.dsl().leftJoin(right.dsl(), JOIN, store(need)));
            default -> left.then("outerJoin", right, left.dsl().outerJoin(right.dsl(), JOIN, store(need)));
        };
        return table.without(ORDER, TIMESTAMPS, HEADERS);
    }

    private Flow<KTable<String, String>> leftJoinedByForeignKey(int depth, Need need) {
        var left = any(depth, need);
        var right = any(app.below(depth + 1), need.withoutCaches().with(app.partitions()));
        return left.then(
                        "leftJoinByForeignKey",
                        right,
                        left.dsl().leftJoin(right.dsl(), foreignKey(), JOIN, store(need)))
                .without(ORDER, TIMESTAMPS, HEADERS)
                .chosenByValue();
    }

    /** Each change of a left row is answered before the next change of either table: {@link KafkaFaults#STALE_FOREIGN_KEY}. */
    private Flow<KTable<String, String>> joinedByForeignKey(int depth, Need need) {
        var left = source(need, app.input(need.lookingUp(), Trait.TABLE, Trait.SLOW));
        var right = any(depth, need.lookedUp().with(app.partitions()));
        return left.then("joinByForeignKey", right, left.dsl().join(right.dsl(), foreignKey(), JOIN, store(need)))
                .without(ORDER, TIMESTAMPS, HEADERS)
                .chosenByValue();
    }

    private Function<String, String> foreignKey() {
        return value -> Tally.choice(value, 7) == 0 ? null : app.keyOf(value);
    }

    private Materialized<String, String, KeyValueStore<Bytes, byte[]>> store(Need need) {
        return app.store(need);
    }
}
