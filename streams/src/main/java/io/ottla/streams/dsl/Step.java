package io.ottla.streams.dsl;

import io.ottla.streams.topology.Graph;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.streams.errors.TopologyException;
import org.jspecify.annotations.Nullable;

/** A node of the DSL, as the application wrote it. A {@link Wiring} decides where it goes in the graph. */
final class Step {
    /** Adds the nodes of a step to a graph, below the named parents. */
    interface Writer {
        void write(Graph graph, String[] from);
    }

    /** What a stream join drops, and writes instead, if both of its sides turn out to be one stream. */
    record SelfJoinForm(Step firstWindow, Step secondWindow, Writer writer) {}

    final String name;
    final List<Step> parents;
    /** The stores that belong to this step. A processor wrapper sees them. */
    final List<String> ownStores = new ArrayList<>();
    /** All stores that the step is connected to. */
    final List<String> stores = new ArrayList<>();
    /** Steps other than its parents that must be written first. */
    final List<Step> waitsFor = new ArrayList<>();

    Writer writer = (graph, from) -> {};
    /** Of the steps whose parents are written, Kafka writes the one of the lowest rank next. */
    int rank;

    boolean merges;
    boolean changesKey;
    boolean changesValue;
    /** True for process(), which may change keys and values without the optimizer knowing. */
    boolean runsProcessor;

    boolean joins;
    /** True for a left or outer join. */
    boolean keepsNullKeys;

    @Nullable
    Long graceMs;
    /** Whether a later step holds the updates of these windows back until they close. */
    boolean suppressed;

    @Nullable
    Shuffle shuffle;
    /** An earlier repartition that Kafka uses in place of this one. */
    @Nullable
    Step twin;

    @Nullable
    SelfJoinForm selfJoin;

    Step(String name, int rank, Step... parents) {
        this.name = name;
        this.rank = rank;
        this.parents = Stream.of(parents).distinct().toList();
    }

    Step using(List<String> names) {
        stores.addAll(names);
        return this;
    }

    Step owning(String store) {
        ownStores.add(store);
        return using(List.of(store));
    }

    Step joining() {
        joins = true;
        return this;
    }

    Step keepingNullKeys(boolean keep) {
        keepsNullKeys = keep;
        return this;
    }

    /** Whether this is a repartition that the optimizer may replace. */
    boolean mergeable() {
        return shuffle != null && shuffle.explicit() == null;
    }

    /** Marks the nearest windowed aggregations as suppressed, and returns their longest grace. */
    long suppressWindows() {
        suppressed = graceMs != null;
        return graceMs != null
                ? graceMs
                : parents.stream()
                        .mapToLong(Step::suppressWindows)
                        .max()
                        .orElseThrow(
                                () -> new TopologyException("untilWindowCloses needs a windowed aggregation upstream"));
    }
}
