package io.ottla.registry.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.registry.state.FormIndex.Form;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.protobuf.KnownFiles;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the registered version that holds a client's schema. */
final class SchemaMatcher {
    private final FormIndex forms;

    SchemaMatcher(SchemaReader reader) {
        forms = reader.forms;
    }

    /** The newest wanted version with the same schema, metadata and rules. An identical version wins over an equivalent one. */
    Optional<SchemaVersion> find(
            RegistryImage image, SubjectName subject, Candidate candidate, Predicate<SchemaVersion> wanted) {
        return forms.find(image, subject, candidate, Form.TEXT)
                .filter(wanted.and(schema -> candidate.content().equals(schema.content())))
                .findFirst()
                .or(() -> forms.find(image, subject, candidate, identity(candidate))
                        .filter(wanted.and(schema -> sameButForTheText(image, candidate.content(), schema)))
                        .findFirst());
    }

    /** Whether {@link #find} would take this version. */
    boolean matches(RegistryImage image, Candidate candidate, SchemaVersion schema) {
        return candidate.content().equals(schema.content())
                || (sameButForTheText(image, candidate.content(), schema)
                        && forms.hasForm(image, schema, candidate, identity(candidate)));
    }

    /**
     * As {@link #find}, but metadata and rules count only if the candidate has them. Level 1 stored .proto files with maps inlined and
     * type names shortened, so those match by their normalized text.
     */
    Optional<SchemaVersion> findIgnoringAbsent(
            RegistryImage image, SubjectName subject, Candidate candidate, Predicate<SchemaVersion> wanted) {
        SchemaContent content = candidate.content();
        Stream<SchemaVersion> ofLevel1 = content.type() == SchemaType.PROTOBUF
                ? forms.find(image, subject, candidate, Form.NORMALIZED_TEXT).filter(SchemaVersion::isFromLevel1)
                : Stream.empty();
        return Stream.concat(forms.find(image, subject, candidate, identity(candidate)), ofLevel1)
                .filter(wanted)
                .filter(schema -> (content.metadata() == null || sameMetadata(content, schema))
                        && (content.ruleSet() == null || sameRules(content, schema))
                        && (content.references().isEmpty() || sameReferences(image, content, schema)))
                .max(Comparator.comparingInt(SchemaVersion::version));
    }

    private static Form identity(Candidate candidate) {
        return candidate.normalized() ? Form.NORMALIZED_IDENTITY : Form.IDENTITY;
    }

    /** A schema without references also matches a version that references the types it writes out. */
    private static boolean sameButForTheText(RegistryImage image, SchemaContent wanted, SchemaVersion schema) {
        return sameMetadata(wanted, schema)
                && sameRules(wanted, schema)
                && (wanted.references().isEmpty() || sameReferences(image, wanted, schema));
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
