package io.ottla.streams.dsl;

import io.ottla.streams.dsl.options.RepartitionedView;
import io.ottla.streams.operator.Operator;
import io.ottla.streams.topology.Graph;
import io.ottla.streams.topology.SinkSpec;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** A repartition: a filter of null keys, a sink, an internal topic and a source. Only repartition() has options. */
record Shuffle(
        String topic,
        String filter,
        String sink,
        String source,
        @Nullable Serde<?> keys,
        @Nullable Serde<?> values,
        @Nullable RepartitionedView<?, ?> explicit) {
    static final String SUFFIX = "-repartition";

    /** One step, without a parent yet, that does the work of several. It has the first topic, and the first serdes that are given. */
    static Step merged(List<Step> replaced, Step cause) {
        Serde<?> keys = null;
        Serde<?> values = null;
        for (Step step : replaced) {
            keys = Dsl.serde(keys, Objects.requireNonNull(step.shuffle).keys());
            values = Dsl.serde(values, step.shuffle.values());
        }
        String topic = Objects.requireNonNull(replaced.get(0).shuffle).topic();
        Step step = new Step(topic + "-source", cause.rank);
        step.shuffle = new Shuffle(topic, topic + "-filter", topic + "-sink", step.name, keys, values, null);
        return step;
    }

    void write(Graph graph, String[] from, boolean keepNullKeys) {
        Operator keyed = keepNullKeys ? context -> context::forward : Operator.keyed();
        graph.addInternalTopic(topic, explicit == null ? null : explicit.numberOfPartitions());
        graph.addProcessor(filter, keyed.supplier(), from);
        graph.add(
                new SinkSpec(
                        sink,
                        topic,
                        null,
                        Dsl.writer(keys),
                        Dsl.writer(values),
                        explicit == null ? null : explicit.partitioner()),
                filter);
        graph.add(Dsl.internalSource(source, topic, keys, Dsl.reader(values)));
    }
}
