package io.ottla.registry.state;

import io.ottla.schemas.Incompatibility;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.ParsedSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares a new schema with earlier versions under the configured level and policy. */
final class CompatibilityCheck {
    private final SchemaReader reader;

    CompatibilityCheck(SchemaReader reader) {
        this.reader = reader;
    }

    /** What is wrong with registering the candidate; empty if nothing is. */
    List<String> problems(RegistryImage image, SubjectName subject, Candidate candidate) {
        Config config = image.config(subject);
        CompatibilityLevel level = config.level().orElse(CompatibilityLevel.BACKWARD);
        List<SchemaVersion> compared = image.newestFirst(subject, false)
                .filter(schema -> isInGroup(config, candidate.content(), schema.content()))
                .limit(level.isTransitive() ? Long.MAX_VALUE : 1)
                .toList();
        List<String> result = ReservedFields.problems(config, candidate, image.latest(subject));
        result.addAll(problems(image, level, candidate, compared));
        return result;
    }

    /** What is wrong with the candidate beside one version. */
    List<String> problemsWith(RegistryImage image, SchemaVersion schema, Candidate candidate) {
        CompatibilityLevel level = image.config(schema.subject()).level().orElse(CompatibilityLevel.BACKWARD);
        Config config = image.config(schema.subject());
        List<String> result = ReservedFields.problems(config, candidate, Optional.of(schema));
        if (isInGroup(config, candidate.content(), schema.content())) {
            result.addAll(problems(image, level, candidate, List.of(schema)));
        }
        return result;
    }

    /** The versions come newest first, because the newest is what most people changed. */
    private List<String> problems(
            RegistryImage image, CompatibilityLevel level, Candidate candidate, List<SchemaVersion> compared) {
        List<String> result = new ArrayList<>();
        if (level == CompatibilityLevel.NONE) {
            return result;
        }
        for (SchemaVersion old : compared) {
            List<String> found = problems(image, level, candidate, old);
            if (!found.isEmpty()) {
                result.addAll(found);
                result.add("{oldSchemaVersion: " + old.version() + "}");
                result.add("{oldSchema: '" + old.content().text() + "'}");
                result.add("{compatibility: '" + level + "'}");
                return result;
            }
        }
        return result;
    }

    private List<String> problems(
            RegistryImage image, CompatibilityLevel level, Candidate candidate, SchemaVersion oldSchema) {
        if (candidate.content().type() != oldSchema.content().type()) {
            return List.of(message(
                    "SCHEMA_TYPE_CHANGED",
                    "The new schema is of type " + candidate.content().type() + ", the old one of type "
                            + oldSchema.content().type()));
        }
        Config config = image.config(oldSchema.subject());
        ParsedSchema old = reader.read(image, oldSchema);
        List<String> result = new ArrayList<>();
        if (level.newReadsOld()) {
            compare(config, candidate.parsed(), old).forEach(found -> result.add(message(found, "new", "old")));
        }
        if (level.oldReadsNew()) {
            compare(config, old, candidate.parsed()).forEach(found -> result.add(message(found, "old", "new")));
        }
        return result;
    }

    private static String message(Incompatibility found, String reading, String writing) {
        return message(
                found.kind(),
                found.description()
                        .replace("reading schema", reading + " schema")
                        .replace("writing schema", writing + " schema")
                        .replace("reading union", reading + " union"));
    }

    private static String message(String kind, String description) {
        return "{errorType:'" + kind + "', description:'" + description + "'}";
    }

    /** Schemas in different groups, by a property of their metadata, are not compared. */
    private static boolean isInGroup(Config config, SchemaContent candidate, SchemaContent old) {
        Optional<String> property = config.text("compatibilityGroup").filter(name -> !name.isEmpty());
        return property.isEmpty() || candidate.property(property.get()).equals(old.property(property.get()));
    }

    private static List<Incompatibility> compare(Config config, ParsedSchema reading, ParsedSchema writing) {
        try {
            return config.isLenient() ? reading.whyItCannotReadLeniently(writing) : reading.whyItCannotRead(writing);
        } catch (InvalidSchema unresolvedReference) {
            throw Refused.invalidSchema(String.valueOf(unresolvedReference.getMessage()));
        }
    }
}
