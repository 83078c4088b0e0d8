package io.ottla.console.api;

import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.RequestText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;

/** The JSON object in the body of an administrative request. A field of the wrong type gets 400, with its name. */
record ChangeRequest(JsonNode json) {
    /** The response to a change that has nothing else to report. */
    static final Map<String, Boolean> DONE = Map.of("done", true);

    /** Work that acts with the caller's rights. */
    @FunctionalInterface
    interface Work {
        Object run(Admin admin, ChangeRequest request);
    }

    /** An endpoint that needs ALTER on the cluster, unless it is given another right. */
    static Endpoint post(Backend backend, String path, String summary, Work work) {
        return Endpoint.post(path, summary, backend.withBody((call, body) -> {
                    ChangeRequest request = of(body);
                    return backend.withAdmin(call, admin -> work.run(admin, request));
                }))
                .answering("ConsoleDone");
    }

    static ChangeRequest of(ByteString body) {
        return new ChangeRequest(RequestText.json(body)
                .filter(JsonNode::isObject)
                .orElseThrow(() -> HttpError.of(400, "The body must be a JSON object")));
    }

    boolean has(String name) {
        return json.hasNonNull(name);
    }

    /** Any text, also an empty one. */
    String anyText(String name) {
        return field(name, JsonNode::isTextual, "a text").asText();
    }

    String text(String name) {
        return field(name, value -> value.isTextual() && !value.asText().isEmpty(), "a text that is not empty")
                .asText();
    }

    boolean flag(String name) {
        return has(name) && field(name, JsonNode::isBoolean, "true or false").asBoolean();
    }

    int number(String name) {
        return field(name, JsonNode::isInt, "a whole number").asInt();
    }

    long offset(String name) {
        return field(name, value -> value.isIntegralNumber() && value.canConvertToLong(), "an offset")
                .asLong();
    }

    /** Empty if the field is missing. */
    List<Integer> numbers(String name) {
        return items(name, JsonNode::isInt, "whole numbers").stream()
                .map(JsonNode::asInt)
                .toList();
    }

    List<ChangeRequest> objects(String name) {
        return items(name, JsonNode::isObject, "objects").stream()
                .map(ChangeRequest::new)
                .toList();
    }

    ChangeRequest object(String name) {
        return new ChangeRequest(field(name, JsonNode::isObject, "an object"));
    }

    <E extends Enum<E>> E choice(String name, Set<E> choices) {
        String text = json.path(name).asText();
        return choices.stream()
                .filter(one -> one.name().equals(text))
                .findAny()
                .orElseThrow(() -> refusal(name, "one of " + choices));
    }

    private List<JsonNode> items(String name, Predicate<JsonNode> valid, String kind) {
        List<JsonNode> items = new ArrayList<>();
        if (has(name)) {
            field(name, JsonNode::isArray, "a list of " + kind).forEach(items::add);
        }
        if (!items.stream().allMatch(valid)) {
            throw refusal(name, "a list of " + kind);
        }
        return items;
    }

    private JsonNode field(String name, Predicate<JsonNode> valid, String rule) {
        JsonNode value = json.path(name);
        if (!valid.test(value)) {
            throw refusal(name, rule);
        }
        return value;
    }

    private static HttpError refusal(String name, String rule) {
        return HttpError.of(400, "The field " + name + " must be " + rule);
    }
}
