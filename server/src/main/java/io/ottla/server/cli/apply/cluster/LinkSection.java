package io.ottla.server.cli.apply.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.actors.mirror.LinkSecrets;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Scope;
import io.ottla.server.cli.apply.state.Value;
import io.ottla.server.cli.options.RegistryOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Links. They are read on the Kafka port, and changed on the HTTP port, which also asks the source. */
record LinkSection(Target target, Remarks remarks) implements Section {
    private static final String LINKS = "/kafka/v3/clusters/-/links";

    @Override
    public List<Item> read(Map<String, Item> wanted, Scope scope) {
        LinkAdmin links = new LinkAdmin(target.admin());
        if (!links.isOttla()) {
            return List.of();
        }
        return links.links().keySet().stream()
                .filter(name -> wanted.containsKey(name) || scope.covers(name))
                .map(name -> item(
                        links.link(name),
                        Optional.ofNullable(wanted.get(name)).map(Item::texts).orElse(Map.of())))
                .toList();
    }

    /** Leaves out what the link has set itself, unless the files name it. */
    private static Item item(Link link, Map<String, String> typed) {
        Map<String, Value> settings = new HashMap<>();
        link.secrets().forEach(name -> settings.put(name, new Value(null, true, "")));
        link.values().forEach((name, value) -> {
            boolean byDefault = name.startsWith(Notes.PREFIX)
                    || name.equals(LinkSettings.SOURCE_ID)
                    || (name.equals(LinkSettings.ACL_SCOPE) && value.equals(LinkSettings.DEFAULT_ACL_SCOPE));
            if (!byDefault || typed.containsKey(name)) {
                settings.put(name, Value.of(value));
            }
        });
        return Item.of(new Key.Named(Kind.LINKS, link.name()), settings);
    }

    @Override
    public void change(List<Change> changes, boolean dryRun) {
        changes.forEach(change -> remarks.attempt(change.item(), () -> change(change, "?validate_only=" + dryRun)));
    }

    private void change(Change change, String query) {
        String name = RegistryOptions.part(change.key().name());
        switch (change.action()) {
            case CREATE ->
                send("POST", query + "&link_name=" + name, Map.of("configs", entries(change)))
                        .path("data")
                        .forEach(topic -> {
                            if (topic.path("error_code").isNumber()) {
                                remarks.warnings()
                                        .add(change.key().title() + ": "
                                                + topic.path("mirror_topic_name")
                                                        .asText() + ": "
                                                + topic.path("error_message").asText());
                            }
                        });
            case UPDATE -> send("PUT", "/" + name + "/configs:alter" + query, Map.of("data", entries(change)));
            case DELETE -> {
                remarks.lose(change, List.of("Its settings and secrets are lost. Its topics stay."));
                send("DELETE", "/" + name + query, null);
                if (remarks.neededLinks().contains(change.key().name())) {
                    remarks.refuse(
                            change.item(),
                            "the next run would prune what came through it; first add that to the files, as 'ottla export' prints it");
                }
            }
        }
    }

    /** The secrets go with each change, because they may differ too. */
    private static List<Map<String, String>> entries(Change change) {
        Map<String, Optional<String>> values = change.newSettings();
        change.item().texts().forEach((name, value) -> {
            if (LinkSecrets.isSecret(name)) {
                values.put(name, Optional.of(value));
            }
        });
        return values.entrySet().stream()
                .map(one -> one.getValue()
                        .map(value -> Map.of("name", one.getKey(), "value", value))
                        .orElseGet(() -> Map.of("name", one.getKey(), "operation", "DELETE")))
                .toList();
    }

    private JsonNode send(String method, String path, @Nullable Object body) {
        return target.http("link API", method, LINKS + path, body);
    }
}
