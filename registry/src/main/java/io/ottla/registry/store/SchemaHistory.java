package io.ottla.registry.store;

import io.ottla.registry.state.LogEntry;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.registry.state.SubjectName;
import io.ottla.registry.state.VersionKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The versions that the records of a registry's topic have, or once had. A registry that has come back from a backup compares itself
 * with its later states. It holds no schema's text. For one thread.
 */
public final class SchemaHistory {
    private final Map<String, Version> present = new LinkedHashMap<>();
    private final Set<Version> ever = new HashSet<>();
    private final Map<Id, UUID> contents = new HashMap<>();

    private record Id(String context, int id) {}

    private record Version(VersionKey place, Id id, UUID guid, List<VersionKey> references) {}

    /**
     * A version that this registry never had.
     *
     * @param key that of its record
     * @param obstacle why this registry cannot take it
     */
    public record Lack(String key, String name, Optional<String> obstacle) {}

    /** Takes a record of the topic in. */
    public void add(String key, @Nullable String value) {
        LogEntry entry = RecordFormat.decodeIfOwn(key, value).orElse(null);
        if (entry instanceof LogEntry.SchemaPut put) {
            SchemaVersion schema = put.schema();
            List<VersionKey> references = schema.content().references().stream()
                    .map(one -> new VersionKey(
                            SubjectName.within(schema.subject().context(), one.subject()), one.version()))
                    .toList();
            Version version = new Version(
                    schema.key(), new Id(schema.subject().context(), schema.id()), schema.guid(), references);
            present.put(key, version);
            ever.add(version);
            contents.put(version.id(), version.guid());
        } else if (entry instanceof LogEntry.SchemaRemoved) {
            present.remove(key);
        }
    }

    /** The versions of another state that this one never had, in the order of their registration. */
    public List<Lack> lacksOf(SchemaHistory other) {
        List<Lack> lacks = new ArrayList<>();
        Set<VersionKey> refused = new HashSet<>();
        other.present.forEach((key, version) -> {
            if (!ever.contains(version)) {
                VersionKey place = version.place();
                Optional<String> obstacle = obstacle(key, version, refused);
                obstacle.ifPresent(any -> refused.add(place));
                lacks.add(new Lack(
                        key,
                        "version " + place.version() + " of " + place.subject().qualified() + " (id "
                                + version.id().id() + ")",
                        obstacle));
            }
        });
        return lacks;
    }

    private Optional<String> obstacle(String key, Version version, Set<VersionKey> refused) {
        if (!contents.getOrDefault(version.id(), version.guid()).equals(version.guid())) {
            return Optional.of("another schema has got its id, and decodes its records wrongly");
        }
        if (present.containsKey(key)) {
            return Optional.of("another schema has got its version");
        }
        return version.references().stream().anyMatch(refused::contains)
                ? Optional.of("it refers to a version that cannot come back")
                : Optional.empty();
    }
}
