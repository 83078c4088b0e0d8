package io.ottla.connect.rest;

import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.connect.definition.OwnerLogin;
import io.ottla.connect.node.ConnectNode;
import io.ottla.connect.node.InternalTopics;
import io.ottla.connect.state.ConnectJson;
import io.ottla.connect.state.Entry;
import io.ottla.connect.state.StoredConnector;
import io.ottla.connect.state.Unit;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.RequestText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A call of the REST API with its body. Its methods may block. */
record Request(Call call, ByteString body, ConnectNode node) {
    private static final Set<String> HARMLESS = Set.of(
            "name",
            "connector.class",
            "task.class",
            "tasks.max",
            "topic",
            "topics",
            "topics.regex",
            "key.converter",
            "value.converter");

    String name() {
        return call.parameter("connector");
    }

    boolean flag(String parameter) {
        return call.query(parameter).map(Boolean::parseBoolean).orElse(false);
    }

    /** The principal that the caller names as the connector's owner. Who may change connectors may also change every user. */
    Optional<String> owner() {
        return call.query("owner").filter(user -> !user.isBlank()).map(user -> "User:" + user);
    }

    JsonNode json() {
        return parse(body);
    }

    /** Numbers follow the rules of Connect's topics, because offsets and settings are stored there. */
    static JsonNode parse(ByteString body) {
        JsonNode json = ConnectJson.parse(RequestText.of(body));
        if (!json.isObject()) {
            throw HttpError.of(400, "The request body must be a JSON object");
        }
        return json;
    }

    /** Stored settings as this caller may see them. Any value may hold a password, so those who may not change them see few. */
    Map<String, String> shown(Map<String, String> stored) {
        Map<String, String> settings = OwnerLogin.strip(stored);
        if (!ConnectApi.mayChange(call.request(), node)) {
            settings.replaceAll((name, value) -> HARMLESS.contains(name) ? value : "[hidden]");
        }
        return settings;
    }

    InternalTopics internalTopics() {
        return node.ifUsed().orElseThrow(this::notFound).internalTopics();
    }

    StoredConnector connector() {
        return internalTopics().currentConfigs().connector(name()).orElseThrow(this::notFound);
    }

    Unit task() {
        Unit task = new Unit(name(), call.number("task"));
        if (!connector().taskUnits().contains(task)) {
            throw HttpError.of(404, "Task " + name() + "-" + task.task() + " not found");
        }
        return task;
    }

    /** Changes the connector, which must exist. */
    void change(Function<StoredConnector, List<Entry>> decision) {
        internalTopics().change(name(), latest -> decision.apply(latest.orElseThrow(this::notFound)));
    }

    static Map<String, String> config(JsonNode json) {
        if (!json.isObject()) {
            throw HttpError.of(400, "The request needs a \"config\" object with the connector's settings");
        }
        json.properties().forEach(field -> {
            if (field.getValue().isContainerNode()) {
                throw HttpError.of(
                        400,
                        "The value of " + field.getKey()
                                + " must be a string; separate the items of a list with commas");
            }
        });
        return ConnectJson.strings(json);
    }

    private HttpError notFound() {
        return HttpError.of(404, "Connector " + name() + " not found");
    }
}
