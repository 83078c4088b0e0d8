package io.ottla.streams.dsl;

import io.ottla.streams.dsl.options.JoinedView;
import io.ottla.streams.operator.LookupJoin;
import io.ottla.streams.store.TypedStoreBuilder;
import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.DslStoreFormat;
import org.apache.kafka.streams.kstream.GlobalKTable;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.ValueJoinerWithKey;
import org.apache.kafka.streams.state.DslKeyValueParams;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;

/** Adds the steps and stores of a stream's joins with tables. */
final class StreamJoins {
    private StreamJoins() {}

    static <K, R> KStream<K, R> global(
            DslStream<K, ?> stream,
            GlobalKTable<?, ?> table,
            Object selector,
            Object joiner,
            Named named,
            boolean left) {
        Dsl.given(table, "globalTable");
        Dsl.given(selector, "keySelector");
        Dsl.given(joiner, "joiner");
        return stream.withoutValueSerde(stream.dsl
                .operator(
                        stream.dsl.name(named, "KSTREAM-LEFTJOIN"),
                        new LookupJoin(
                                ((Dsl.GlobalTable<?, ?>) table).lookup(),
                                Dsl.erased(selector),
                                Dsl.erased(joiner),
                                left),
                        stream.step)
                .keepingNullKeys(left));
    }

    static <K, R> KStream<K, R> table(
            DslStream<K, ?> stream, DslTable<?, ?> table, Object joiner, JoinedView<?, ?, ?> options, boolean left) {
        Dsl.given(table, "table");
        Dsl.given(joiner, "joiner");
        Dsl dsl = stream.dsl;
        Step input = stream.keyedForJoin(options.name(), options.keys(), options.leftValueSerde());
        String name = dsl.name(options.name(), "", left ? "KSTREAM-LEFTJOIN" : "KSTREAM-JOIN");
        ValueJoinerWithKey<Object, Object, Object, Object> withKey = Dsl.erased(joiner);
        LookupJoin join = new LookupJoin(
                table.lookup(), (key, value) -> key, (key, same, value, row) -> withKey.apply(key, value, row), left);
        Serde<?> keys = Dsl.serde(options.keys(), stream.keys);
        Step step;
        if (options.grace() == null) {
            step = dsl.operator(name, join, input);
        } else {
            long grace = options.grace().toMillis();
            requireHistory(table, grace);
            String buffer = name + "-Buffer";
            dsl.noteName(buffer);
            dsl.graph.addStore(buffer, defaults -> TypedStoreBuilder.loggingSendTime(bytesStore(defaults, buffer)));
            step = dsl.operator(
                            name,
                            join.delayed(name, buffer, grace, keys, Dsl.serde(options.leftValueSerde(), stream.values)),
                            input)
                    .owning(buffer);
        }
        dsl.copartitioned.add(List.of(step, table.step));
        return new DslStream<>(
                dsl, step.keepingNullKeys(left).using(join.table().stores()), keys, null, false);
    }

    /** Only a table that is plainly not versioned is refused at once, as in Kafka. */
    private static void requireHistory(DslTable<?, ?> table, long graceMs) {
        boolean enough = table.versioned && table.historyMs() >= graceMs;
        Runnable check = () -> {
            if (!enough) {
                throw new IllegalArgumentException(
                        "A join with a grace period needs a versioned table with at least that much history");
            }
        };
        if (table.versioned || table.inheritsVersioning) {
            table.dsl.atBuild(check);
        } else {
            check.run();
        }
    }

    static StoreBuilder<?> bytesStore(DslStoreSuppliers kind, String name) {
        return Stores.keyValueStoreBuilder(
                kind.keyValueStore(new DslKeyValueParams(name, DslStoreFormat.PLAIN)),
                Serdes.Bytes(),
                Serdes.ByteArray());
    }
}
