package io.ottla.registry.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.TagChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** Looks up versions and schemas within one context. */
public final class Lookups {
    private final Candidates candidates;
    private final SchemaMatcher matcher;

    /** With a way to understand schemas. */
    public Lookups(SchemaReader reader) {
        this.matcher = new SchemaMatcher(reader);
        this.candidates = new Candidates(reader);
    }

    /** Which versions are seen. */
    public enum Seen {
        /** Those that are not deleted. */
        LIVE,
        /** All of them. */
        ALL,
        /** Those that are deleted softly. */
        DELETED;

        /** Whether this one is seen. */
        public boolean sees(SchemaVersion schema) {
            return this == ALL || schema.deleted() == (this == DELETED);
        }
    }

    /**
     * The versions of a subject.
     *
     * @throws Refused with 40401 if there are none to be seen
     */
    public List<SchemaVersion> versions(RegistryImage image, SubjectName asked, Seen seen) {
        SubjectName subject = image.aliased(asked);
        List<SchemaVersion> versions =
                image.versions(subject).stream().filter(seen::sees).toList();
        if (versions.isEmpty()) {
            throw Refused.subjectNotFound(subject);
        }
        return versions;
    }

    /**
     * One version of a subject.
     *
     * @param version a number, {@code latest} or {@code -1}
     * @throws Refused with 40401, 40402 or 42202
     */
    public SchemaVersion version(RegistryImage image, SubjectName asked, String version, boolean deleted) {
        boolean latest = Versions.isLatest(version);
        int number = latest ? -1 : Versions.number(version);
        SubjectName subject = existing(image, asked, deleted);
        return (latest ? image.latest(subject) : image.version(new VersionKey(subject, number)))
                .filter(schema -> deleted || !schema.deleted())
                .orElseThrow(() -> Refused.versionNotFound(number));
    }

    /** The subject that a name stands for. Fails with 40401 if it has no version to be seen. */
    private static SubjectName existing(RegistryImage image, SubjectName asked, boolean deleted) {
        SubjectName subject = image.aliased(asked);
        if ((deleted ? image.versions(subject) : image.liveVersions(subject)).isEmpty()) {
            throw Refused.subjectNotFound(subject);
        }
        return subject;
    }

    /**
     * The version of a subject that holds a schema, the newest if there are several.
     *
     * @throws Refused with 40401, 40403 or 42201
     */
    public SchemaVersion find(
            RegistryImage image, SubjectName asked, SchemaContent content, boolean normalize, boolean deleted) {
        SubjectName subject = existing(image, asked, deleted);
        Predicate<SchemaVersion> seen = (deleted ? Seen.ALL : Seen.LIVE)::sees;
        Candidate candidate = candidates.asSent(image, subject, content, normalize);
        return matcher.find(image, subject, candidate, seen)
                .or(() -> matcher.find(
                        image, subject, candidates.complete(image, subject, content, normalize, TagChange.NONE), seen))
                .or(() -> matcher.findIgnoringAbsent(image, subject, candidate, seen))
                .orElseThrow(Refused::schemaNotFound);
    }

    /**
     * The newest version of a subject whose metadata has all these properties.
     *
     * @throws Refused with 40401 or 40403
     */
    public SchemaVersion withProperties(
            RegistryImage image, SubjectName asked, Map<String, String> properties, boolean deleted) {
        return image.newestFirst(existing(image, asked, deleted), deleted)
                .filter(schema -> properties.entrySet().stream()
                        .allMatch(wanted ->
                                schema.content().property(wanted.getKey()).equals(Optional.of(wanted.getValue()))))
                .findFirst()
                .orElseThrow(Refused::schemaNotFound);
    }

    /**
     * A schema by its id; the use under the asked subject if there is one, else the first that is not deleted.
     *
     * @param asked its context counts, and its name unless it is empty
     */
    public static Optional<SchemaVersion> byId(RegistryImage image, SubjectName asked, int id) {
        return image.uses(asked, id)
                .reduce((older, newer) -> newer)
                .or(() -> image.uses(asked.context(), id)
                        .filter(schema -> !schema.deleted())
                        .findFirst())
                .or(() -> image.uses(asked.context(), id).findFirst());
    }

    /** A schema by its guid, in whatever context it is first found. */
    public static Optional<SchemaVersion> byGuid(RegistryImage image, UUID guid) {
        return image.idsOf(guid).entrySet().stream()
                .flatMap(id -> image.uses(id.getKey(), id.getValue()))
                .findFirst();
    }

    /** Whether a schema has a rule of this type. */
    public static boolean hasRule(SchemaVersion schema, String type) {
        JsonNode ruleSet = schema.content().ruleSet();
        return ruleSet != null
                && ruleSet.valueStream()
                        .flatMap(JsonNode::valueStream)
                        .anyMatch(rule -> type.equals(rule.path("type").textValue()));
    }
}
