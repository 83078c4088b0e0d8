package io.ottla.registry.state;

import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.ParsedSchema;
import io.ottla.schemas.SchemaType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a subject's versions by the hash of a form of their schema. Each version is parsed for that once, when a request first needs
 * it. Thread-safe.
 */
final class FormIndex {
    private static final int CACHED = 10_000;
    private static final int BYTES_PER_VERSION = 200;

    private final SchemaReader reader;
    private final LruCache<List<Object>, Hashes> cache =
            SchemaMemory.cache(CACHED, 1, (key, hashes) -> (long) BYTES_PER_VERSION * (1 + hashes.byVersion.size()));

    /** A text that two schemas have in common if a lookup of one finds the other. */
    enum Form {
        /** As it is stored. Nothing is parsed for it. */
        TEXT(ParsedSchema::canonicalText),
        IDENTITY(ParsedSchema::identity),
        NORMALIZED_IDENTITY(ParsedSchema::normalizedIdentity),
        NORMALIZED_TEXT(ParsedSchema::normalizedText);

        @SuppressWarnings("ImmutableEnumChecker") // These are references to methods.
        private final Function<ParsedSchema, String> text;

        Form(Function<ParsedSchema, String> text) {
            this.text = text;
        }
    }

    FormIndex(SchemaReader reader) {
        this.reader = reader;
    }

    /** The versions whose schema has the candidate's type and form, the newest first. Soft-deleted ones are among them. */
    Stream<SchemaVersion> find(RegistryImage image, SubjectName subject, Candidate candidate, Form form) {
        SubjectVersions versions = image.subject(subject);
        if (versions.all().isEmpty()) {
            return Stream.empty();
        }
        SchemaContent content = candidate.content();
        UUID wanted = hash(content.type(), form == Form.TEXT ? content.text() : form.text.apply(candidate.parsed()));
        List<Object> key = List.of(subject, form);
        Hashes hashes = cache.get(key, _ -> new Hashes());
        List<Integer> found = hashes.find(versions, wanted, schema -> hashOf(image, schema, form));
        cache.put(key, hashes);
        return found.stream().sorted(Comparator.reverseOrder()).map(versions.all()::get);
    }

    /** Whether one version's schema has the candidate's type and form. */
    boolean hasForm(RegistryImage image, SchemaVersion schema, Candidate candidate, Form form) {
        return hashOf(image, schema, form)
                .equals(Optional.of(hash(candidate.content().type(), form.text.apply(candidate.parsed()))));
    }

    /** Empty for an unreadable version from another registry, which must not hide the other versions. */
    private Optional<UUID> hashOf(RegistryImage image, SchemaVersion schema, Form form) {
        SchemaContent content = schema.content();
        try {
            return Optional.of(hash(
                    content.type(), form == Form.TEXT ? content.text() : form.text.apply(reader.read(image, schema))));
        } catch (Refused | InvalidSchema unreadable) {
            return Optional.empty();
        }
    }

    private static UUID hash(SchemaType type, String form) {
        return UUID.nameUUIDFromBytes((type + form).getBytes(StandardCharsets.UTF_8));
    }

    /** {@code hash} is null if it may change: the version cannot be read yet, or refers to the latest version of a subject. */
    private record Hashed(long digest, @Nullable UUID hash) {}

    /** The hashes of one form in one subject. */
    private static final class Hashes {
        private Map<Integer, Hashed> byVersion = new HashMap<>();
        private final Map<@Nullable UUID, List<Integer>> byHash = new HashMap<>();
        private int newest = Integer.MIN_VALUE;
        private long digest;

        synchronized List<Integer> find(
                SubjectVersions versions, UUID wanted, Function<SchemaVersion, Optional<UUID>> hashOf) {
            if (digest != versions.digest()) {
                versions.all().tailMap(newest, false).values().forEach(schema -> add(schema, hashed(schema, hashOf)));
            }
            if (digest != versions.digest()) {
                rebuild(versions, hashOf);
            }
            List<Integer> found = new ArrayList<>(byHash.getOrDefault(wanted, List.of()));
            byHash.getOrDefault(null, List.of()).stream()
                    .filter(version -> Optional.ofNullable(versions.all().get(version))
                            .flatMap(hashOf)
                            .equals(Optional.of(wanted)))
                    .forEach(found::add);
            return found;
        }

        /** A version was removed, or imported among the others. Those that have stayed are not parsed again. */
        private void rebuild(SubjectVersions versions, Function<SchemaVersion, Optional<UUID>> hashOf) {
            Map<Integer, Hashed> before = byVersion;
            byVersion = new HashMap<>();
            byHash.clear();
            newest = Integer.MIN_VALUE;
            digest = 0;
            for (SchemaVersion schema : versions.all().values()) {
                Hashed known = before.get(schema.version());
                boolean stayed = known != null && known.digest() == SubjectVersions.digestOf(schema);
                add(schema, known != null && stayed ? known : hashed(schema, hashOf));
            }
        }

        private static Hashed hashed(SchemaVersion schema, Function<SchemaVersion, Optional<UUID>> hashOf) {
            boolean moves = schema.content().references().stream().anyMatch(reference -> reference.version() == -1);
            return new Hashed(
                    SubjectVersions.digestOf(schema),
                    moves ? null : hashOf.apply(schema).orElse(null));
        }

        private void add(SchemaVersion schema, Hashed hashed) {
            byVersion.put(schema.version(), hashed);
            byHash.computeIfAbsent(hashed.hash(), _ -> new ArrayList<>(1)).add(schema.version());
            newest = schema.version();
            digest += hashed.digest();
        }
    }
}
