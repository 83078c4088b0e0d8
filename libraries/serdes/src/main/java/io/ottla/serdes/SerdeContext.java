package io.ottla.serdes;

import io.ottla.schemas.DataRules;
import io.ottla.schemas.Fingerprint;
import io.ottla.schemas.Incompatibility;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.ParsedSchema;
import io.ottla.schemas.Reference;
import io.ottla.schemas.SchemaLanguage;
import io.ottla.serdes.registry.Contexts;
import io.ottla.serdes.registry.RegisteredSchema;
import io.ottla.serdes.registry.RegistryClient;
import io.ottla.serdes.registry.SchemaDetails;
import io.ottla.serdes.registry.SchemaText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state of a configured serializer or deserializer: settings, registry client and parsed schemas. Thread-safe. */
public final class SerdeContext {
    private static final Logger log = LoggerFactory.getLogger(SerdeContext.class);

    private final SerdeSettings settings;
    private final SchemaLanguage language;
    private final RegistryClient registry;
    private final WriterSchemas writerSchemas;
    private final UnaryOperator<String> contextOfTopic;
    private final Map<String, Object> originals;
    private final boolean rulesDisabled;
    private final LruCache<SchemaText, ParsedSchema> parsed;
    private final LruCache<List<Object>, List<Incompatibility>> verdicts;

    SerdeContext(SerdeSettings settings, SchemaLanguage language) {
        this.settings = settings;
        this.language = language;
        this.contextOfTopic = ContextNaming.of(settings);
        this.originals = new HashMap<>(settings.originals());
        this.rulesDisabled = DataRules.allDisabled(originals);
        this.registry = Registries.of(settings);
        this.writerSchemas = new WriterSchemas(registry, settings);
        this.parsed = new LruCache<>(settings.getInt(SerdeSettings.CACHE_CAPACITY));
        this.verdicts = new LruCache<>(settings.getInt(SerdeSettings.CACHE_CAPACITY));
        List<String> ignored = IgnoredSettings.of(settings);
        if (!ignored.isEmpty()) {
            log.warn("these settings have no effect on Ottla's serializers: {}", ignored);
        }
    }

    /** The settings. */
    public SerdeSettings settings() {
        return settings;
    }

    /** The caching registry client. */
    public RegistryClient registry() {
        return registry;
    }

    /** The choice of writer schemas. */
    public WriterSchemas writerSchemas() {
        return writerSchemas;
    }

    /** The subject for writing a record, in the topic's context. */
    public String subject(String topic, @Nullable String recordName) {
        return Contexts.qualify(
                contextOfTopic.apply(topic), settings.naming().subject(topic, settings.isKey(), recordName));
    }

    /** Parses a schema with its references. Parsing is lenient, because older registries accepted invalid defaults. */
    public ParsedSchema parse(SchemaText schema) {
        return parsed.get(schema, this::parseUncached);
    }

    private ParsedSchema parseUncached(SchemaText schema) {
        if (!schema.kind().name().equals(language.type().name())) {
            throw new SerializationException("the schema is of type " + schema.kind() + ", not " + language.type()
                    + "; use that type's serializer");
        }
        return language.parse(schema.text(), SchemaSources.named(schema, registry), false);
    }

    /**
     * Checks that a chosen schema can read data of the record's own schema.
     *
     * @param ownKey identifies the own schema in the cache of verdicts
     * @return false if it cannot and the strict check is off
     * @throws SerializationException if it cannot and the strict check is on
     */
    public boolean checkCompatible(RegisteredSchema chosen, Object ownKey, Supplier<ParsedSchema> own) {
        List<Incompatibility> problems = incompatibilities(chosen, ownKey, own);
        if (!problems.isEmpty() && writerSchemas.isStrict()) {
            throw new SerializationException("the record's schema is incompatible with schema " + chosen.id() + ": "
                    + problems.get(0).description() + "; set " + writerSchemas.strictSetting()
                    + "=false to skip this check");
        }
        return problems.isEmpty();
    }

    /** Why a chosen schema cannot read data of the record's own schema. The result is cached under {@code ownKey}. */
    public List<Incompatibility> incompatibilities(RegisteredSchema chosen, Object ownKey, Supplier<ParsedSchema> own) {
        return verdicts.get(
                List.of(chosen.schema(), ownKey), _ -> parse(chosen.schema()).whyItCannotRead(own.get()));
    }

    /** Frames encoded data. Fails if the schema has a rule that writers must execute. */
    public byte[] frame(
            String subject, RegisteredSchema schema, @Nullable Headers headers, byte[] indexes, byte[] data) {
        requireNoRules(DataRules.WRITE, schema.id(), registry.details(subject, schema.id()));
        return WireFormat.write(settings, schema, headers, indexes, data);
    }

    /** The schema that a record was written with. */
    public SchemaText writerSchema(String topic, SchemaName name) {
        return name.text(registry, readSubject(topic));
    }

    /** Whether a record's schema was registered at {@code ottla.version} 1. */
    public boolean isFromLevel1(String topic, SchemaName name) {
        SchemaText schema = writerSchema(topic, name);
        SchemaDetails details = details(topic, name);
        List<Reference> references = schema.references().stream()
                .map(reference -> new Reference(reference.name(), reference.subject(), reference.version()))
                .toList();
        return Fingerprint.of(language.type(), schema.text(), references, details.metadata(), details.ruleSet())
                .equals(details.guid());
    }

    /** Fails if the schema has a rule that readers must execute. */
    void requireReadable(String topic, SchemaName name) {
        if (!rulesDisabled) {
            requireNoRules(DataRules.READ, name, details(topic, name));
        }
    }

    private SchemaDetails details(String topic, SchemaName name) {
        return name instanceof SchemaName.Id id
                ? registry.details(readSubject(topic), id.id())
                : registry.details(((SchemaName.Guid) name).guid());
    }

    /** For reading, the subject only selects the context of an id. */
    private String readSubject(String topic) {
        return Contexts.qualify(
                contextOfTopic.apply(topic), SubjectNaming.TOPIC.subject(topic, settings.isKey(), null));
    }

    private void requireNoRules(DataRules rules, Object schema, SchemaDetails details) {
        rules.firstRequired(details.ruleSet(), originals).ifPresent(rule -> {
            throw new SerializationException(
                    "schema " + schema + " has " + rule
                            + ", which Ottla's serializers cannot execute; use a serializer that has the executor, or skip the rule with rule.executors.NAME.disabled=true");
        });
    }
}
