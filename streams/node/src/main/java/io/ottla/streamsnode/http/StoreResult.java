package io.ottla.streamsnode.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.streamsnode.wire.StoreQuery;
import io.ottla.web.Json;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;

/** Merges the answers to a query. For each partition it takes the active copy, or else the most advanced standby. */
final class StoreResult {
    private static final Comparator<JsonNode> FRESHNESS = Comparator.comparing(StoreResult::isActive)
            .thenComparingLong(copy -> copy.path("position").asLong());
    private static final Comparator<JsonNode> ORDER = Comparator.<JsonNode, String>comparing(
                    entry -> entry.path("order").asText())
            .thenComparingLong(entry -> entry.path("window").path("start").asLong());

    private final List<JsonNode> answers;
    private final Map<Integer, JsonNode> best = new TreeMap<>();
    private final List<Integer> missing;

    StoreResult(List<JsonNode> answers, boolean allowStale) {
        this.answers = answers;
        int partitions = 1;
        for (JsonNode answer : answers) {
            partitions = Math.max(partitions, answer.path("partitions").asInt());
            for (JsonNode copy : answer.path("copies")) {
                if (allowStale || isActive(copy)) {
                    best.merge(copy.path("partition").asInt(), copy, BinaryOperator.maxBy(FRESHNESS));
                }
            }
        }
        missing = IntStream.range(0, partitions)
                .filter(partition -> !best.containsKey(partition))
                .boxed()
                .toList();
    }

    /** Whether active copies cover every partition, or have the one key of the query. */
    static boolean isFinal(List<JsonNode> answers, StoreQuery query) {
        return new StoreResult(answers, false).canAnswer(query);
    }

    /** Whether the copies cover every partition, or have the one key of the query. */
    boolean canAnswer(StoreQuery query) {
        return missing.isEmpty() || hasTheKey(query);
    }

    /** Whether {@link #holder} finds one. */
    boolean hasHolder() {
        return answers.stream().anyMatch(answer -> !answer.path("copies").isEmpty());
    }

    private boolean hasTheKey(StoreQuery query) {
        return query.isForOneKey()
                && best.values().stream().anyMatch(copy -> !copy.path("entries").isEmpty());
    }

    /** Fails unless all partitions have answered, or the one key of the query was found. */
    JsonNode json(StoreQuery query) {
        List<JsonNode> entries = new ArrayList<>();
        best.values().forEach(copy -> copy.path("entries").forEach(entries::add));
        boolean found = hasTheKey(query);
        if (!canAnswer(query)) {
            throw failure();
        }
        entries.sort(ORDER);
        ObjectNode json = Json.object();
        ArrayNode shown = json.putArray("entries");
        entries.stream()
                .limit(query.limit())
                .forEach(entry -> shown.add(((ObjectNode) entry).remove(List.of("order"))));
        return json.putPOJO("unreachable", new Applications(answers).unreachable())
                .put("truncated", entries.size() > query.limit())
                .put(
                        "stale",
                        best.values().stream()
                                .anyMatch(copy -> !isActive(copy)
                                        && !(found && copy.path("entries").isEmpty())));
    }

    /** The answer of an instance that has the store open, and so knows its serdes. */
    JsonNode holder() {
        return answers.stream()
                .filter(answer -> !answer.path("copies").isEmpty())
                .findFirst()
                .orElseThrow(this::failure);
    }

    private HttpError failure() {
        return answers.stream()
                .filter(answer -> answer.has("error_code"))
                .map(answer -> HttpError.of(
                        answer.path("error_code").asInt(),
                        answer.path("message").asText()))
                .findFirst()
                .orElseGet(this::unavailable);
    }

    private HttpError unavailable() {
        List<String> unreachable = new Applications(answers).unreachable();
        String cause = unreachable.isEmpty()
                ? "moving or restoring"
                : "out of reach (" + String.join(", ", unreachable) + "), or moving or restoring";
        return HttpError.of(
                503, "Partitions " + missing + " of the store are " + cause + "; retry, or set num.standby.replicas");
    }

    private static boolean isActive(JsonNode copy) {
        return copy.path("active").asBoolean();
    }
}
