package io.ottla.connect.rest;

import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.connect.state.ConnectJson;
import io.ottla.connect.state.StoredConnector;
import io.ottla.web.endpoint.AclResource;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;

/** The endpoints that describe connectors and tasks. */
final class ConnectorReads {
    private ConnectorReads() {}

    static HttpResponse list(Request request) {
        List<String> expand = request.call().request().getUri().query().getAll("expand");
        if (expand.contains("info")) {
            requireConfigAccess(request);
        }
        List<StoredConnector> connectors = request.node()
                .ifUsed()
                .map(active -> active.internalTopics().currentConfigs().connectors())
                .orElse(List.of());
        if (expand.isEmpty()) {
            return Responses.ok(connectors.stream().map(StoredConnector::name).toList());
        }
        ObjectNode all = ConnectJson.object();
        for (StoredConnector connector : connectors) {
            ObjectNode one = all.putObject(connector.name());
            if (expand.contains("status")) {
                one.set("status", Responses.status(request, connector, List.of()));
            }
            if (expand.contains("info")) {
                one.set("info", infoOf(request, connector));
            }
        }
        return Responses.ok(all);
    }

    static HttpResponse info(Request request) {
        requireConfigAccess(request);
        return Responses.ok(infoOf(request, request.connector()));
    }

    static HttpResponse config(Request request) {
        requireConfigAccess(request);
        return Responses.ok(request.shown(request.connector().config()));
    }

    static HttpResponse status(Request request) {
        return Responses.ok(Responses.status(request, request.connector(), List.of()));
    }

    static HttpResponse tasks(Request request) {
        requireConfigAccess(request);
        StoredConnector connector = request.connector();
        return Responses.ok(connector.taskUnits().stream()
                .map(task -> Map.of(
                        "id",
                        task,
                        "config",
                        request.shown(connector.tasks().configs().get(task.task()))))
                .toList());
    }

    static HttpResponse taskStatus(Request request) {
        String type = request.node().plugins().type(request.connector().config());
        return Responses.ok(Responses.unitStatus(request, request.task(), type, false));
    }

    private static JsonNode infoOf(Request request, StoredConnector connector) {
        return Responses.info(request, connector.name(), connector.config(), connector.taskUnits());
    }

    /** Configurations contain passwords, so the rights of a monitoring user do not suffice. */
    private static void requireConfigAccess(Request request) {
        request.call().rights().require(AclOperation.ALTER, AclResource.CLUSTER);
    }
}
