package io.ottla.registry.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.ParsedSchema;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.protobuf.KnownFiles;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the registered version that holds a client's schema. */
final class SchemaMatcher {
    private final SchemaReader reader;

    SchemaMatcher(SchemaReader reader) {
        this.reader = reader;
    }

    /** The newest version with the same schema, metadata and rules. An identical version wins over an equivalent one. */
    Optional<SchemaVersion> find(RegistryImage image, Candidate candidate, List<SchemaVersion> versions) {
        SchemaContent wanted = candidate.content();
        return newest(versions, schema -> wanted.equals(schema.content()))
                .or(() -> newest(
                        versions,
                        schema -> sameMetadata(wanted, schema)
                                && sameRules(wanted, schema)
                                && sameSchema(image, candidate, schema)));
    }

    /** As {@link #find}, but metadata and rules count only if the candidate has them, and .proto files of level 1 match loosely. */
    Optional<SchemaVersion> findIgnoringAbsent(RegistryImage image, Candidate candidate, List<SchemaVersion> versions) {
        SchemaContent wanted = candidate.content();
        return newest(
                versions,
                schema -> (wanted.metadata() == null || sameMetadata(wanted, schema))
                        && (wanted.ruleSet() == null || sameRules(wanted, schema))
                        && (sameSchema(image, candidate, schema) || sameLevel1File(image, candidate, schema)));
    }

    private static Optional<SchemaVersion> newest(List<SchemaVersion> versions, Predicate<SchemaVersion> test) {
        return versions.stream()
                .sorted(Comparator.comparingInt(SchemaVersion::version).reversed())
                .filter(test)
                .findFirst();
    }

    private boolean sameSchema(RegistryImage image, Candidate candidate, SchemaVersion schema) {
        return sameForm(
                image,
                candidate,
                schema,
                candidate.normalized() ? ParsedSchema::normalizedIdentity : ParsedSchema::identity);
    }

    /** Level 1 stored .proto files with maps inlined and type names shortened. */
    private boolean sameLevel1File(RegistryImage image, Candidate candidate, SchemaVersion schema) {
        return schema.content().type() == SchemaType.PROTOBUF
                && schema.isFromLevel1()
                && sameForm(image, candidate, schema, ParsedSchema::normalizedText);
    }

    /** A schema without references also matches a version that references the types it writes out. */
    private boolean sameForm(
            RegistryImage image, Candidate candidate, SchemaVersion schema, Function<ParsedSchema, String> form) {
        SchemaContent wanted = candidate.content();
        try {
            return wanted.type() == schema.content().type()
                    && (wanted.references().isEmpty() || sameReferences(image, wanted, schema))
                    && form.apply(candidate.parsed()).equals(form.apply(reader.read(image, schema)));
        } catch (Refused | InvalidSchema unreadable) {
            // An unreadable version from another registry must not hide the other versions.
            return false;
        }
    }

    /** A client may leave out the references to built-in .proto files. */
    private static boolean sameReferences(RegistryImage image, SchemaContent wanted, SchemaVersion schema) {
        Map<String, VersionKey> sent = targets(image, schema.subject().context(), wanted);
        Map<String, VersionKey> stored = targets(image, schema.subject().context(), schema.content());
        stored.keySet()
                .removeIf(
                        name -> !sent.containsKey(name) && KnownFiles.find(name).isPresent());
        return sent.equals(stored);
    }

    private static Map<String, VersionKey> targets(RegistryImage image, String context, SchemaContent content) {
        Map<String, VersionKey> targets = new HashMap<>();
        content.references()
                .forEach(reference -> targets.putIfAbsent(reference.name(), image.target(context, reference)));
        return targets;
    }

    /** The version property may be missing on either side. */
    private static boolean sameMetadata(SchemaContent wanted, SchemaVersion schema) {
        SchemaContent stored = schema.content();
        Optional<String> wantedVersion = wanted.property(Metadata.VERSION);
        Optional<String> storedVersion = stored.property(Metadata.VERSION);
        if (wantedVersion.isPresent() == storedVersion.isPresent()) {
            return same(wanted.metadata(), stored.metadata(), Metadata::canonical);
        }
        return wantedVersion.map(String.valueOf(schema.version())::equals).orElse(true)
                && same(
                        Metadata.withVersion(wanted.metadata(), 0),
                        Metadata.withVersion(stored.metadata(), 0),
                        Metadata::canonical);
    }

    private static boolean sameRules(SchemaContent wanted, SchemaVersion schema) {
        return same(wanted.ruleSet(), schema.content().ruleSet(), RuleSets::canonical);
    }

    private static boolean same(
            @Nullable JsonNode one, @Nullable JsonNode other, Function<JsonNode, Object> canonical) {
        return Optional.ofNullable(one)
                .map(canonical)
                .equals(Optional.ofNullable(other).map(canonical));
    }
}
