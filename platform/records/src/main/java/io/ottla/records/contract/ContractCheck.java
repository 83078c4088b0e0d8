package io.ottla.records.contract;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.limits.records.OversizedRecord;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.SchemaCatalog.Entry;
import io.ottla.records.SchemaCatalog.Version;
import io.ottla.records.codec.CodecCache;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.PlainCodec;
import io.ottla.records.contract.Breach.Cause;
import io.ottla.records.contract.Contract.Strategy;
import io.ottla.schemas.Framing;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.UnfitData;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Judges records by a contract. It remembers the catalog's answers, and passes its {@code Unavailable} on. One thread. */
public final class ContractCheck {
    private static final int REMEMBERED_SCHEMAS = 128;

    /** Plain JSON is tried with so many versions, and a new contract too. That bounds the work for each (safety rule X1). */
    private static final int TRIED_VERSIONS = 100;

    private final Contract contract;
    private final SchemaCatalog catalog;
    private final DecodeLimit limit;
    private final Consumer<SchemaId> admitted;
    private final LruCache<SchemaId, Rule> rules = new LruCache<>(REMEMBERED_SCHEMAS);
    private @Nullable List<Entry> jsonVersions;

    /** What holds for the data behind one schema's id. */
    private interface Rule {
        Optional<Breach> judge(ByteBuffer data);
    }

    /** {@code admitted} is told of the schemas that are found in the right subject. */
    public ContractCheck(Contract contract, SchemaCatalog catalog, DecodeLimit limit, Consumer<SchemaId> admitted) {
        this.contract = contract;
        this.catalog = catalog;
        this.limit = limit;
        this.admitted = admitted;
    }

    /** Why a schema that the contract would check content by cannot be used; empty if all can. Soft-deleted versions do not count. */
    public Optional<String> findUncheckable() {
        return Stream.of(
                        contract.content() && contract.keys() == Strategy.TOPIC ? topicSubject(true) : "",
                        contract.content() && contract.values() == Strategy.TOPIC ? topicSubject(false) : "",
                        contract.jsonSubject())
                .filter(subject -> !subject.isEmpty())
                .map(catalog::aliased)
                .flatMap(subject -> newest(subject, false, triedVersions()).stream()
                        .flatMap(version -> whyUncheckable(subject, version).stream()))
                .findFirst();
    }

    private Optional<String> whyUncheckable(String subject, Version version) {
        try {
            Entry schema = catalog.byId(subject, version.id());
            if (!isEncoded(schema)) {
                codec(schema).requireCheckable();
            }
            return Optional.empty();
        } catch (InvalidSchema unusable) {
            return Optional.of("Version " + version.number() + " of subject " + subject + " cannot check records: "
                    + unusable.getMessage() + ". Register a mended version, and delete that one.");
        }
    }

    /** The first thing that is wrong with a record. A tombstone passes with any key, so that every key can be deleted. */
    public Optional<Breach> judge(ConsumerRecord<byte[], byte[]> record) {
        if (record instanceof OversizedRecord oversized) {
            return Optional.of(new Breach(
                    Cause.UNCHECKABLE,
                    "The record takes " + oversized.bytes() + " bytes when it is decompressed, too many to check;"
                            + " send it uncompressed, or raise the heap in OTTLA_HEAP_OPTS",
                    false));
        }
        if (record.value() == null) {
            return Optional.empty();
        }
        Optional<Breach> ofKey = record.key() == null ? Optional.empty() : judge(record, true, record.key());
        return ofKey.isPresent() ? ofKey : judge(record, false, record.value());
    }

    private Optional<Breach> judge(ConsumerRecord<byte[], byte[]> record, boolean key, byte[] bytes) {
        Strategy strategy = key ? contract.keys() : contract.values();
        boolean mayBeJson = !key && !contract.jsonSubject().isEmpty();
        try {
            if (strategy == null) {
                return mayBeJson ? judgeJson(bytes) : Optional.empty();
            }
            Header header = record.headers().lastHeader(Framing.header(key));
            ByteBuffer data = ByteBuffer.wrap(Framing.join(header == null ? null : header.value(), bytes));
            SchemaId id = SchemaId.read(key, data);
            if (id != null) {
                return rules.get(id, first -> ruleOf(id, strategy)).judge(data);
            }
            return mayBeJson
                    ? judgeJson(bytes)
                    : breach(
                            Cause.NO_SCHEMA,
                            key,
                            "names no schema" + (strategy == Strategy.TOPIC ? " of subject " + topicSubject(key) : "")
                                    + "; write it with a serializer of the schema registry");
        } catch (InvalidSchema unusable) {
            return breach(Cause.UNCHECKABLE, key, "has a schema that cannot be used: " + unusable.getMessage());
        }
    }

    private Rule ruleOf(SchemaId id, Strategy strategy) {
        String ofTopic = topicSubject(id.key());
        Entry schema;
        try {
            String asked = catalog.aliased(ofTopic);
            schema = id.guid() == null ? catalog.byId(asked, id.id()) : catalog.byGuid(asked, id.guid());
        } catch (SchemaCatalog.Missing missing) {
            requireAllowed(missing);
            String wanted = strategy == Strategy.TOPIC ? "; it needs one of subject " + ofTopic : "";
            return always(
                    breach(Cause.UNKNOWN_SCHEMA, id.key(), "names " + id + ", which the registry lacks" + wanted));
        }
        List<String> subjects = strategy == Strategy.TOPIC ? List.of(ofTopic) : recordSubjects(schema, strategy);
        List<String> holding =
                subjects.stream().flatMap(one -> holding(one, schema)).toList();
        if (holding.isEmpty()) {
            String why = subjects.isEmpty()
                    ? "has no record name for the subject name strategy"
                    : "is not in subject " + subjects.get(0);
            return always(breach(Cause.WRONG_SUBJECT, id.key(), "names " + id + ", which " + why));
        }
        Optional<String> subject =
                holding.stream().filter(one -> isRecent(one, schema)).findFirst();
        if (subject.isEmpty()) {
            return always(breach(
                    Cause.OLD_VERSION,
                    id.key(),
                    "names " + id + ", which is version " + schema.versions().get(holding.get(0)) + " of subject "
                            + holding.get(0) + "; the topic takes only its newest "
                            + (contract.versions() == 1 ? "version" : contract.versions() + " versions")));
        }
        admitted.accept(id);
        if (!contract.content() || isEncoded(schema)) {
            return always(Optional.empty());
        }
        PlainCodec codec = codec(schema);
        String what = id + " of subject " + subject.get();
        return data -> judgeContent(codec, data, id.key(), what);
    }

    private static Rule always(Optional<Breach> verdict) {
        return data -> verdict;
    }

    /** A user who may not see a schema cannot conclude that it is missing (safety rule R12). */
    private static void requireAllowed(SchemaCatalog.Missing missing) {
        if (missing.isDenied()) {
            throw new SchemaCatalog.Unavailable(String.valueOf(missing.getMessage()), missing);
        }
    }

    private String topicSubject(boolean key) {
        return contract.topic() + (key ? "-key" : "-value");
    }

    /** A Protobuf file may be registered under the name of any of its messages. */
    private List<String> recordSubjects(Entry schema, Strategy strategy) {
        PlainCodec codec = codec(schema);
        List<String> names = schema.type() == SchemaType.PROTOBUF
                ? codec.messages()
                : codec.recordName().stream().toList();
        String prefix = strategy == Strategy.TOPIC_RECORD ? contract.topic() + "-" : "";
        return names.stream().map(name -> prefix + name).toList();
    }

    /** The subjects of this name that have the schema. Deserializers also find it under the name in another context. */
    private Stream<String> holding(String subject, Entry schema) {
        String meant = catalog.aliased(subject);
        return Stream.concat(
                Stream.of(meant).filter(own -> schema.versions().containsKey(own)),
                schema.versions().subMap(":.", ":/").keySet().stream()
                        .filter(other ->
                                other.substring(other.indexOf(':', 1) + 1).equals(meant)));
    }

    private boolean isRecent(String subject, Entry schema) {
        return contract.versions() == 0
                || newest(subject, false, contract.versions()).stream()
                        .anyMatch(version -> Objects.equals(
                                version.number(), schema.versions().get(subject)));
    }

    /** Empty for a subject that the registry lacks. */
    private List<Version> newest(String subject, boolean deletedToo, int most) {
        try {
            return catalog.newest(subject, deletedToo, most);
        } catch (SchemaCatalog.Missing missing) {
            requireAllowed(missing);
            return List.of();
        }
    }

    /** Whether serializers encrypt or encode the data after they have checked it. Encrypted fields stay valid Avro and Protobuf. */
    private static boolean isEncoded(Entry schema) {
        JsonNode rules = schema.ruleSet();
        return rules != null
                && (!rules.path("encodingRules").isEmpty()
                        || (schema.type() == SchemaType.JSON
                                && rules.findValuesAsText("type").contains("ENCRYPT")));
    }

    private Optional<Breach> judgeContent(PlainCodec codec, ByteBuffer data, boolean key, String schema) {
        try {
            return codec.misfit(data, limit, contract.formats())
                    .flatMap(why -> breach(Cause.CONTENT, key, "does not fit " + schema + ". " + why));
        } catch (UnfitData tooCostly) {
            return breach(Cause.UNCHECKABLE, key, "cannot be checked by " + schema + ": " + tooCostly.getMessage());
        }
    }

    /** Any version may admit the value, as if the value named it. The newest gives the reason. */
    private Optional<Breach> judgeJson(byte[] bytes) {
        Breach first = null;
        for (Entry schema : jsonVersions()) {
            String what = "schema " + schema.id() + " of subject " + contract.jsonSubject();
            Optional<Breach> found = judgeContent(codec(schema), ByteBuffer.wrap(bytes), false, what);
            if (found.isEmpty() || found.get().cause() == Cause.UNCHECKABLE) {
                return found;
            }
            first = first == null ? found.get() : first;
        }
        return first == null
                ? breach(
                        Cause.UNKNOWN_SCHEMA,
                        false,
                        "is bound to subject " + contract.jsonSubject() + ", which has no JSON Schema")
                : Optional.of(new Breach(first.cause(), first.message(), true));
    }

    private List<Entry> jsonVersions() {
        if (jsonVersions == null) {
            String subject = catalog.aliased(contract.jsonSubject());
            jsonVersions = newest(subject, contract.versions() == 0, triedVersions()).stream()
                    .map(version -> catalog.byId(subject, version.id()))
                    .filter(schema -> schema.type() == SchemaType.JSON)
                    .toList();
        }
        return jsonVersions;
    }

    private int triedVersions() {
        return contract.versions() == 0 ? TRIED_VERSIONS : Math.min(TRIED_VERSIONS, contract.versions());
    }

    private static PlainCodec codec(Entry schema) {
        return CodecCache.of(schema.type(), schema.text(), schema.references(), schema.fromLevel1());
    }

    private static Optional<Breach> breach(Cause cause, boolean key, String what) {
        boolean ofRegistry =
                cause == Cause.UNKNOWN_SCHEMA || cause == Cause.WRONG_SUBJECT || cause == Cause.OLD_VERSION;
        return Optional.of(new Breach(cause, (key ? "The key " : "The value ") + what, ofRegistry));
    }
}
