package io.ottla.server.cli.apply.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.registry.state.Checked;
import io.ottla.registry.state.CompatibilityLevel;
import io.ottla.registry.state.Config;
import io.ottla.registry.state.Decision;
import io.ottla.registry.state.Deletions;
import io.ottla.registry.state.LogEntry;
import io.ottla.registry.state.Mode;
import io.ottla.registry.state.Registration;
import io.ottla.registry.state.RegistryImage;
import io.ottla.registry.state.Replay;
import io.ottla.registry.state.SchemaContent;
import io.ottla.registry.state.SchemaReader;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.registry.state.Settings;
import io.ottla.registry.state.SubjectName;
import io.ottla.schemas.Reference;
import io.ottla.schemas.SchemaType;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Schema;
import io.ottla.web.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A copy of some subjects, on which the registry's own rules try a plan. The registry's API cannot check a schema
 * against versions, references or a mode that the same plan brings. A change that is refused throws {@link Refused}.
 */
final class RegistryCopy {
    private final Registration registration = new Registration(new SchemaReader(), Integer.MAX_VALUE);
    private RegistryImage image = RegistryImage.EMPTY;
    private int ids;

    /** Adds what the registry has, without a check. */
    void load(Item subject) {
        SubjectName name = SubjectName.of(subject.name());
        if (!subject.settings().isEmpty()) {
            replay(List.of(new LogEntry.ConfigPut(name, Config.of(document(subject.texts())))));
        }
        for (Schema schema : subject.versions()) {
            List<Reference> references = new ArrayList<>();
            schema.references()
                    .forEach((key, target) -> references.add(new Reference(key, target.subject(), target.version())));
            replay(List.of(new LogEntry.SchemaPut(
                    new SchemaVersion(name, schema.version(), ++ids, content(schema, references), false, 0))));
        }
    }

    void loadMode(String subject, String mode) {
        Mode.named(mode).ifPresent(known -> replay(List.of(new LogEntry.ModePut(SubjectName.of(subject), known))));
    }

    /** The number of the subject's last version, or 0. */
    int latest(String subject) {
        return image.latest(SubjectName.of(subject)).map(SchemaVersion::version).orElse(0);
    }

    /** Sets and removes settings. */
    void configure(String subject, Map<String, Optional<String>> settings) {
        ObjectNode change = Json.object();
        settings.forEach((name, value) ->
                change.set(field(name), value.map(text -> json(name, text)).orElse(NullNode.instance)));
        replay(Settings.putConfig(image, SubjectName.of(subject), change).entries());
    }

    /** The settings as the registry would store them. */
    static Map<String, String> stored(Map<String, String> settings) {
        return settings.isEmpty()
                ? settings
                : settings(Settings.putConfig(RegistryImage.EMPTY, SubjectName.GLOBAL, document(settings))
                        .answer());
    }

    /** Returns the number of the version that has this schema, which may be a new one. */
    int register(String subject, Schema schema, List<Reference> references) {
        SubjectName name = SubjectName.of(subject);
        RegistryImage checked = CompatibilityLevel.named(schema.compatibility())
                .map(mode -> Replay.apply(
                        image,
                        new LogEntry.ConfigPut(
                                name,
                                image.ownConfig(name).orElse(Config.none()).with(mode))))
                .orElse(image);
        return switch (registration.check(checked, Registration.Request.of(name, content(schema, references)))) {
            case Checked.Existing existing -> existing.version().version();
            case Checked.New fresh -> {
                Decision<SchemaVersion> placed = fresh.place(checked).orElseThrow();
                replay(placed.entries());
                yield placed.answer().version();
            }
        };
    }

    void delete(String subject) {
        if (latest(subject) > 0) {
            replay(Deletions.subject(image, SubjectName.of(subject), false).entries());
        }
    }

    private void replay(List<LogEntry> entries) {
        entries.forEach(entry -> image = Replay.apply(image, entry));
    }

    private static SchemaContent content(Schema schema, List<Reference> references) {
        Function<String, @Nullable JsonNode> part =
                key -> Optional.ofNullable(schema.contract().get(key))
                        .map(text -> json(key, text))
                        .orElse(null);
        return new SchemaContent(
                SchemaType.named(schema.type()).orElseThrow(),
                schema.text(),
                references,
                part.apply("metadata"),
                part.apply("ruleSet"));
    }

    /** The settings of a subject by their names in the files. */
    static Map<String, String> settings(Config config) {
        Map<String, String> settings = new HashMap<>();
        config.fields()
                .forEach((name, value) -> settings.put(
                        name.equals(Config.LEVEL) ? Item.COMPATIBILITY : name,
                        value.isContainerNode() ? value.toString() : value.asText()));
        return settings;
    }

    /** Settings or a contract, as the registry takes them. */
    static ObjectNode document(Map<String, String> settings) {
        ObjectNode document = Json.object();
        settings.forEach((name, text) -> document.set(field(name), json(name, text)));
        return document;
    }

    private static String field(String setting) {
        return setting.equals(Item.COMPATIBILITY) ? Config.LEVEL : setting;
    }

    private static JsonNode json(String name, String text) {
        try {
            return Schema.isJson(name)
                    ? Json.first(text)
                    : Schema.isSwitch(name) ? BooleanNode.valueOf(Boolean.parseBoolean(text)) : TextNode.valueOf(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(name + " was read as JSON before", e);
        }
    }
}
