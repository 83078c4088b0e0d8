package io.ottla.connect.rest;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import io.ottla.connect.node.ConnectNode;
import io.ottla.connect.state.Target;
import io.ottla.limits.logging.AuditLog.Change;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.CallPool;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Handler;
import io.ottla.web.endpoint.HttpError;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** The table of Connect's endpoints. Handlers block, so they run on two pools: slow changes do not delay reads. */
public final class ConnectApi {
    private static final String ONE = "/connectors/{connector}";

    private static final String OVERLOADED = "Too many Connect requests are waiting; retry later";

    private final Supplier<ConnectNode> node;
    private final CallPool reads = new CallPool("connect-rest-read", 16, 1_000, OVERLOADED);
    private final CallPool changes = new CallPool("connect-rest-change", 16, 1_000, OVERLOADED);

    /** Only a call asks for the node, so listing the endpoints does not load Connect. */
    public ConnectApi(Supplier<ConnectNode> node) {
        this.node = node;
    }

    List<Endpoint> all() {
        return Stream.concat(describing().stream(), altering().stream()).toList();
    }

    /** The endpoints that need DESCRIBE on the cluster. Those that show a configuration or a source's offsets also check ALTER. */
    public List<Endpoint> describing() {
        return List.of(
                Endpoint.get("/health", "Reports whether Connect has started", read(WorkerCalls::health)),
                Endpoint.get("/connectors", "Lists the connectors", read(ConnectorReads::list))
                        .asking("expand", "progress"),
                Endpoint.get(ONE, "Describes a connector", read(ConnectorReads::info))
                        .answering("Connector"),
                Endpoint.get(ONE + "/config", "Returns the configuration", read(ConnectorReads::config))
                        .answering("ConnectorConfig"),
                Endpoint.get(ONE + "/status", "Returns the status", read(ConnectorReads::status))
                        .answering("ConnectorStatus")
                        .asking("progress"),
                Endpoint.get(ONE + "/tasks", "Lists the tasks", read(ConnectorReads::tasks)),
                Endpoint.get(ONE + "/tasks/{task}/status", "Returns a task's status", read(ConnectorReads::taskStatus))
                        .answering("ConnectorState")
                        .asking("progress"),
                Endpoint.get(ONE + "/topics", "Lists the used topics", read(ConnectorData::topics)),
                Endpoint.get(ONE + "/offsets", "Returns the offsets", read(ConnectorData::offsets))
                        .answering("ConnectorOffsets"),
                Endpoint.get("/connector-plugins", "Lists the plugins", read(WorkerCalls::plugins))
                        .asking("connectorsOnly"),
                Endpoint.get(
                                "/connector-plugins/{plugin}/config",
                                "Lists a plugin's settings",
                                read(WorkerCalls::describe))
                        .asking("version"),
                Endpoint.get("/admin/loggers", "Lists the log levels", read(WorkerCalls::loggers)),
                Endpoint.get("/admin/loggers/{logger}", "Returns a log level", read(WorkerCalls::logger)));
    }

    /** The endpoints that need ALTER on the cluster. Validation is one, because it runs a plugin with the caller's settings. */
    public List<Endpoint> altering() {
        return List.of(
                Endpoint.post(
                                "/connectors",
                                "Creates a connector",
                                change(ConnectTrail::creation, ConnectorChanges::create))
                        .asking("owner")
                        .taking("ConnectorCreation")
                        .answering("Connector")
                        .with(201),
                Endpoint.delete(
                                ONE,
                                "Deletes a connector",
                                change(ConnectTrail.of("DeleteConnector"), ConnectorChanges::delete))
                        .with(204),
                Endpoint.put(
                                ONE + "/config",
                                "Creates or reconfigures a connector",
                                change(ConnectTrail.ofSettings("ConfigureConnector"), ConnectorChanges::put))
                        .asking("owner")
                        .taking("ConnectorConfig")
                        .answering("Connector"),
                Endpoint.patch(
                                ONE + "/config",
                                "Changes some settings",
                                change(ConnectTrail.ofSettings("PatchConnector"), ConnectorChanges::patch))
                        .asking("owner")
                        .taking("ConnectorPatch")
                        .answering("Connector"),
                Endpoint.put(ONE + "/pause", "Pauses a connector", target("PauseConnector", Target.PAUSED))
                        .with(202),
                Endpoint.put(ONE + "/resume", "Resumes a connector", target("ResumeConnector", Target.STARTED))
                        .with(202),
                Endpoint.put(ONE + "/stop", "Stops a connector", target("StopConnector", Target.STOPPED))
                        .with(204),
                Endpoint.post(
                                ONE + "/restart",
                                "Restarts a connector",
                                change(ConnectTrail.of("RestartConnector"), ConnectorChanges::restart))
                        .with(204)
                        .asking("includeTasks", "onlyFailed"),
                Endpoint.post(
                                ONE + "/tasks/{task}/restart",
                                "Restarts a task",
                                change(ConnectTrail::taskRestart, ConnectorChanges::restartTask))
                        .with(204),
                Endpoint.post(ONE + "/tasks", "Internal to Kafka's workers", internal()),
                Endpoint.put(ONE + "/fence", "Internal to Kafka's workers", internal()),
                Endpoint.put(
                                ONE + "/topics/reset",
                                "Empties the list of used topics",
                                change(ConnectTrail.of("ResetConnectorTopics"), ConnectorData::resetTopics))
                        .with(202),
                Endpoint.patch(
                                ONE + "/offsets",
                                "Alters the offsets",
                                change(ConnectTrail.of("ChangeConnectorOffsets"), ConnectorData::alterOffsets))
                        .taking("ConnectorOffsets"),
                Endpoint.delete(
                        ONE + "/offsets",
                        "Resets the offsets",
                        change(ConnectTrail.of("ResetConnectorOffsets"), ConnectorData::resetOffsets)),
                Endpoint.put(
                                "/connector-plugins/{plugin}/config/validate",
                                "Validates a configuration",
                                privileged(WorkerCalls::validate))
                        .taking("ConnectorConfig"),
                Endpoint.post(
                        "/connector-standby/start",
                        "Starts the connectors that a link has copied",
                        change(request -> new Change("EndStandby", ""), ConnectorChanges::endStandby)),
                Endpoint.put(
                                "/admin/loggers/{logger}",
                                "Sets a log level",
                                change(ConnectTrail::logLevel, WorkerCalls::setLevel))
                        .taking("ConnectLogLevel")
                        .asking("scope"));
    }

    /** Whether the caller is authenticated or connects from the loopback interface. */
    static boolean isTrusted(HttpRequest request) {
        return Caller.isTrusted(request, InetAddress::isLoopbackAddress);
    }

    static boolean mayChange(HttpRequest request, ConnectNode node) {
        return node.settings().allowsRemoteChanges() || isTrusted(request);
    }

    private Handler internal() {
        return privileged(request -> {
            throw HttpError.of(
                    400,
                    "This endpoint is internal to Kafka's workers; change the configuration of " + request.name()
                            + " instead");
        });
    }

    private Handler target(String action, Target target) {
        return change(ConnectTrail.of(action), request -> ConnectorChanges.target(request, target));
    }

    private Handler read(Function<Request, HttpResponse> handler) {
        return Endpoint.blocking(
                reads, call -> serve(handler, new Request(call, ByteString.emptyByteString(), node.get())));
    }

    private Handler change(Function<Request, Change> described, Function<Request, HttpResponse> handler) {
        return privileged(request -> ConnectTrail.logged(request, described, handler));
    }

    /** A handler that leaves no line in the audit log. Each that changes something needs {@link #change}. */
    private Handler privileged(Function<Request, HttpResponse> handler) {
        Handler allowed = Endpoint.blockingWithBody(changes, (call, body) -> {
            // A browser sends forms and plain text to other sites without asking them first.
            if (!body.isEmpty()
                    && call.type()
                            .filter(type -> !type.subType().endsWith("json"))
                            .isPresent()) {
                throw HttpError.of(415, "Send the body with Content-Type: application/json");
            }
            return serve(handler, new Request(call, body, node.get()));
        });
        return call -> {
            if (!mayChange(call.request(), node.get())) {
                throw HttpError.of(
                        403,
                        "Without authentication only callers on loopback may change connectors;"
                                + " turn authentication on, or set ottla.connect.allow.remote.changes=true");
            }
            return allowed.handle(call);
        };
    }

    private static HttpResponse serve(Function<Request, HttpResponse> handler, Request request) {
        try {
            return handler.apply(request);
        } catch (KafkaException e) {
            throw HttpError.of(500, "Connect could not complete the request: " + e.getMessage());
        }
    }
}
