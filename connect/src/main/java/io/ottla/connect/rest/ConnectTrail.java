package io.ottla.connect.rest;

import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.limits.logging.AuditLog;
import io.ottla.limits.logging.AuditLog.Change;
import io.ottla.web.Caller;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;

/** Describes Connect's changes for the audit log. Any setting but the class may hold a secret, and so may an offset. */
final class ConnectTrail {
    private static final String CLASS = "connector.class";

    private ConnectTrail() {}

    /** Runs a handler, which refuses by an exception, and logs its change. After a failure of Kafka, the outcome is unknown. */
    static HttpResponse logged(
            Request request, Function<Request, Change> described, Function<Request, HttpResponse> handler) {
        AuditLog.Author author =
                new AuditLog.Author(Caller.principal(request.call().caller()), "Connect");
        try {
            HttpResponse response = handler.apply(request);
            AuditLog.made(author, described.apply(request));
            return response;
        } catch (KafkaException unconfirmed) {
            AuditLog.mayHaveMade(author, described.apply(request));
            throw unconfirmed;
        }
    }

    /** A change of the connector in the path. */
    static Function<Request, Change> of(String action) {
        return request -> new Change(action, request.name());
    }

    /** A change of the connector in the path, for a request whose body has settings. */
    static Function<Request, Change> ofSettings(String action) {
        return request -> withSettings(request, new Change(action, request.name()), request.json());
    }

    static Change creation(Request request) {
        JsonNode body = request.json();
        return withSettings(
                request,
                new Change("CreateConnector", body.path("name").asText().strip()),
                body.path("config"));
    }

    static Change taskRestart(Request request) {
        return new Change("RestartTask", request.name())
                .with("task", request.call().parameter("task"));
    }

    static Change logLevel(Request request) {
        return new Change("ChangeConnectLogLevel", request.call().parameter("logger"))
                .with("level", request.json().path("level").asText());
    }

    private static Change withSettings(Request request, Change change, JsonNode settings) {
        request.owner().ifPresent(owner -> change.with("owner", owner));
        for (var setting : settings.properties()) {
            if (setting.getValue().isNull()) {
                change.with(setting.getKey(), null);
            } else if (setting.getKey().equals(CLASS)) {
                change.with(CLASS, setting.getValue().asText());
            } else {
                change.withHidden(setting.getKey());
            }
        }
        return change;
    }
}
