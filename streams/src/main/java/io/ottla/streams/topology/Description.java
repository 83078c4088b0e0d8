package io.ottla.streams.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.streams.TopologyDescription;

/** The result of describe(). Applications compare its text in their tests. */
public record Description(
        Set<TopologyDescription.Subtopology> subtopologies,
        Set<TopologyDescription.GlobalStore> globalStores,
        String text)
        implements TopologyDescription {
    /** Describes the nodes that the graph has now. */
    public static Description of(Graph graph) {
        Set<TopologyDescription.Subtopology> parts = new LinkedHashSet<>();
        Set<GlobalStore> globals = new LinkedHashSet<>();
        StringBuilder text = new StringBuilder(
                graph.config != null && graph.config.isNamedTopology()
                        ? "Topology: " + graph.config.topologyName + ":\n "
                        : "Topologies:\n ");
        for (List<String> group : graph.groups()) {
            int id = parts.size() + globals.size();
            // The order of edges in Kafka's text depends on linking the nodes in hash order.
            Map<String, DescribedNode> nodes = new HashMap<>();
            group.forEach(name -> nodes.put(name, DescribedNode.of(Objects.requireNonNull(graph.nodes.get(name)))));
            nodes.forEach((name, node) -> Objects.requireNonNull(graph.parents.get(name))
                    .forEach(parent -> node.follow(Objects.requireNonNull(nodes.get(parent)))));
            List<Node> sorted = new ArrayList<>(nodes.values());
            sorted.sort(DescribedNode.ORDER);
            if (graph.globalSources.contains(group.get(0))) {
                Global global = new Global(id, (Source) sorted.get(0), (TopologyDescription.Processor) sorted.get(1));
                globals.add(global);
                text.append("  ").append(global);
            } else {
                Part part = new Part(id, new LinkedHashSet<>(sorted));
                parts.add(part);
                text.append("  ").append(part);
            }
        }
        return new Description(parts, globals, text.toString());
    }

    @Override
    public String toString() {
        return text;
    }

    private record Part(int id, Set<Node> nodes) implements TopologyDescription.Subtopology {
        @Override
        public String toString() {
            return nodes.stream()
                    .map(node -> "    " + node + "\n")
                    .collect(Collectors.joining("", "Sub-topology: " + id + "\n", "\n"));
        }
    }

    private record Global(int id, Source source, TopologyDescription.Processor processor) implements GlobalStore {
        @Override
        public String toString() {
            return "Sub-topology: " + id + " for global store (will not generate tasks)\n    " + source + "\n    "
                    + processor + "\n";
        }
    }
}
