package io.ottla.server.cli.apply.files;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.ottla.registry.state.CompatibilityLevel;
import io.ottla.registry.state.Config;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Schema;
import io.ottla.server.cli.apply.state.Value;
import io.ottla.server.cli.command.Present;
import io.ottla.server.cli.schema.SchemaSource;
import io.ottla.web.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The entries of {@code subjects}. One has a list of {@code versions}, or the keys of its only version. */
final class SubjectEntries {
    /** The registry's own names, but for the compatibility mode. */
    static final List<String> SETTINGS = Config.FIELDS.stream()
            .map(field -> field.equals(Config.LEVEL) ? Item.COMPATIBILITY : field)
            .toList();

    static final List<String> OF_VERSION =
            List.of("file", "schema", "type", "references", "version", "metadata", "ruleSet");
    private static final String VERSIONS = "versions";
    private static final Pattern NUMBERED = Pattern.compile("(.+):([1-9]\\d{0,8})");

    private SubjectEntries() {}

    static Item read(Key key, Yaml entry) {
        List<String> known = new ArrayList<>(SETTINGS);
        if (!key.equals(Key.Named.REGISTRY)) {
            known.add(VERSIONS);
            known.addAll(OF_VERSION);
        }
        Map<String, Yaml> keys = new HashMap<>(entry.map(known));
        Map<String, Value> settings = new HashMap<>();
        for (String name : SETTINGS) {
            Optional.ofNullable(keys.remove(name))
                    .ifPresent(value -> settings.put(name, new Value(setting(value), false, value.place())));
        }
        // The registry shows a mode beside any other setting, so an inherited one could not be told from the subject's
        // own.
        if (!settings.isEmpty() && !settings.containsKey(Item.COMPATIBILITY) && !key.equals(Key.Named.REGISTRY)) {
            throw entry.mistake("a subject with settings of its own also needs its compatibility");
        }
        Yaml list = keys.remove(VERSIONS);
        if (list != null && !keys.isEmpty()) {
            throw list.mistake("give either versions, or the keys of one version");
        }
        List<String> ofListed = Stream.concat(OF_VERSION.stream(), Stream.of(Item.COMPATIBILITY))
                .toList();
        List<Schema> versions = list != null
                ? list.list().stream()
                        .map(one -> version(one, one.map(ofListed)))
                        .toList()
                : keys.isEmpty() ? List.of() : List.of(version(entry, keys));
        return new Item(key, Map.of(), settings, versions, entry.place());
    }

    /** The text as the registry gives it back. */
    private static String setting(Yaml value) {
        if (Schema.isSwitch(value.name())) {
            return Boolean.toString(value.flag());
        }
        if (Schema.isJson(value.name())) {
            try {
                return String.valueOf(Json.first(value.text()));
            } catch (JsonProcessingException e) {
                throw value.mistake(value.name() + " is not JSON: " + e.getOriginalMessage());
            }
        }
        if (!value.name().equals(Item.COMPATIBILITY)) {
            return value.text();
        }
        String mode = value.text().toUpperCase(Locale.ROOT).replace('-', '_');
        value.requireAmong(
                mode, Stream.of(CompatibilityLevel.values()).map(Enum::name).toList(), "mode");
        return mode;
    }

    private static Schema version(Yaml entry, Map<String, Yaml> keys) {
        Yaml file = keys.get("file");
        if ((file == null) != keys.containsKey("schema")) {
            throw entry.mistake("give either the schema's 'file' or its text as 'schema'");
        }
        Yaml source = file == null ? Present.in(keys, "schema") : file;
        String type = SchemaSource.typeOf(file == null ? "" : file.text()).name();
        Yaml named = keys.get("type");
        if (named != null) {
            type = named.text().toUpperCase(Locale.ROOT);
            named.requireAmong(type.toLowerCase(Locale.ROOT), List.of("avro", "json", "protobuf"), "type");
        }
        Map<String, Schema.Target> references = new LinkedHashMap<>();
        Optional.ofNullable(keys.get("references"))
                .ifPresent(all -> all.map().forEach((name, target) -> references.put(name, target(target.text()))));
        Map<String, String> contract = new TreeMap<>();
        Schema.CONTRACT.stream()
                .filter(keys::containsKey)
                .forEach(key -> contract.put(key, setting(Present.in(keys, key))));
        return new Schema(
                type,
                file == null ? source.text() : file.references().read(file.text(), file.place()),
                references,
                contract,
                Optional.ofNullable(keys.get("version"))
                        .map(one -> one.number(Integer.MAX_VALUE))
                        .orElse(0),
                Optional.ofNullable(keys.get(Item.COMPATIBILITY))
                        .map(SubjectEntries::setting)
                        .orElse(""),
                source.place());
    }

    private static Schema.Target target(String text) {
        Matcher numbered = NUMBERED.matcher(text);
        return numbered.matches()
                ? new Schema.Target(numbered.group(1), Integer.parseInt(numbered.group(2)))
                : new Schema.Target(text, 0);
    }

    static Map<String, Object> write(Item subject) {
        Map<String, Object> entry = new LinkedHashMap<>(subject.settings());
        List<Map<String, Object>> versions =
                subject.versions().stream().map(SubjectEntries::write).toList();
        if (versions.size() == 1
                && subject.versions().getFirst().compatibility().isEmpty()) {
            versions.getFirst().forEach(entry::putIfAbsent);
        } else if (!versions.isEmpty()) {
            entry.put(VERSIONS, versions);
        }
        return entry;
    }

    private static Map<String, Object> write(Schema schema) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("version", schema.version() == 0 ? null : Integer.toString(schema.version()));
        entry.put(Item.COMPATIBILITY, schema.compatibility().isEmpty() ? null : schema.compatibility());
        entry.put("type", schema.type().equals("AVRO") ? null : schema.type().toLowerCase(Locale.ROOT));
        entry.put("schema", schema.text());
        Map<String, String> references = new LinkedHashMap<>();
        schema.references().forEach((name, target) -> references.put(name, target.subject() + ":" + target.version()));
        entry.put("references", references.isEmpty() ? null : references);
        entry.putAll(schema.contract());
        return entry;
    }
}
