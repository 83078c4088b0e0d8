package io.ottla.streams.dsl;

import io.ottla.streams.dsl.options.BranchedView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.streams.kstream.Branched;
import org.apache.kafka.streams.kstream.BranchedKStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Predicate;

/** The branches of a split stream. */
final class Branches<K, V> implements BranchedKStream<K, V> {
    private final Map<String, Predicate<Object, Object>> routes = new LinkedHashMap<>();
    private final Map<String, KStream<K, V>> results = new HashMap<>();
    private final DslStream<K, V> split;

    Branches(DslStream<K, V> parent, Named named) {
        split = parent.same(parent.dsl.operator(
                parent.dsl.name(named, "KSTREAM-BRANCH"),
                context -> record -> {
                    for (var route : routes.entrySet()) {
                        if (route.getValue().test(record.key(), record.value())) {
                            context.api().forward(record, route.getKey());
                            return;
                        }
                    }
                },
                parent.step));
    }

    private void add(Predicate<Object, Object> predicate, Branched<K, V> branched, int index) {
        var options = new BranchedView<>(branched);
        String name =
                split.dsl.name(split.step.name, Dsl.or(options.name(), Integer.toString(index)), "KSTREAM-BRANCHCHILD");
        routes.put(name, predicate);
        KStream<K, V> branch = split.same(split.dsl.pass(name, split.step));
        if (options.chainConsumer() != null) {
            options.chainConsumer().accept(branch);
            return;
        }
        KStream<K, V> result = options.chainFunction() == null
                ? branch
                : options.chainFunction().apply(branch);
        if (result != null) {
            results.put(name, result);
        }
    }

    @Override
    public BranchedKStream<K, V> branch(Predicate<? super K, ? super V> predicate, Branched<K, V> branched) {
        add(Dsl.erased(Dsl.given(predicate, "predicate")), branched, routes.size() + 1);
        return this;
    }

    @Override
    public Map<String, KStream<K, V>> defaultBranch(Branched<K, V> branched) {
        add((key, value) -> true, branched, 0);
        return results;
    }

    @Override
    public Map<String, KStream<K, V>> noDefaultBranch() {
        return results;
    }
}
