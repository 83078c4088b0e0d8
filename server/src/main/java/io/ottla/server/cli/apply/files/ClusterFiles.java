package io.ottla.server.cli.apply.files;

import io.ottla.admin.Units;
import io.ottla.admin.access.Quotas;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Secrets;
import io.ottla.server.cli.apply.state.Value;
import io.ottla.server.cli.command.FailureMessages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** Reads the items of YAML files. */
public final class ClusterFiles {
    static final String SETTINGS = "settings";
    static final String REGISTRY = "registry";
    static final String DEFAULT = "<default>";
    static final List<String> ENTITY =
            List.of(ClientQuotaEntity.USER, ClientQuotaEntity.CLIENT_ID, ClientQuotaEntity.IP);
    static final List<String> QUOTAS = List.of(
            "producer_byte_rate",
            "consumer_byte_rate",
            "request_percentage",
            "controller_mutation_rate",
            "connection_creation_rate");
    static final List<String> SECTIONS = Stream.concat(Stream.of(Kind.values()).map(Kind::section), Stream.of(REGISTRY))
            .toList();
    static final int MAX_ITEMS = 500_000;

    private final Map<Key, Item> items = new HashMap<>();
    private final Map<String, Value> clusterSettings = new LinkedHashMap<>();
    private final Set<String> mistakes = new LinkedHashSet<>();

    private ClusterFiles() {}

    /**
     * Reads files, and the {@code .yaml} and {@code .yml} files below folders. The sections of other kinds need no variables.
     *
     * @throws Mistake with a line for each item that is wrong
     */
    public static List<Item> read(List<Path> paths, Set<Kind> kinds, Map<String, String> environment) {
        ClusterFiles files = new ClusterFiles();
        for (Path file : paths.stream()
                .flatMap(ClusterFiles::below)
                .map(Path::normalize)
                .distinct()
                .toList()) {
            files.collecting(() -> Yaml.documents(file, environment)
                    .forEach(document ->
                            document.map(SECTIONS).values().forEach(section -> files.section(section, kinds))));
        }
        if (!files.mistakes.isEmpty()) {
            throw new Mistake(String.join("\n", files.mistakes));
        }
        files.clusterSettings.values().stream()
                .findFirst()
                .ifPresent(first -> files.add(
                        new Item(Key.Named.CLUSTER, Map.of(), files.clusterSettings, List.of(), first.place())));
        return List.copyOf(files.items.values());
    }

    /** Hidden entries are left out: those of git and editors, and the copies in a mounted ConfigMap. */
    private static Stream<Path> below(Path path) {
        if (!Files.isDirectory(path)) {
            return Stream.of(path);
        }
        try (Stream<Path> all = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
            List<Path> found = all.filter(
                            file -> file.toString().matches("(?is).*\\.ya?ml") && !Files.isDirectory(file))
                    .filter(file -> !path.relativize(file).toString().matches("(?s)(.*[/\\\\])?\\..*"))
                    .sorted()
                    .toList();
            if (found.isEmpty()) {
                throw new Mistake(path + " has no .yaml or .yml file");
            }
            return found.stream();
        } catch (IOException | UncheckedIOException e) {
            throw new Mistake("cannot read " + path + ": " + FailureMessages.of(e));
        }
    }

    private void collecting(Runnable reading) {
        try {
            reading.run();
        } catch (Mistake mistake) {
            mistakes.add(mistake.getMessage());
        }
    }

    private void section(Yaml section, Set<Kind> kinds) {
        boolean ofRegistry = section.name().equals(REGISTRY);
        Kind kind = ofRegistry ? Kind.SUBJECTS : Kind.valueOf(section.name().toUpperCase(Locale.ROOT));
        if (!kinds.contains(kind)) {
            return;
        }
        collecting(() -> {
            Collection<Yaml> entries = ofRegistry
                    ? List.of(section)
                    : kind == Kind.ACLS || kind == Kind.QUOTAS
                            ? section.list()
                            : section.map().values();
            entries.forEach(entry -> collecting(
                    () -> entry(ofRegistry ? Key.Named.REGISTRY : new Key.Named(kind, entry.name()), entry)));
        });
    }

    private void entry(Key key, Yaml entry) {
        switch (key.kind()) {
            case SETTINGS -> {
                Value earlier = clusterSettings.put(entry.name(), setting(Kind.SETTINGS, entry));
                if (earlier != null) {
                    throw entry.mistake(entry.name() + " stands twice; see " + earlier.place());
                }
            }
            // Roles overlap, so an ACL may stand twice.
            case ACLS ->
                AclEntries.read(entry, MAX_ITEMS - items.size()).stream()
                        .map(Key.Acl::new)
                        .forEach(acl ->
                                items.putIfAbsent(acl, new Item(acl, Map.of(), Map.of(), List.of(), entry.place())));
            case QUOTAS -> add(quota(entry));
            case SUBJECTS -> add(SubjectEntries.read(key, entry));
            default -> add(named(key, entry));
        }
    }

    private void add(Item item) {
        Item earlier = items.putIfAbsent(item.key(), item);
        if (earlier != null) {
            throw new Mistake(item.place(), item.key().title() + " stands twice; see " + earlier.place());
        }
    }

    /** The keys of a topic, user, group, link or connector. */
    static List<String> keys(Kind kind) {
        return switch (kind) {
            case TOPICS -> List.of(Item.PARTITIONS, Item.REPLICAS, SETTINGS);
            case USERS -> List.of(Item.PASSWORD);
            case CONNECTORS -> List.of(Item.OWNER, SETTINGS);
            default -> List.of(SETTINGS);
        };
    }

    private static Item named(Key key, Yaml entry) {
        Map<String, Value> fields = new HashMap<>();
        Map<String, Value> settings = new HashMap<>();
        entry.map(keys(key.kind())).forEach((name, value) -> {
            switch (name) {
                case SETTINGS -> value.map().forEach((setting, one) -> settings.put(setting, setting(key.kind(), one)));
                case Item.PARTITIONS, Item.REPLICAS -> {
                    int count = value.number(name.equals(Item.REPLICAS) ? Short.MAX_VALUE : Integer.MAX_VALUE);
                    fields.put(name, new Value(Integer.toString(count), false, value.place()));
                }
                case Item.OWNER ->
                    fields.put(name, new Value(value.text().replaceFirst("^User:", ""), false, value.place()));
                default -> fields.put(name, new Value(value.text(), true, value.place()));
            }
        });
        Value name = key.kind() == Kind.CONNECTORS ? settings.remove("name") : null;
        if (name != null && !key.name().equals(name.text())) {
            throw new Mistake(name.place(), "the setting 'name' differs from the connector's name " + key.name());
        }
        return new Item(key, fields, settings, List.of(), entry.place());
    }

    /** A connector's settings take no units, because a plugin may have its own. */
    private static Value setting(Kind kind, Yaml value) {
        String text = kind == Kind.CONNECTORS || kind == Kind.LINKS
                ? value.text()
                : value.parse(typed -> Units.expand(value.name(), typed));
        boolean secret = kind != Kind.TOPICS
                && kind != Kind.GROUPS
                && (value.hasReference() || Secrets.isSecret(value.name(), text))
                && !Secrets.isHarmless(text);
        return new Value(text, secret, value.place());
    }

    private static Item quota(Yaml entry) {
        Map<String, String> entity = new HashMap<>();
        Map<String, Value> rates = new HashMap<>();
        entry.map(Stream.concat(ENTITY.stream(), QUOTAS.stream()).toList()).forEach((name, value) -> {
            if (ENTITY.contains(name)) {
                String text =
                        name.equals(ClientQuotaEntity.USER) ? value.text().replaceFirst("^User:", "") : value.text();
                entity.put(name, text.equals(DEFAULT) ? null : text);
            } else {
                rates.put(
                        name,
                        new Value(value.parse(text -> Quotas.text(Quotas.value(name, text))), false, value.place()));
            }
        });
        if (entity.isEmpty()) {
            throw entry.mistake("name whom the quota applies to: " + String.join(", ", ENTITY));
        }
        return new Item(new Key.Quota(new ClientQuotaEntity(entity)), Map.of(), rates, List.of(), entry.place());
    }
}
