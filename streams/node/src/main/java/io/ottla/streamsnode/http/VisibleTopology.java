package io.ottla.streamsnode.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Removes from a topology the names of topics that a caller may not describe. */
final class VisibleTopology {
    private VisibleTopology() {}

    /** A copy of the application's topology with only those topics that pass the test. */
    static JsonNode of(String application, JsonNode topology, Predicate<String> mayDescribe) {
        JsonNode copy = topology.deepCopy();
        List<JsonNode> ends = copy.findParents("topics");
        Set<String> read = topics(ends, "source");
        Set<String> written = topics(ends, "sink");
        for (JsonNode end : ends) {
            if (end.get("topics") instanceof ArrayNode topics) {
                topics.removeIf(topic -> {
                    String name = topic.asText();
                    // A topology names its repartition topics without the application's prefix.
                    boolean internal = read.contains(name)
                            && written.contains(name)
                            && (name.endsWith("-repartition") || name.endsWith("-topic"));
                    return !mayDescribe.test(name) && !(internal && mayDescribe.test(application + "-" + name));
                });
            }
        }
        return copy;
    }

    private static Set<String> topics(List<JsonNode> ends, String type) {
        return ends.stream()
                .filter(end -> end.path("type").asText().equals(type))
                .flatMap(end -> end.path("topics").valueStream())
                .map(JsonNode::asText)
                .collect(Collectors.toSet());
    }
}
