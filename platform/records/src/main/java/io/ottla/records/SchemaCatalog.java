package io.ottla.records;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.SchemaType;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Finds schemas in a registry, with the rights of one user. The methods block, and throw {@link Missing} or {@link Unavailable}. */
public interface SchemaCatalog {
    /** The catalog of a cluster in which nobody has registered a schema. */
    SchemaCatalog EMPTY = new SchemaCatalog() {
        @Override
        public Entry byId(String subject, int id) {
            throw new Missing("there is no schema " + id);
        }

        @Override
        public Entry byGuid(String subject, UUID guid) {
            throw new Missing("there is no schema " + guid);
        }

        @Override
        public Entry latest(String subject) {
            throw new Missing("there is no subject " + subject);
        }
    };

    /** The schema with an id in the context of a subject. */
    Entry byId(String subject, int id);

    /** The schema with a guid. */
    Entry byGuid(String subject, UUID guid);

    /** The newest version of a subject. */
    Entry latest(String subject);

    /** One version of a subject. */
    default Entry version(String subject, int version) {
        throw new Missing("there is no version " + version + " of " + subject);
    }

    /** At most so many versions of a subject, the newest first. */
    default List<Version> newest(String subject, boolean deletedToo, int most) {
        Entry latest = latest(subject);
        return List.of(new Version(latest.versions().getOrDefault(subject, 1), latest.id()));
    }

    /** The subject that a name stands for: another one if its configuration names an alias. */
    default String aliased(String subject) {
        return subject;
    }

    /** The subjects of this name in all contexts, each with its context as in {@code :.eu:orders-value}. */
    default List<String> namesakes(String subject) {
        return List.of();
    }

    /**
     * A schema with all that its data needs.
     *
     * @param fromLevel1 whether it was registered at {@code ottla.version} 1
     * @param versions its version in each subject that has it
     */
    record Entry(
            int id,
            SchemaType type,
            String text,
            List<NamedSchema> references,
            @Nullable JsonNode ruleSet,
            boolean fromLevel1,
            SortedMap<String, Integer> versions) {}

    /** A version of a subject, and the id of its schema. */
    record Version(int number, int id) {}

    /** The registry has no such schema for this user. */
    final class Missing extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final boolean denied;

        /** With a message for the user. */
        public Missing(String message) {
            this(message, false);
        }

        /** {@code denied} says that the schema may exist, but the user lacks a right. */
        public Missing(String message, boolean denied) {
            super(message, null, false, false);
            this.denied = denied;
        }

        /** Whether a missing right is known to be the cause. */
        public boolean isDenied() {
            return denied;
        }
    }

    /** The registry gives no answer. */
    final class Unavailable extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** With a message for the user. */
        public Unavailable(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
