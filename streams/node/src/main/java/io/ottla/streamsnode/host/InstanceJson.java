package io.ottla.streamsnode.host;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.streams.runtime.query.HostedInstance;
import io.ottla.web.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.streams.TopologyDescription;

/** The status and topology of an instance as JSON. */
final class InstanceJson {
    private InstanceJson() {}

    static JsonNode status(HostedInstance instance) {
        List<HostedInstance.TaskStatus> tasks = instance.tasks();
        return Json.object()
                .put("application", instance.applicationId())
                .put("state", instance.state().name())
                .put("reason", instance.reason())
                .put(
                        "lag",
                        tasks.stream().mapToLong(HostedInstance.TaskStatus::lag).sum())
                .put("restarts", instance.restarts())
                .put("last_error", instance.lastError())
                .putPOJO("tasks", tasks)
                .putPOJO("stores", instance.storeNames())
                .putPOJO("topology", topology(instance.topology()));
    }

    private static List<JsonNode> topology(TopologyDescription topology) {
        List<JsonNode> parts = new ArrayList<>();
        topology.subtopologies().forEach(part -> parts.add(part(part.id(), false, part.nodes().stream())));
        topology.globalStores()
                .forEach(part -> parts.add(part(part.id(), true, Stream.of(part.source(), part.processor()))));
        return parts;
    }

    private static JsonNode part(int id, boolean global, Stream<TopologyDescription.Node> nodes) {
        return Json.object()
                .put("id", id)
                .put("global", global)
                .putPOJO("nodes", nodes.map(InstanceJson::node).toList());
    }

    private static JsonNode node(TopologyDescription.Node node) {
        ObjectNode json = Json.object().put("name", node.name());
        if (node instanceof TopologyDescription.Source source) {
            json.put("type", "source").putPOJO("topics", Objects.requireNonNullElse(source.topicSet(), Set.of()));
            Optional.ofNullable(source.topicPattern()).ifPresent(pattern -> json.put("pattern", pattern.pattern()));
        } else if (node instanceof TopologyDescription.Sink sink) {
            json.put("type", "sink")
                    .putPOJO("topics", Stream.ofNullable(sink.topic()).toList());
        } else if (node instanceof TopologyDescription.Processor processor) {
            json.put("type", "processor").putPOJO("stores", processor.stores());
        }
        return json.putPOJO(
                "successors",
                node.successors().stream().map(TopologyDescription.Node::name).toList());
    }
}
