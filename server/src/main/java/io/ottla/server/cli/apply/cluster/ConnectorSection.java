package io.ottla.server.cli.apply.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.serdes.registry.RegistryConnection;
import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Scope;
import io.ottla.server.cli.apply.state.Secrets;
import io.ottla.server.cli.apply.state.Value;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.ConnectOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Connectors, through Connect's REST API. */
record ConnectorSection(Target target, Remarks remarks) implements Section {
    private static final String CLASS = "connector.class";
    private static final String USER = "User:";

    @Override
    public List<Item> read(Map<String, Item> wanted, Scope scope) {
        Map<String, Set<String>> passwordsByPlugin = new HashMap<>();
        List<Item> connectors = new ArrayList<>();
        for (JsonNode listed : send("GET", "/connectors", null)) {
            String name = listed.asText();
            if (wanted.containsKey(name) || scope.covers(name)) {
                JsonNode config = send("GET", ConnectOptions.path(name) + "/config", null);
                connectors.add(item(
                                name,
                                config,
                                passwordsByPlugin.computeIfAbsent(
                                        config.path(CLASS).asText(), this::passwords))
                        .withFields(owner(name, wanted.get(name))));
            }
        }
        return connectors;
    }

    /** A connector without an owner differs from files that name one. */
    private Map<String, Value> owner(String name, @Nullable Item wanted) {
        return owner(name)
                .or(() -> Optional.ofNullable(wanted)
                        .flatMap(item -> item.field(Item.OWNER))
                        .map(_ -> "(none)"))
                .map(user -> Map.of(Item.OWNER, Value.of(user)))
                .orElse(Map.of());
    }

    private Optional<String> owner(String name) {
        return Optional.of(send("GET", ConnectOptions.path(name) + "/status?progress=true", null)
                        .path("owner")
                        .asText())
                .filter(principal -> principal.startsWith(USER))
                .map(principal -> principal.substring(USER.length()));
    }

    private static Item item(String name, JsonNode config, Set<String> passwords) {
        Map<String, Value> settings = new HashMap<>();
        config.forEachEntry((setting, value) -> {
            String text = value.asText();
            boolean secret =
                    (passwords.contains(setting) || Secrets.isSecret(setting, text)) && !Secrets.isHarmless(text);
            if (!value.isNull() && !setting.equals("name")) {
                settings.put(setting, new Value(text, secret, ""));
            }
        });
        return Item.of(new Key.Named(Kind.CONNECTORS, name), settings);
    }

    /** The settings that a plugin declares as passwords. */
    private Set<String> passwords(String plugin) {
        try {
            return send("GET", path(plugin), null)
                    .valueStream()
                    .filter(setting -> setting.path("type").asText().equals("PASSWORD"))
                    .map(setting -> setting.path("name").asText())
                    .collect(Collectors.toSet());
        } catch (CommandFailure missing) {
            remarks.warnings()
                    .add("the secrets of " + plugin + " are told by their names alone: " + missing.getMessage());
            return Set.of();
        }
    }

    @Override
    public void change(List<Change> changes, boolean dryRun) {
        changes.forEach(change -> remarks.attempt(change.item(), () -> change(change, dryRun)));
    }

    private void change(Change change, boolean dryRun) {
        Item connector = change.item();
        String path = ConnectOptions.path(connector.name());
        if (change.action() == Change.Action.DELETE) {
            remarks.lose(change, List.of("Its settings and secrets are lost. Its offsets stay."));
            if (!dryRun) {
                send("DELETE", path, null);
            }
            return;
        }
        Map<String, String> config = connector.texts();
        config.put("name", connector.name());
        String plugin = config.getOrDefault(CLASS, "");
        if (!dryRun) {
            String owner = connector
                    .field(Item.OWNER)
                    // Connect would give it the rights of the caller, who is an administrator.
                    .or(() -> change.action() == Change.Action.UPDATE ? owner(connector.name()) : Optional.empty())
                    .map(user -> "?owner=" + RegistryConnection.encode(user))
                    .orElse("");
            send("PUT", path + "/config" + owner, config);
        } else if (plugin.isEmpty()) {
            remarks.refuse(connector, "it needs the setting " + CLASS);
        } else if (connector.field(Item.OWNER).isPresent() && !target.hasAcls()) {
            remarks.refuse(connector, "it can have an owner only in a cluster with ACLs");
        } else {
            for (JsonNode setting :
                    send("PUT", path(plugin) + "/validate", config).path("configs")) {
                setting.at("/value/errors")
                        .forEach(error -> remarks.refuse(
                                connector, setting.at("/value/name").asText() + ": " + error.asText()));
            }
        }
    }

    private static String path(String plugin) {
        return "/connector-plugins/" + RegistryConnection.encode(plugin) + "/config";
    }

    private JsonNode send(String method, String path, @Nullable Object body) {
        return target.http("Connect API", method, path, body);
    }
}
