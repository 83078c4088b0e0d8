package io.ottla.connect.rest;

import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.plugin.PluginKind;
import io.ottla.connect.state.ConfigRecords;
import io.ottla.connect.state.ConnectJson;
import io.ottla.web.endpoint.HttpError;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The endpoints for health, plugins and loggers. */
final class WorkerCalls {
    private static final List<String> LEVELS =
            List.of("OFF", "FATAL", "ERROR", "WARN", "INFO", "DEBUG", "TRACE", "ALL");

    private WorkerCalls() {}

    static HttpResponse health(Request request) {
        return request.node()
                .obstacle()
                .map(reason -> Responses.ok(
                                Map.of("status", "starting", "message", "Connect has not started: " + reason))
                        .withStatus(503))
                .orElseGet(() ->
                        Responses.ok(Map.of("status", "healthy", "message", "Connect is ready to handle requests")));
    }

    static HttpResponse plugins(Request request) {
        boolean connectorsOnly = request.call()
                .query("connectorsOnly")
                .map(Boolean::parseBoolean)
                .orElse(true);
        return Responses.ok(request.node().plugins().refreshed().all().stream()
                .filter(plugin ->
                        plugin.kind() != PluginKind.CONFIG_PROVIDER && plugin.kind() != PluginKind.OVERRIDE_POLICY)
                .filter(plugin -> !connectorsOnly || plugin.kind().isConnector())
                .map(plugin -> ConnectJson.object()
                        .put("class", plugin.className())
                        .put("type", plugin.kind().restName())
                        .put("version", plugin.version()))
                .distinct()
                .toList());
    }

    static HttpResponse describe(Request request) {
        String version = request.call()
                .query("version")
                .filter(given -> !given.equals("latest"))
                .orElse("");
        return Responses.ok(request.node()
                .workers()
                .invoke(Message.Operation.DESCRIBE, request.call().parameter("plugin"), Map.of(), version));
    }

    static HttpResponse validate(Request request) {
        String plugin = request.call().parameter("plugin");
        Map<String, String> config = Request.config(request.json());
        String configured = config.get("connector.class");
        if (configured != null && !alias(configured).equals(alias(plugin))) {
            throw HttpError.of(
                    400, "connector.class " + configured + " does not match the plugin " + plugin + " in the path");
        }
        return Responses.ok(request.node()
                .workers()
                .invoke(Message.Operation.VALIDATE, plugin, config, "")
                .path("body"));
    }

    static HttpResponse loggers(Request request) {
        return Responses.ok(levels(request));
    }

    static HttpResponse logger(Request request) {
        String name = request.call().parameter("logger");
        JsonNode levels = levels(request);
        for (String ancestor = name;
                !ancestor.isEmpty();
                ancestor = ancestor.substring(0, Math.max(0, ancestor.lastIndexOf('.')))) {
            if (levels.has(ancestor)) {
                return Responses.ok(levels.path(ancestor));
            }
        }
        throw HttpError.of(404, "Logger " + name + " not found");
    }

    static HttpResponse setLevel(Request request) {
        JsonNode given = request.json().path("level");
        String level = given.asText().toUpperCase(Locale.ROOT);
        if (!LEVELS.contains(level)) {
            throw HttpError.of(
                    given.isTextual() ? 404 : 400,
                    "The request needs a \"level\", one of " + String.join(", ", LEVELS));
        }
        String name = request.call().parameter("logger");
        List<String> changed = request.node().logLevels().set(name, level);
        if (!request.call().query("scope").orElse("").equalsIgnoreCase("cluster")) {
            return Responses.ok(changed);
        }
        request.node()
                .ifUsed()
                .ifPresent(active -> active.internalTopics().write(() -> ConfigRecords.logLevel(name, level)));
        return Responses.empty(204);
    }

    private static JsonNode levels(Request request) {
        ObjectNode levels = ConnectJson.object();
        request.node()
                .logLevels()
                .all()
                .forEach((name, level) ->
                        levels.putObject(name).put("level", level.name()).put("last_modified", level.modifiedMs()));
        return levels;
    }

    private static String alias(String className) {
        return className.substring(className.lastIndexOf('.') + 1).replaceFirst("Connector$", "");
    }
}
