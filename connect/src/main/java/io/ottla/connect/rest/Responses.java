package io.ottla.connect.rest;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.connect.definition.OwnerLogin;
import io.ottla.connect.state.ConnectJson;
import io.ottla.connect.state.Status;
import io.ottla.connect.state.StatusState;
import io.ottla.connect.state.StoredConnector;
import io.ottla.connect.state.Unit;
import java.util.List;
import java.util.Map;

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
        info.set("config", ConnectJson.tree(OwnerLogin.strip(config)));
        info.set("tasks", ConnectJson.tree(tasks));
        return info.put("type", request.node().plugins().type(config));
    }

    static JsonNode status(Request request, StoredConnector connector, List<Unit> restarting) {
        ObjectNode status = ConnectJson.object().put("name", connector.name());
        Unit own = Unit.of(connector.name());
        status.set("connector", unitStatus(request, own, restarting.contains(own)));
        ArrayNode tasks = status.putArray("tasks");
        connector.taskUnits().forEach(task -> tasks.add(unitStatus(request, task, restarting.contains(task))));
        return status.put("type", request.node().plugins().type(connector.config()));
    }

    /** Progress is shown only on request, because strict clients reject unknown fields. */
    static JsonNode unitStatus(Request request, Unit unit, boolean restarting) {
        StatusState.Stored stored = request.internalTopics().status(unit);
        ObjectNode json = unit.hasTask() ? ConnectJson.object().put("id", unit.task()) : ConnectJson.object();
        json.setAll(stored.status().json(stored.worker()));
        if (restarting) {
            json.put("state", Status.State.RESTARTING.name()).remove("trace");
        }
        if (request.flag("progress")) {
            stored.status()
                    .progress()
                    .forEach((name, value) -> json.set(
                            name, value.matches("[0-9]+") ? ConnectJson.parse(value) : ConnectJson.tree(value)));
        }
        return json;
    }
}
