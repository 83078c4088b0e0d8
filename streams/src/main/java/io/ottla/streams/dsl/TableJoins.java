package io.ottla.streams.dsl;

import io.ottla.streams.dsl.options.MaterializedView;
import io.ottla.streams.dsl.options.NamedView;
import io.ottla.streams.operator.Lookup;
import io.ottla.streams.operator.TableJoin;
import io.ottla.streams.operator.TableOperators;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;

/** Adds the steps of a join of two tables with the same key. */
final class TableJoins {

    private TableJoins() {}

    static <K, R> KTable<K, R> byKey(
            DslTable<K, ?> first,
            DslTable<?, ?> second,
            Object joiner,
            Named named,
            Materialized<?, ?, ?> options,
            boolean left,
            boolean right) {
        Dsl.given(second, "other");
        Dsl.given(joiner, "joiner");
        Materialized<?, ?, ?> materialized = MaterializedView.given(options);
        Dsl dsl = first.dsl;
        DslTable<K, R> table =
                new DslTable<>(dsl, first.optionalStore(materialized, "KTABLE-MERGE", null), Windowing.NONE);
        String merge = dsl.name(named, "KTABLE-MERGE");
        if (left) {
            first.sendOldValues(true);
        }
        if (right) {
            second.sendOldValues(true);
        }
        Lookup firsts = first.lookup();
        Lookup seconds = second.lookup();
        TableJoin join = new TableJoin(Dsl.erased(joiner), !right, !left);
        Step one = dsl.operator(
                        dsl.name(NamedView.of(named), "-join-this", "KTABLE-JOINTHIS"),
                        context -> join.open(context, seconds, firsts.versioned(), table.sendOld),
                        first.step)
                .using(seconds.stores());
        Step two = dsl.operator(
                        dsl.name(NamedView.of(named), "-join-other", "KTABLE-JOINOTHER"),
                        context -> join.reversed().open(context, firsts, seconds.versioned(), table.sendOld),
                        second.step)
                .using(firsts.stores());
        one.waitsFor.add(second.step);
        two.waitsFor.add(first.step);
        table.attach(dsl.operator(merge, context -> TableOperators.merge(table.writer(context)), one, two)
                .joining());
        if (materialized != null) {
            table.materialize(table.step);
            table.queryable = true;
        }
        table.joined = true;
        table.parents = List.of(first, second);
        table.view = () -> new Lookup(
                Stream.concat(firsts.stores().stream(), seconds.stores().stream())
                        .toList(),
                context -> join.rows(firsts.open(context), seconds.open(context)),
                false);
        return table;
    }
}
