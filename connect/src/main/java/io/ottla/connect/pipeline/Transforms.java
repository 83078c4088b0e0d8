package io.ottla.connect.pipeline;

import io.ottla.connect.definition.Component;
import io.ottla.connect.definition.ConnectorDefinition;
import io.ottla.connect.definition.ConnectorKeys;
import io.ottla.connect.plugin.Loaded;
import io.ottla.connect.task.TaskScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;
import org.jspecify.annotations.Nullable;

/** A task's transforms in their order, each with its optional predicate. */
public final class Transforms<R extends ConnectRecord<R>> {
    private final List<UnaryOperator<R>> chain = new ArrayList<>();
    /** Creates and configures them. */
    public Transforms(TaskScope scope) {
        Map<String, String> config = scope.connector().config();
        Map<String, Step<Predicate<R>>> predicates = new HashMap<>();
        for (String alias : ConnectorKeys.list(config.get("transforms"))) {
            Component component = Component.transform(config, alias);
            Step<Transformation<R>> transform = open(scope, component);
            UnaryOperator<R> always = record -> transform.call(plugin -> plugin.apply(record));
            String condition =
                    config.getOrDefault(component.prefix() + "predicate", "").strip();
            if (condition.isEmpty()) {
                chain.add(always);
            } else {
                Step<Predicate<R>> predicate =
                        predicates.computeIfAbsent(condition, name -> open(scope, Component.predicate(config, name)));
                boolean negate = Boolean.parseBoolean(
                        config.getOrDefault(component.prefix() + "negate", "").strip());
                chain.add(record ->
                        predicate.call(plugin -> plugin.test(record) != negate) ? always.apply(record) : record);
            }
        }
    }
    /** The transformed record; null if a transform drops it. It throws {@link RecordFailure}. */
    public @Nullable R apply(R record) {
        R current = record;
        for (int index = 0; index < chain.size() && current != null; index++) {
            current = chain.get(index).apply(current);
        }
        return current;
    }

    @SuppressWarnings("unchecked") // The index has checked the kind, and these plugins accept both record types.
    private static <T extends Configurable> Step<T> open(TaskScope scope, Component component) {
        ConnectorDefinition connector = scope.connector();
        Loaded<?> plugin =
                component.create(connector.environment().plugins(), connector.preferredFolders(), Configurable.class);
        return Step.open(
                scope, RecordFailure.Stage.TRANSFORMATION, component, (Loaded<T>) plugin, Configurable::configure);
    }
}
