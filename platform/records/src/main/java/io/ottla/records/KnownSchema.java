package io.ottla.records;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.records.codec.CodecCache;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.JsonData;
import io.ottla.records.codec.PlainCodec;
import io.ottla.schemas.DataRules;
import io.ottla.schemas.Framing;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.UnfitData;
import io.ottla.schemas.avro.AvroMeaningRules;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A parsed schema of the registry, which reads and writes keys and values. Thread-safe. */
public final class KnownSchema {
    private final SchemaCatalog.Entry entry;
    private final PlainCodec codec;

    /**
     * Parses the schema, unless this process has done so.
     *
     * @throws SchemaCatalog.Missing if it cannot be parsed
     */
    public KnownSchema(SchemaCatalog.Entry entry) {
        this.entry = entry;
        try {
            codec = CodecCache.of(entry.type(), entry.text(), entry.references(), entry.fromLevel1());
        } catch (InvalidSchema invalid) {
            throw new SchemaCatalog.Missing("schema " + entry.id() + " cannot be read: " + invalid.getMessage());
        }
    }

    /**
     * The schema's id, followed by the data.
     *
     * @param message the Protobuf message; null for the first of the file
     * @throws UnfitData with the path of a field that does not fit
     */
    public byte[] write(JsonNode data, @Nullable String message) {
        return rewrite(data, message, this);
    }

    /** Like {@link #write}, but for data that was shown with {@code former}. The data stays in the branches of its unions. */
    public byte[] rewrite(JsonNode data, @Nullable String message, KnownSchema former) {
        requireNoRule(DataRules.WRITE);
        try {
            var plain = new PlainCodec.Data(data, message);
            boolean same = former.entry.id() == entry.id();
            return Framing.withId(entry.id(), same ? codec.write(plain) : codec.rewrite(plain, former.codec));
        } catch (InvalidSchema invalid) {
            throw new UnfitData("schema " + entry.id() + " cannot check data: " + invalid.getMessage());
        }
    }

    /** Data that shows the fields of a Protobuf message, or with null those of the usual record. */
    public String sample(@Nullable String message) {
        return JsonData.text(message == null ? codec.sample() : codec.sample(message));
    }

    /** A sentence for each part of the schema that has no effect, although it seems to have one. */
    public List<String> warnings() {
        return entry.type() == SchemaType.AVRO ? AvroMeaningRules.ignored(entry.text()) : List.of();
    }

    /** Reads and writes the bytes behind the schema's id. Its caller checks {@link #ruleInTheWay}. */
    public PlainCodec codec() {
        return codec;
    }

    /** Its id, and its version in this subject or else in another. */
    public Payload.Source source(String subject, @Nullable String message) {
        SortedMap<String, Integer> versions = entry.versions();
        String named =
                isIn(subject) ? subject : versions.keySet().stream().findFirst().orElse(null);
        return new Payload.Source(entry.id(), named, named == null ? null : versions.get(named), message);
    }

    /** The length of its text and of those that it refers to. */
    long chars() {
        return entry.text().length()
                + entry.references().stream()
                        .mapToLong(one -> one.text().length())
                        .sum();
    }

    /** Whether both give the same bytes the same meaning. */
    boolean isLike(KnownSchema other) {
        return entry.text().equals(other.entry.text()) && entry.references().equals(other.entry.references());
    }

    boolean isIn(String subject) {
        return entry.versions().containsKey(subject);
    }

    /**
     * Whether readers of a subject cannot expect this data: its schema is of another kind, or is another topic's type that the subject's
     * newest schema does not mention. A subject that is named after a record may serve any topic.
     */
    boolean isForeign(String subject, KnownSchema newest, Payload data) {
        Set<String> subjects = entry.versions().keySet();
        if (subjects.stream().anyMatch(own -> own.equals(subject) || own.endsWith(":" + subject))) {
            return false;
        }
        if (entry.type() != newest.entry.type()) {
            return true;
        }
        return !subjects.isEmpty()
                && subjects.stream().allMatch(own -> own.endsWith("-value") || own.endsWith("-key"))
                && newest.codec.recordName().isPresent()
                && Optional.ofNullable(data.schema())
                        .map(Payload.Source::message)
                        .or(codec::recordName)
                        .filter(name -> !newest.mentions(name))
                        .isPresent();
    }

    private boolean mentions(String type) {
        Pattern word =
                Pattern.compile("(?<!\\w)" + Pattern.quote(type.substring(type.lastIndexOf('.') + 1)) + "(?!\\w)");
        return word.matcher(entry.text()).find()
                || entry.references().stream()
                        .anyMatch(one -> word.matcher(one.text()).find());
    }

    /** With {@code checks}, data that breaks its schema has a problem. */
    Payload read(String subject, ByteBuffer data, int size, DecodeLimit limit, boolean checks) {
        requireNoRule(DataRules.READ);
        ByteBuffer whole = data.duplicate();
        PlainCodec.Data read = codec.read(data, limit);
        String format = entry.type() == SchemaType.JSON
                ? "jsonschema"
                : entry.type().name().toLowerCase(Locale.ROOT);
        Payload shown = Payload.of(format, size, read, source(subject, read.message()), limit);
        try {
            if (checks && entry.type() == SchemaType.JSON) {
                codec.write(read);
            }
            if (checks && entry.type() == SchemaType.AVRO) {
                return codec.misfit(whole, limit, false).map(shown::withProblem).orElse(shown);
            }
            return shown;
        } catch (UnfitData | InvalidSchema refusal) {
            return shown.withProblem(String.valueOf(refusal.getMessage()));
        }
    }

    /** A sentence if the schema has a rule that Ottla cannot execute. */
    public Optional<String> ruleInTheWay(DataRules rules) {
        return rules.firstRequired(entry.ruleSet(), Map.of())
                .map(rule ->
                        "schema " + entry.id() + " has " + rule + ", which only a client with its executor can follow");
    }

    private void requireNoRule(DataRules rules) {
        ruleInTheWay(rules).ifPresent(why -> {
            throw new UnfitData(why);
        });
    }
}
