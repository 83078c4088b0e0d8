package io.ottla.server.cli.apply.files;

import io.ottla.admin.Units;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Writes items as the YAML that {@link ClusterFiles} reads. A secret becomes a reference to a variable. */
public final class Export {
    private final Map<String, Object> sections = new LinkedHashMap<>();
    private final Set<String> variables = new HashSet<>();

    private record Variable(String name) {}

    private Export() {}

    /** The same items give the same text, in whatever order they come. */
    public static String of(Collection<Item> items) {
        Export export = new Export();
        items.stream()
                .sorted(Comparator.comparing(Item::key, Key.ORDER))
                .collect(Collectors.groupingBy(item -> item.key().kind(), TreeMap::new, Collectors.toList()))
                .forEach(export::section);
        return new Dump(DumpSettings.builder()
                        .setSchema(new CoreSchema())
                        .setDefaultFlowStyle(FlowStyle.BLOCK)
                        .setIndicatorIndent(2)
                        .setIndentWithIndicator(true)
                        .setSplitLines(false)
                        .build())
                .dumpToString(plain(export.sections));
    }

    /** A value as people would type it. */
    public static String withUnit(Kind kind, String name, String value) {
        return kind == Kind.CONNECTORS || kind == Kind.LINKS ? value : Units.shorten(name, value);
    }

    private void section(Kind kind, List<Item> items) {
        Object section = switch (kind) {
            case SETTINGS -> settings(items.getFirst());
            case ACLS ->
                AclEntries.write(items.stream()
                        .map(item -> ((Key.Acl) item.key()).binding())
                        .toList());
            case QUOTAS -> items.stream().map(this::quota).toList();
            default -> named(items);
        };
        if (!section.equals(Map.of())) {
            sections.put(kind.section(), section);
        }
    }

    private Map<String, Object> named(List<Item> items) {
        Map<String, Object> entries = new LinkedHashMap<>();
        for (Item item : items) {
            if (!item.key().equals(Key.Named.REGISTRY)) {
                entries.put(item.name(), item.key().kind() == Kind.SUBJECTS ? SubjectEntries.write(item) : entry(item));
            } else if (!item.settings().isEmpty()) {
                sections.put(ClusterFiles.REGISTRY, SubjectEntries.write(item));
            }
        }
        return entries;
    }

    private Map<String, Object> entry(Item item) {
        Map<String, Object> entry = new LinkedHashMap<>(item.fields());
        if (item.key().kind() == Kind.USERS) {
            entry.put(Item.PASSWORD, variable(item, Item.PASSWORD));
        }
        entry.put(ClusterFiles.SETTINGS, item.settings().isEmpty() ? null : settings(item));
        return entry;
    }

    private Map<String, Object> quota(Item item) {
        Map<String, String> entity = ((Key.Quota) item.key()).entity().entries();
        Map<String, Object> entry = new LinkedHashMap<>();
        ClusterFiles.ENTITY.stream()
                .filter(entity::containsKey)
                .forEach(type -> entry.put(type, Objects.requireNonNullElse(entity.get(type), ClusterFiles.DEFAULT)));
        entry.putAll(settings(item));
        return entry;
    }

    private Map<String, Object> settings(Item item) {
        Map<String, Object> settings = new LinkedHashMap<>();
        item.settings()
                .forEach((name, value) -> settings.put(
                        name,
                        value.secret()
                                ? variable(item, name)
                                : withUnit(item.key().kind(), name, value.known())));
        return settings;
    }

    /** Such as {@code USER_ALICE_PASSWORD}. Two secrets never share a variable. */
    private Variable variable(Item item, String setting) {
        String base =
                (item.key().title() + " " + setting).toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
        String name = base;
        for (int number = 2; !variables.add(name); number++) {
            name = base + "_" + number;
        }
        return new Variable(name);
    }

    /** Leaves out nulls, and escapes references. A number or switch loses its quotes only if that changes no digit. */
    private static Object plain(Object value) {
        return switch (value) {
            case Variable variable -> "${env:" + variable.name() + "}";
            case List<?> list -> list.stream().map(Export::plain).collect(Collectors.toCollection(ArrayList::new));
            case Map<?, ?> map -> {
                Map<String, Object> entries = new LinkedHashMap<>();
                map.entrySet().stream()
                        .filter(entry -> entry.getValue() != null)
                        .forEach(entry ->
                                entries.put(References.escape(entry.getKey().toString()), plain(entry.getValue())));
                yield entries;
            }
            default -> {
                String text = value.toString();
                yield text.matches("0|-?[1-9]\\d{0,14}")
                        ? Long.valueOf(text)
                        : text.matches("true|false") ? Boolean.valueOf(text) : References.escape(text);
            }
        };
    }
}
