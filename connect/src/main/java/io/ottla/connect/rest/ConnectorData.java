package io.ottla.connect.rest;

import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.node.Coordinator;
import io.ottla.connect.state.StoredConnector;
import io.ottla.connect.state.Target;
import io.ottla.parts.worker.Threads;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.HttpError;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/** The endpoints for a connector's offsets (KIP-875) and topics (KIP-558). */
final class ConnectorData {
    private static final long STOP_WAIT_MS = 20_000;
    private static final long STOP_POLL_MS = 50;

    private ConnectorData() {}

    /** The offsets are read with the owner's login, so the caller's rights are applied here. */
    static HttpResponse offsets(Request request) {
        StoredConnector connector = request.connector();
        if (!request.node().plugins().type(connector.config()).equals("sink")) {
            // A source's partitions name files and tables, as its configuration does.
            request.call().rights().require(AclOperation.ALTER, AclResource.CLUSTER);
            return invoke(request, Message.Operation.READ_OFFSETS, connector, "");
        }
        JsonNode all = request.node()
                .workers()
                .invoke(Message.Operation.READ_OFFSETS, connector.name(), connector.config(), "");
        List<JsonNode> visible = all.path("offsets")
                .valueStream()
                .filter(entry ->
                        mayDescribe(request, entry.at("/partition/kafka_topic").asText()))
                .toList();
        return Responses.ok(Map.of("offsets", visible));
    }

    static HttpResponse alterOffsets(Request request) {
        JsonNode offsets = request.json().path("offsets");
        if (!offsets.isArray() || offsets.isEmpty()) {
            throw HttpError.of(400, "The request needs a list \"offsets\" with at least one partition and offset");
        }
        for (JsonNode entry : offsets) {
            if (!entry.isObject()
                    || Stream.of("partition", "offset")
                            .anyMatch(field -> entry.hasNonNull(field)
                                    && !entry.path(field).isObject())) {
                throw HttpError.of(400, "Each item of \"offsets\" needs the objects \"partition\" and \"offset\"");
            }
        }
        return invoke(request, Message.Operation.ALTER_OFFSETS, stoppedAndFenced(request), offsets);
    }

    static HttpResponse resetOffsets(Request request) {
        return invoke(request, Message.Operation.RESET_OFFSETS, stoppedAndFenced(request), "");
    }

    static HttpResponse topics(Request request) {
        requireEnabled(request, "topic.tracking.enable");
        List<String> topics = request.node()
                .ifUsed()
                .map(active -> active.internalTopics().statuses().topics(request.name()))
                .orElse(List.of());
        List<String> visible =
                topics.stream().filter(topic -> mayDescribe(request, topic)).toList();
        return Responses.ok(Map.of(request.name(), Map.of("topics", visible)));
    }

    static HttpResponse resetTopics(Request request) {
        requireEnabled(request, "topic.tracking.enable");
        requireEnabled(request, "topic.tracking.allow.reset");
        request.node().ifUsed().ifPresent(active -> active.internalTopics().resetTopics(request.name()));
        return Responses.empty(202);
    }

    /** Waits for the tasks to end, because their last commit would overwrite the new offsets. */
    private static StoredConnector stoppedAndFenced(Request request) {
        request.internalTopics().requireNoKafkaWorkers();
        long deadlineMs = Threads.nowMs() + STOP_WAIT_MS;
        while (Threads.nowMs() < deadlineMs) {
            StoredConnector connector = request.connector();
            if (connector.target() != Target.STOPPED) {
                throw HttpError.of(
                        400,
                        "Connectors must be in the STOPPED state before their offsets can be modified; stop "
                                + connector.name() + " first");
            }
            Coordinator coordinator = request.node().activate();
            if (tasksHaveEnded(coordinator, connector)) {
                coordinator.generations().fence(connector);
                return connector;
            }
            Threads.pause(STOP_POLL_MS);
        }
        throw HttpError.of(500, "The tasks of " + request.name() + " are still stopping; retry");
    }

    /**
     * A task's status may be late, so heartbeats must confirm the end. A standby has the
     * heartbeats and statuses of another cluster's nodes.
     */
    private static boolean tasksHaveEnded(Coordinator coordinator, StoredConnector connector) {
        return coordinator.standbyObstacle().isPresent()
                || (coordinator.generations().formerTasksHaveEnded(connector)
                        && !coordinator.internalTopics().statuses().hasTasks(connector.name()));
    }

    private static HttpResponse invoke(
            Request request, Message.Operation operation, StoredConnector connector, Object argument) {
        return Responses.ok(request.node().workers().invoke(operation, connector.name(), connector.config(), argument));
    }

    private static boolean mayDescribe(Request request, String topic) {
        return request.call().rights().may(AclOperation.DESCRIBE, AclResource.topic(topic));
    }

    private static void requireEnabled(Request request, String property) {
        if (!request.node().settings().isEnabled(property)) {
            throw HttpError.of(403, "This request is disabled by " + property + "=false");
        }
    }
}
