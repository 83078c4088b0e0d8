package io.ottla.streams.dsl;

import io.ottla.streams.topology.Graph;
import io.ottla.streams.topology.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.streams.StreamsConfig;

/** Optimizes the steps of a builder and writes them to its graph, in each {@link Layout}. A builder can be built again. */
final class Builds {
    private final List<Wiring> current = new ArrayList<>();
    private final List<Wiring> earlier = new ArrayList<>();
    private boolean differ;

    /** Writes the steps that were added since the last build. Returns how many repartitions the optimizer made. */
    int write(Graph graph, List<Step> steps, List<List<Step>> copartitioned, Set<String> optimizations) {
        Wiring cautious = new Wiring(steps);
        Wiring kafka = new Wiring(steps);
        for (Step step : steps) {
            if (step.twin != null) {
                kafka.replace(step, step.twin);
            }
        }
        int made = 0;
        if (optimizations.contains(StreamsConfig.MERGE_REPARTITION_TOPICS)) {
            int madeCautiously = CautiousMerger.apply(cautious);
            OptionalInt merged = RepartitionMerger.apply(kafka);
            // Kafka refuses this topology, so there is no graph of Kafka's to agree with.
            kafka = merged.isPresent() ? kafka : cautious;
            made = merged.orElse(madeCautiously);
        }
        if (kafka != cautious) {
            kafka.sortByRank();
        }
        if (optimizations.contains(StreamsConfig.SINGLE_STORE_SELF_JOIN)) {
            cautious.simplifySelfJoins();
            kafka.simplifySelfJoins();
        }
        current.add(kafka);
        earlier.add(cautious);
        differ |= !kafka.sameAs(cautious);
        Wiring added = kafka;
        graph.writeDsl(
                () -> {
                    added.write(graph);
                    connect(graph, current, copartitioned);
                },
                differ ? other -> writeEarlier(other, copartitioned) : null);
        return made;
    }

    private void writeEarlier(Graph graph, List<List<Step>> copartitioned) {
        earlier.forEach(wiring -> wiring.write(graph));
        connect(graph, earlier, copartitioned);
    }

    private static void connect(Graph graph, List<Wiring> wirings, List<List<Step>> copartitioned) {
        wirings.forEach(wiring -> wiring.connect(graph));
        copartitioned.forEach(group -> graph.copartition(Wiring.names(group)));
    }
}
