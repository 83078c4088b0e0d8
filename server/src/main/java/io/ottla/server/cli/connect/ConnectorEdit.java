package io.ottla.server.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ConnectOptions;
import io.ottla.server.cli.options.KeyValues;
import io.ottla.web.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code connect edit}. Settings that it does not name stay, so secrets need not be typed again. */
final class ConnectorEdit {
    @Option(names = "--set", paramLabel = "NAME=VALUE", description = "Set a setting. May be repeated.")
    private List<String> set = List.of();

    @Option(names = "--unset", paramLabel = "NAME", description = "Remove a setting. May be repeated.")
    private List<String> unset = List.of();

    @Option(names = "--file", paramLabel = "FILE", description = "Set the settings in this file, as 'create' takes it.")
    private @Nullable Path file;

    @Option(names = "--replace", description = "Remove the settings that --file and --set do not name.")
    private boolean replace;

    @Option(names = "--own", description = "Become the connector's owner, also if no setting changes.")
    private boolean own;

    @Mixin
    private OwnerOption owner;

    /** Sends the changes, and says what changed. It names no values, because they may be secret. */
    String apply(ConnectOptions api, String connector) {
        if (set.isEmpty() && unset.isEmpty() && file == null && !own && !owner.isGiven()) {
            throw new UsageError("say what to change with --set, --unset or --file");
        }
        if (replace && file == null) {
            throw new UsageError("--replace needs --file");
        }
        ObjectNode patch = wanted();
        String path = ConnectOptions.path(connector) + "/config";
        JsonNode current = api.get(path);
        if (patch.has("name") && !patch.path("name").asText().equals(connector)) {
            throw new CommandFailure("the settings are those of connector '"
                    + patch.path("name").asText() + "', and a name cannot change");
        }
        for (String name : unset) {
            if (!current.has(name)) {
                throw new CommandFailure(
                        "connector '" + connector + "' has no setting '" + name + "'; nothing was changed");
            }
            patch.putNull(name);
        }
        List<String> unnamed = current.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> file != null && !patch.has(name) && !name.equals("name"))
                .sorted()
                .toList();
        String kept = replace || unnamed.isEmpty()
                ? ""
                : "; kept " + String.join(", ", unnamed) + ", which the file lacks (--replace removes them)";
        if (replace) {
            unnamed.forEach(patch::putNull);
        }
        List<String> changed = patch.properties().stream()
                .filter(entry -> !entry.getValue().equals(current.path(entry.getKey())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        if (changed.isEmpty() && !own && !owner.isGiven()) {
            return "connector " + connector + " has these settings already" + kept;
        }
        api.send("PATCH", path + owner.query(), patch.retain(changed).toString());
        return "changed " + (changed.isEmpty() ? "the owner" : String.join(", ", changed)) + " of connector "
                + connector + kept;
    }

    private ObjectNode wanted() {
        ObjectNode patch = Json.object();
        if (file != null) {
            JsonNode given = ConnectFiles.read(file);
            JsonNode settings = given.path("config").isObject() ? given.path("config") : given;
            settings.properties().forEach(entry -> patch.set(entry.getKey(), entry.getValue()));
            if (given.has("name")) {
                patch.set("name", given.path("name"));
            }
        }
        KeyValues.parseAll("--set", set).forEach(patch::put);
        return patch;
    }
}
