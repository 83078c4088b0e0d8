package io.ottla.connect.rest;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.connect.state.ConnectJson;
import io.ottla.connect.state.NodeName;
import io.ottla.connect.state.Status;
import io.ottla.connect.state.StatusState;
import io.ottla.connect.state.StoredConnector;
import io.ottla.connect.state.Unit;
import io.ottla.parts.stall.Stall;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the responses of the REST API. */
final class Responses {
    private Responses() {}

    static HttpResponse ok(Object body) {
        return HttpResponse.create()
                .withEntity(
                        ContentTypes.APPLICATION_JSON, ConnectJson.tree(body).toString());
    }

    static HttpResponse empty(int status) {
        return HttpResponse.create().withStatus(status);
    }

    static JsonNode info(Request request, String name, Map<String, String> config, List<Unit> tasks) {
        ObjectNode info = ConnectJson.object().put("name", name);
        info.set("config", ConnectJson.tree(request.shown(config)));
        info.set("tasks", ConnectJson.tree(tasks));
        return info.put("type", request.node().plugins().type(config));
    }

    static JsonNode status(Request request, StoredConnector connector, List<Unit> restarting) {
        ObjectNode status = ConnectJson.object().put("name", connector.name());
        Unit own = Unit.of(connector.name());
        status.set("connector", unitStatus(request, own, "", restarting.contains(own)));
        ArrayNode tasks = status.putArray("tasks");
        String type = request.node().plugins().type(connector.config());
        connector.taskUnits().forEach(task -> tasks.add(unitStatus(request, task, type, restarting.contains(task))));
        if (request.flag("progress")) {
            request.node()
                    .owners()
                    .ownerOf(connector.name(), connector.config())
                    .ifPresent(owner -> status.put("owner", owner));
        }
        return status.put("type", type);
    }

    /** Progress is shown only on request, because strict clients reject unknown fields. They get a stall as the trace. */
    static JsonNode unitStatus(Request request, Unit unit, String type, boolean restarting) {
        StatusState.Stored stored = request.internalTopics().status(unit);
        ObjectNode json = unit.hasTask() ? ConnectJson.object().put("id", unit.task()) : ConnectJson.object();
        json.setAll(stored.status().json(NodeName.address(stored.worker())));
        if (restarting) {
            json.put("state", Status.State.RESTARTING.name()).remove("trace");
        }
        Optional<Stall> stall = stored.status().stall();
        if (request.flag("progress")) {
            if (type.equals("sink")) {
                json.putNull("lag");
            }
            stored.status()
                    .progress()
                    .forEach((name, value) -> json.set(
                            name, value.matches("[0-9]+") ? ConnectJson.parse(value) : ConnectJson.tree(value)));
            json.remove(Status.STALL_FIELDS);
            stall.ifPresent(found -> json.set("stalled", ConnectJson.tree(found.document())));
        } else if (!restarting && !json.has("trace")) {
            stall.ifPresent(found -> json.put("trace", "Stalled since " + found.since() + ": " + found.reason()));
        }
        return json;
    }
}
