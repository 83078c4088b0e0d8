package io.ottla.registry.state;

import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.ParsedSchema;
import io.ottla.schemas.Reference;
import io.ottla.schemas.SchemaLanguage;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.avro.AvroLanguage;
import io.ottla.schemas.avro.AvroParseCost;
import io.ottla.schemas.json.JsonSchemaLanguage;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses schemas with their references and caches the results. Thread-safe. */
public final class SchemaReader {
    private static final int CACHED = 500;

    private final LruCache<Key, ParsedSchema> cache =
            SchemaMemory.cache(CACHED, 1, (key, parsed) -> SchemaMemory.parsed(key.text(), key.references()));

    /** The index that all lookups share. */
    final FormIndex forms = new FormIndex(this);

    private record Key(SchemaType type, String text, List<NamedSchema> references, boolean strict) {}

    /**
     * Parses a stored schema leniently.
     *
     * @throws Refused if it cannot be understood: another registry may have let it through
     */
    public ParsedSchema read(RegistryImage image, SchemaVersion schema) {
        return read(image, schema.subject().context(), schema.content(), false);
    }

    /**
     * Everything that a schema of the log refers to, directly or not, by the names it is called; what others refer to comes
     * first.
     *
     * @throws Refused if something is missing
     */
    public List<NamedSchema> references(RegistryImage image, SchemaVersion schema) {
        List<NamedSchema> references = references(image, schema.subject().context(), schema.content());
        SchemaMemory.requireParsable(SchemaMemory.parsed(schema.content().text(), references));
        return references;
    }

    /**
     * Parses a new schema strictly. Its references must not be soft-deleted.
     *
     * @throws Refused with 42201
     */
    ParsedSchema readNew(RegistryImage image, SubjectName subject, SchemaContent content) {
        for (Reference reference : content.references()) {
            SchemaVersion found = target(image, subject.context(), reference);
            if (found.deleted()) {
                throw missing(reference);
            }
        }
        return read(image, subject.context(), content, true);
    }

    ParsedSchema read(RegistryImage image, String context, SchemaContent content, boolean strict) {
        List<NamedSchema> references = references(image, context, content);
        Key key = new Key(content.type(), content.text(), references, strict);
        return cache.get(key, _ -> parse(content, references, strict));
    }

    private static ParsedSchema parse(SchemaContent content, List<NamedSchema> references, boolean strict) {
        SchemaMemory.requireParsable(SchemaMemory.parsed(content.text(), references));
        try {
            if (content.type() == SchemaType.AVRO) {
                AvroParseCost.check(content.text(), references);
            }
            return language(content.type()).parse(content.text(), references, strict);
        } catch (InvalidSchema e) {
            throw Refused.invalidSchema(String.valueOf(e.getMessage()));
        }
    }

    private static SchemaLanguage language(SchemaType type) {
        return switch (type) {
            case AVRO -> new AvroLanguage();
            case JSON -> new JsonSchemaLanguage();
            case PROTOBUF -> new ProtobufLanguage();
        };
    }

    private static List<NamedSchema> references(RegistryImage image, String context, SchemaContent content) {
        try {
            return NamedSchema.collect(content.type(), new Stored(image, context, content));
        } catch (InvalidSchema e) {
            throw Refused.invalidSchema(String.valueOf(e.getMessage()));
        }
    }

    private record Stored(RegistryImage image, String context, SchemaContent content) implements NamedSchema.Source {
        @Override
        public String text() {
            return content.text();
        }

        @Override
        public Map<String, Stored> references() {
            Map<String, Stored> targets = new LinkedHashMap<>();
            for (Reference reference : content.references()) {
                SchemaVersion target = target(image, context, reference);
                if (target.content().type() != content.type()) {
                    throw Refused.invalidSchema("reference " + reference.name() + " is to a schema of type "
                            + target.content().type() + ", not " + content.type());
                }
                targets.putIfAbsent(
                        reference.name(), new Stored(image, target.subject().context(), target.content()));
            }
            return targets;
        }
    }

    private static SchemaVersion target(RegistryImage image, String context, Reference reference) {
        return image.version(image.target(context, reference)).orElseThrow(() -> missing(reference));
    }

    private static Refused missing(Reference reference) {
        return Refused.invalidSchema("No schema reference found for subject \"" + reference.subject()
                + "\" and version " + reference.version());
    }
}
