package io.ottla.registry.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.registry.state.LogEntry;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.registry.state.SubjectName;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.SchemaType;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The records of {@code _schemas}: JSON with members in a fixed order, so that equal keys are equal bytes, as compaction and the
 * tools that mirror the topic need it.
 *
 * <pre>
 * {"keytype":"SCHEMA","subject":s,"version":n,"magic":1}   the schema, or null when it is gone for good
 * {"keytype":"CONFIG","subject":s,"magic":0}               the configuration of s (null: of everything), or null
 * {"keytype":"MODE","subject":s,"magic":0}                 the mode of s (null: of everything), or null
 * {"keytype":"DELETE_SUBJECT","subject":s,"magic":0}       {"subject":s,"version":n}: deleted softly up to n
 * {"keytype":"CLEAR_SUBJECT","subject":s,"magic":0}        {"subject":s}: what was deleted softly is gone
 * {"keytype":"CONTEXT","tenant":"default","context":c,"magic":0}
 * {"keytype":"NOOP","magic":0}                             null, or {"highestIds":{c:n}}, which other tools pass over
 * </pre>
 */
final class RecordFormat {
    private static final int SCHEMA_MAGIC = 1;
    private static final int OTHER_MAGIC = 0;

    private RecordFormat() {}

    /**
     * Key and value of one record.
     *
     * @param value null says that what the key names is gone
     */
    record Encoded(String key, @Nullable String value) {
        /** How long both are. */
        long bytes() {
            String text = value == null ? "" : value;
            return (long) Utils.utf8Length(key) + Utils.utf8Length(text);
        }
    }

    static Encoded encode(LogEntry entry) {
        return switch (entry) {
            case LogEntry.SchemaPut put ->
                encoded(schemaKey(put.schema().subject(), put.schema().version()), SchemaValue.of(put.schema()));
            case LogEntry.SchemaRemoved removed ->
                encoded(schemaKey(removed.key().subject(), removed.key().version()), null);
            case LogEntry.SubjectDeleted deleted -> {
                ObjectNode value = JsonText.object();
                value.put("subject", deleted.subject().qualified()).put("version", deleted.version());
                yield encoded(key("DELETE_SUBJECT", deleted.subject().qualified()), value);
            }
            case LogEntry.SubjectCleared cleared -> {
                String subject = cleared.subject().qualified();
                yield encoded(key("CLEAR_SUBJECT", subject), JsonText.object().put("subject", subject));
            }
            case LogEntry.ConfigPut put -> {
                ObjectNode value = JsonText.object();
                value.put("subject", scope(put.scope()));
                put.config().inOrder((field, content) -> value.set(field, content));
                yield encoded(key("CONFIG", scope(put.scope())), value);
            }
            case LogEntry.ConfigRemoved removed -> encoded(key("CONFIG", scope(removed.scope())), null);
            case LogEntry.ModePut put -> {
                ObjectNode value = JsonText.object();
                value.put("subject", scope(put.scope())).put("mode", put.mode().name());
                yield encoded(key("MODE", scope(put.scope())), value);
            }
            case LogEntry.ModeRemoved removed -> encoded(key("MODE", scope(removed.scope())), null);
            default -> encodeOther(entry);
        };
    }

    /**
     * The records that write an entry. Confluent's keys of the global settings lack the subject that is null in ours. Compaction compares
     * bytes, so a removal needs a tombstone for each form.
     */
    static List<Encoded> recordsOf(LogEntry entry) {
        Encoded own = encode(entry);
        String theirs = own.key().replace(",\"subject\":null,", ",");
        return own.value() == null && !theirs.equals(own.key())
                ? List.of(new Encoded(theirs, null), own)
                : List.of(own);
    }

    private static Encoded encodeOther(LogEntry entry) {
        if (entry instanceof LogEntry.ContextPut put) {
            ObjectNode value = JsonText.object();
            value.put("tenant", "default").put("context", put.context());
            return encoded(contextKey(put.context()), value);
        } else if (entry instanceof LogEntry.ContextRemoved removed) {
            return encoded(contextKey(removed.context()), null);
        }
        ObjectNode value = JsonText.object();
        ObjectNode highest = value.putObject("highestIds");
        ((LogEntry.IdsUsed) entry).highest().forEach(highest::put);
        return encoded(JsonText.object().put("keytype", "NOOP").put("magic", OTHER_MAGIC), value);
    }

    /**
     * What a record says; nothing if it says nothing, such as a mark of another registry.
     *
     * @throws InvalidSchema if it is none of the registry's records
     */
    static Optional<LogEntry> decode(@Nullable String key, @Nullable String value, long timestamp) {
        if (key == null) {
            throw new InvalidSchema("a record without a key");
        }
        JsonNode name = JsonText.parse(key);
        Optional<JsonNode> content =
                Optional.ofNullable(value).map(JsonText::parse).filter(JsonNode::isObject);
        return EntryParser.read(name, content, timestamp);
    }

    /** Like {@link #decode}, but empty for a record that is not the registry's. The registry skips such a record too, and warns of it. */
    static Optional<LogEntry> decodeIfOwn(String key, @Nullable String value) {
        try {
            return decode(key, value, 0);
        } catch (InvalidSchema | IllegalArgumentException foreign) {
            return Optional.empty();
        }
    }

    private static @Nullable String scope(SubjectName scope) {
        return scope.equals(SubjectName.GLOBAL) ? null : scope.qualified();
    }

    private static ObjectNode schemaKey(SubjectName subject, int version) {
        return JsonText.object()
                .put("keytype", "SCHEMA")
                .put("subject", subject.qualified())
                .put("version", version)
                .put("magic", SCHEMA_MAGIC);
    }

    private static ObjectNode key(String type, @Nullable String subject) {
        return JsonText.object().put("keytype", type).put("subject", subject).put("magic", OTHER_MAGIC);
    }

    private static ObjectNode contextKey(String context) {
        return JsonText.object()
                .put("keytype", "CONTEXT")
                .put("tenant", "default")
                .put("context", context)
                .put("magic", OTHER_MAGIC);
    }

    private static Encoded encoded(JsonNode key, @Nullable JsonNode value) {
        return new Encoded(JsonText.compact(key), value == null ? null : JsonText.compact(value));
    }

    /** The value of a schema's record. */
    private static final class SchemaValue {
        private SchemaValue() {}

        static ObjectNode of(SchemaVersion schema) {
            ObjectNode value = JsonText.object();
            value.put("subject", schema.subject().qualified());
            value.put("version", schema.version());
            value.put("id", schema.id());
            value.put("guid", schema.guid().toString());
            if (schema.content().type() != SchemaType.AVRO) {
                value.put("schemaType", schema.content().type().name());
            }
            if (!schema.content().references().isEmpty()) {
                ArrayNode references = value.putArray("references");
                schema.content()
                        .references()
                        .forEach(reference -> references
                                .addObject()
                                .put("name", reference.name())
                                .put("subject", reference.subject())
                                .put("version", reference.version()));
            }
            if (schema.content().metadata() != null) {
                value.set("metadata", schema.content().metadata());
            }
            if (schema.content().ruleSet() != null) {
                value.set("ruleSet", schema.content().ruleSet());
            }
            value.put("schema", schema.content().text());
            value.put("deleted", schema.deleted());
            return value;
        }
    }
}
