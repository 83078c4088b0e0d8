package io.ottla.connect.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.Location;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.connect.definition.OwnerLogin;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.node.Coordinator;
import io.ottla.connect.state.ConfigRecords;
import io.ottla.connect.state.ConnectJson;
import io.ottla.connect.state.Entry;
import io.ottla.connect.state.Status;
import io.ottla.connect.state.StoredConnector;
import io.ottla.connect.state.Target;
import io.ottla.connect.state.Unit;
import io.ottla.web.endpoint.HttpError;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The endpoints that create, change, restart and delete connectors. Nothing is written before validation has passed. */
final class ConnectorChanges {
    private static final int PATCH_ATTEMPTS = 20;

    private ConnectorChanges() {}

    static HttpResponse create(Request request) {
        JsonNode body = request.json();
        String name = body.hasNonNull("name") ? body.path("name").asText().strip() : "";
        Target target = initialState(body);
        Map<String, String> config = validated(request, name, Request.config(body.path("config")));
        request.node().activate().internalTopics().change(name, existing -> {
            if (existing.isPresent()) {
                throw HttpError.of(409, "Connector " + name + " already exists");
            }
            return ConfigRecords.create(name, owned(request, name, config), target);
        });
        return created(request, name, config);
    }

    static HttpResponse put(Request request) {
        String name = request.name();
        Map<String, String> config = validated(request, name, Request.config(request.json()));
        return request.node()
                .activate()
                .internalTopics()
                .change(
                        name,
                        existing -> existing.isPresent()
                                ? ConfigRecords.update(name, owned(request, name, config))
                                : ConfigRecords.create(name, owned(request, name, config), Target.STARTED))
                .map(old -> Responses.ok(Responses.info(request, name, config, old.taskUnits())))
                .orElseGet(() -> created(request, name, config));
    }

    /** Validation runs outside the transaction. The patch is applied again if the configuration changed meanwhile. */
    static HttpResponse patch(Request request) {
        Map<String, String> patch = Request.config(request.json());
        for (int attempt = 0; attempt < PATCH_ATTEMPTS; attempt++) {
            StoredConnector base = request.connector();
            Map<String, String> merged = new LinkedHashMap<>(base.config());
            patch.forEach((key, value) -> merged.compute(key, (same, old) -> value));
            Map<String, String> config = validated(request, base.name(), merged);
            Predicate<StoredConnector> unchanged = latest -> latest.version() == base.version();
            Optional<StoredConnector> found = request.internalTopics()
                    .change(
                            base.name(),
                            latest -> latest.filter(unchanged).isPresent()
                                    ? ConfigRecords.update(base.name(), owned(request, base.name(), config))
                                    : List.of());
            if (found.filter(unchanged).isPresent()) {
                return Responses.ok(Responses.info(request, base.name(), config, base.taskUnits()));
            }
        }
        throw HttpError.of(409, "Other requests keep changing connector " + request.name() + "; retry");
    }

    static HttpResponse delete(Request request) {
        request.change(ConfigRecords::delete);
        request.internalTopics().resetTopics(request.name());
        return Responses.empty(204);
    }

    static HttpResponse target(Request request, Target target) {
        // A paused connector generates no tasks. After an edit, its old ones must not wake.
        request.change(connector -> Stream.concat(
                        (connector.target() == Target.PAUSED && target == Target.STARTED
                                        ? ConfigRecords.withoutOutdatedTasks(connector)
                                        : List.<Entry>of())
                                .stream(),
                        ConfigRecords.target(connector.name(), target).stream())
                .toList());
        if (target == Target.STOPPED) {
            // An owner that reads a stop and a resume together must still generate the tasks again.
            request.internalTopics().restart(List.of(Unit.of(request.name())));
        }
        return Responses.empty(target == Target.STOPPED ? 204 : 202);
    }

    static HttpResponse restart(Request request) {
        StoredConnector connector = request.connector();
        boolean includeTasks = request.flag("includeTasks");
        boolean onlyFailed = request.flag("onlyFailed");
        List<Unit> units = connector.units().stream()
                .filter(unit -> includeTasks || !unit.hasTask())
                .filter(unit -> !onlyFailed
                        || request.internalTopics().status(unit).status().state() == Status.State.FAILED)
                .toList();
        request.internalTopics().restart(units);
        return includeTasks || onlyFailed
                ? Responses.ok(Responses.status(request, connector, units)).withStatus(202)
                : Responses.empty(204);
    }

    static HttpResponse restartTask(Request request) {
        request.internalTopics().restart(List.of(request.task()));
        return Responses.empty(204);
    }

    static HttpResponse endStandby(Request request) {
        Optional<Coordinator> active = request.node().ifUsed();
        boolean started = active.filter(Coordinator::endStandby).isPresent();
        List<String> foreign = active.stream()
                .flatMap(coordinator -> coordinator.internalTopics().currentConfigs().connectors().stream())
                .filter(connector -> request.node().owners().hasForeignOwner(connector.name(), connector.config()))
                .map(StoredConnector::name)
                .toList();
        return Responses.ok(Map.of("started", started, "without_owner", foreign));
    }

    private static Target initialState(JsonNode body) {
        String state =
                body.hasNonNull("initial_state") ? body.path("initial_state").asText() : "RUNNING";
        return switch (state.toUpperCase(Locale.ROOT)) {
            case "RUNNING" -> Target.STARTED;
            case "PAUSED" -> Target.PAUSED;
            case "STOPPED" -> Target.STOPPED;
            default -> throw HttpError.of(400, "initial_state is " + state + "; use RUNNING, PAUSED or STOPPED");
        };
    }

    /** The configuration with its name, and without an owner. */
    private static Map<String, String> validated(Request request, String name, Map<String, String> given) {
        if (name.isBlank() || name.chars().anyMatch(Character::isISOControl)) {
            throw HttpError.of(400, "A connector needs a name that is not empty and has no control characters");
        }
        Map<String, String> config = OwnerLogin.strip(given);
        String configured = config.put("name", name);
        if (configured != null && !configured.equals(name)) {
            throw HttpError.of(
                    400,
                    "The name in the configuration (" + configured + ") doesn't match the connector name (" + name
                            + ")");
        }
        JsonNode errors = request.node()
                .workers()
                .invoke(Message.Operation.VALIDATE, name, config, "")
                .path("errors");
        if (!errors.isEmpty()) {
            throw HttpError.of(
                    400,
                    "Connector configuration is invalid and contains the following " + errors.size() + " error(s):\n"
                            + String.join("\n", ConnectJson.bind(errors, String[].class)));
        }
        return config;
    }

    /** It is signed just before the write, because the cluster's secret may be replaced meanwhile. */
    private static Map<String, String> owned(Request request, String name, Map<String, String> config) {
        return request.node().submitted(request.call().rights(), request.owner(), name, config);
    }

    private static HttpResponse created(Request request, String name, Map<String, String> config) {
        String location = request.call().baseUri() + "/connectors/"
                + URLEncoder.encode(name, UTF_8).replace("+", "%20");
        return Responses.ok(Responses.info(request, name, config, List.of()))
                .withStatus(201)
                .addHeader(Location.create(location));
    }
}
