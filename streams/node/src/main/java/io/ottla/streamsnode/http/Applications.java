package io.ottla.streamsnode.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.parts.Trouble;
import io.ottla.web.Json;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Combines the answers of instances into descriptions of applications. */
record Applications(List<JsonNode> answers) {
    /** An application has the first of these states that any of its instances has. */
    private static final List<String> STATES =
            List.of("ERROR", "PENDING_ERROR", "REBALANCING", "CREATED", "RUNNING", "PENDING_SHUTDOWN", "NOT_RUNNING");

    private static final List<String> STOPPED = List.of("PENDING_SHUTDOWN", "NOT_RUNNING");

    List<String> unreachable() {
        return answers.stream()
                .filter(answer -> answer.has("unreachable"))
                .map(answer -> answer.path("unreachable").asText())
                .toList();
    }

    /** The ids of the applications that have answered a request for their status. */
    List<String> ids() {
        return instances()
                .map(instance -> instance.path("application").asText())
                .distinct()
                .toList();
    }

    /** These answers, with one more unreachable element if the group has instances that gave none of them. */
    Applications comparedWith(GroupMembers.Count group) {
        // The answers to a query name no application, and are all about the one that was asked for.
        long answered = instances()
                .filter(instance -> !instance.has("application")
                        || instance.path("application").asText().equals(group.application()))
                .count();
        return new Applications(
                Stream.concat(answers.stream(), group.gap(answered).stream()).toList());
    }

    /** Throws 404 if no instance of an application has answered, or 503 if it may run where nobody answered. */
    void requireInstances(String id) {
        if (instances().findAny().isEmpty()) {
            throw unreachable().isEmpty()
                    ? HttpError.of(404, "Application " + id + " is not running; start it with 'ottla streams run'")
                    : HttpError.of(
                            503,
                            "Application " + id + " was not found, but " + String.join(", ", unreachable())
                                    + "; retry");
        }
    }

    /** The processes that do not answer, and the instances that do not process although nobody has stopped them. */
    List<Trouble> troubles() {
        return Stream.concat(
                        unreachable().stream()
                                .map(reason -> new Trouble(Trouble.UNKNOWN, "stream applications", reason)),
                        instances()
                                .filter(one ->
                                        !STOPPED.contains(one.path("state").asText()))
                                .filter(one -> !one.path("state").asText().equals("RUNNING")
                                        || !one.path("reason").asText().isEmpty())
                                .map(one -> new Trouble(
                                        Trouble.APPLICATION,
                                        one.path("application").asText(),
                                        one.path("reason").asText())))
                .toList();
    }

    JsonNode list(Predicate<String> visible) {
        Map<String, List<JsonNode>> byId = new TreeMap<>();
        instances()
                .forEach(instance -> byId.computeIfAbsent(
                                instance.path("application").asText(), id -> new ArrayList<>())
                        .add(instance));
        byId.keySet().removeIf(visible.negate());
        ObjectNode json = Json.object();
        ArrayNode applications = json.putArray("applications");
        byId.forEach((id, instances) -> applications.add(summary(id, instances)));
        return json.putPOJO("unreachable", unreachable());
    }

    JsonNode describe(String id, Predicate<String> visibleTopic) {
        requireInstances(id);
        List<JsonNode> instances = instances().toList();
        ObjectNode json = summary(id, instances);
        json.set("stores", instances.get(0).path("stores"));
        json.set("topology", VisibleTopology.of(id, instances.get(0).path("topology"), visibleTopic));
        return json.putPOJO("unreachable", unreachable());
    }

    private Stream<JsonNode> instances() {
        return answers.stream()
                .filter(answer -> !answer.has("unreachable"))
                .sorted(Comparator.comparingInt(answer -> answer.path("node").asInt()));
    }

    private static ObjectNode summary(String id, List<JsonNode> instances) {
        JsonNode worst = Collections.min(
                instances,
                Comparator.<JsonNode>comparingInt(instance ->
                                STATES.indexOf(instance.path("state").asText()))
                        .thenComparing(
                                instance -> instance.path("reason").asText().isEmpty()));
        ObjectNode json = Json.object()
                .put("id", id)
                .put("state", worst.path("state").asText())
                .put("reason", worst.path("reason").asText());
        for (String field : List.of("lag", "restarts")) {
            json.put(
                    field,
                    instances.stream()
                            .mapToLong(instance -> instance.path(field).asLong())
                            .sum());
        }
        ArrayNode details = json.putArray("instances");
        instances.forEach(instance -> details.add(
                ((ObjectNode) instance).deepCopy().remove(List.of("application", "port", "stores", "topology"))));
        return json;
    }
}
