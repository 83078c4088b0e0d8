package io.ottla.console.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.records.Correction;
import io.ottla.records.Format;
import io.ottla.records.KnownSchema;
import io.ottla.records.RecordDecoder;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.codec.Bytes;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.JsonData;
import io.ottla.schemas.Framing;
import io.ottla.schemas.UnfitData;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * A record that somebody has typed, or edited from another.
 *
 * @param partition null for that of the source if topic and key are the same, else for the one that the key chooses
 * @param headers null for those of the source
 * @param source the record that it was edited from
 */
public record RecordDraft(
        @Nullable Integer partition,
        @Nullable Part key,
        @Nullable Part value,
        @Nullable List<TypedHeader> headers,
        @Nullable Place source) {
    /** Larger keys and values are not decoded with their schema. */
    public static final int MAX_DECODED_MIB = 1;

    /**
     * A key or a value.
     *
     * @param format {@code schema}, {@code json}, {@code base64}, {@code same} for the bytes of the source, or a {@link Format}
     * @param schemaId chooses the schema in place of the subject's newest
     * @param version chooses that version of the subject instead
     */
    public record Part(
            @Nullable String format,
            @Nullable String text,
            @Nullable String subject,
            @Nullable Integer schemaId,
            @Nullable String message,
            @Nullable Integer version) {}

    /** A header with a text, or with {@code same} the source's header at that index, from 0. */
    public record TypedHeader(
            @Nullable String name,
            @Nullable String text,
            @Nullable Integer same) {}

    /** Where a record is. */
    public record Place(@Nullable String topic, int partition, long offset) {}

    /**
     * The record to send.
     *
     * @throws UnfitData if a part is not of its format
     */
    public ProducerRecord<byte @Nullable [], byte @Nullable []> encode(
            String topic, SchemaCatalog schemas, Optional<ConsumerRecord<byte[], byte[]>> original) {
        Correction correction =
                new Correction(topic, new RecordDecoder(Format.SCHEMA, Format.SCHEMA, schemas, MAX_DECODED_MIB));
        RecordHeaders written = new RecordHeaders();
        if (headers == null) {
            original.ifPresent(record -> record.headers().forEach(written::add));
        }
        Header[] former = original.map(record -> record.headers().toArray()).orElse(new Header[0]);
        for (TypedHeader header : headers == null ? List.<TypedHeader>of() : headers) {
            written.add(header(header, former));
        }
        byte[] keyBytes = encode(true, correction, schemas, original, written);
        Integer kept =
                original.map(record -> correction.partition(record, keyBytes)).orElse(null);
        return new ProducerRecord<>(
                topic,
                partition == null ? kept : partition,
                keyBytes,
                encode(false, correction, schemas, original, written),
                written);
    }

    private byte @Nullable [] encode(
            boolean isKey,
            Correction correction,
            SchemaCatalog schemas,
            Optional<ConsumerRecord<byte[], byte[]>> original,
            RecordHeaders written) {
        Part part = isKey ? key : value;
        String naming = Framing.header(isKey);
        try {
            if (part != null && ("same".equals(part.format()) || (isKey && isSameKey(part, correction, original)))) {
                ConsumerRecord<byte[], byte[]> record =
                        original.orElseThrow(() -> new UnfitData("The format 'same' needs a source"));
                Header kept = record.headers().lastHeader(naming);
                if (kept != null && headers != null) {
                    written.remove(naming).add(kept);
                }
                return isKey ? record.key() : record.value();
            }
            if (part != null && "schema".equals(part.format())) {
                original.map(correction.decoder()::show)
                        .map(shown -> isKey ? shown.key() : shown.value())
                        .ifPresent(former -> Correction.requireWhole(former.omitted()));
            }
            // That header would name the schema of the former bytes.
            written.remove(naming);
            return part == null ? null : bytes(part, correction.topic() + (isKey ? "-key" : "-value"), schemas);
        } catch (UnfitData | SchemaCatalog.Missing refusal) {
            throw new UnfitData((isKey ? "Key: " : "Value: ") + refusal.getMessage());
        }
    }

    /** @throws UnfitData if the value is plain JSON that breaks the newest schema of its subject */
    public void requirePlainValueFits(SchemaCatalog schemas) {
        if (value != null && "json".equals(value.format()) && value.subject() != null) {
            try {
                encoded(value, json(Objects.requireNonNullElse(value.text(), "")), value.subject(), schemas);
            } catch (UnfitData misfit) {
                throw new UnfitData("Value: " + misfit.getMessage());
            } catch (SchemaCatalog.Missing unknown) {
                // The caller has nothing to add then.
            }
        }
    }

    private static boolean isSameKey(
            Part part, Correction correction, Optional<ConsumerRecord<byte[], byte[]>> original) {
        return "schema".equals(part.format())
                && part.version() == null
                && original.filter(record -> correction.keepsKey(
                                record, json(Objects.requireNonNullElse(part.text(), "")), part.subject()))
                        .isPresent();
    }

    private static Header header(@Nullable TypedHeader typed, Header[] former) {
        if (typed != null && typed.same() != null) {
            if (typed.same() < 0 || typed.same() >= former.length) {
                throw new UnfitData("The source has no header " + typed.same());
            }
            return former[typed.same()];
        }
        if (typed == null || typed.name() == null) {
            throw new UnfitData("A header needs a name");
        }
        return new RecordHeader(
                typed.name(), typed.text() == null ? null : typed.text().getBytes(UTF_8));
    }

    private static SchemaCatalog.Entry schema(Part part, String subject, SchemaCatalog schemas) {
        if (part.version() != null) {
            return schemas.version(subject, part.version());
        }
        return part.schemaId() == null ? schemas.latest(subject) : schemas.byId(subject, part.schemaId());
    }

    private static byte[] encoded(Part part, JsonNode data, String subject, SchemaCatalog schemas) {
        KnownSchema chosen = new KnownSchema(schema(part, subject, schemas));
        return part.version() == null || part.schemaId() == null
                ? chosen.write(data, part.message())
                : chosen.rewrite(data, part.message(), new KnownSchema(schemas.byId(subject, part.schemaId())));
    }

    private static JsonNode json(String text) {
        DecodeLimit.OF_NODE.requireTreeFits(text.getBytes(UTF_8));
        return JsonData.require(text);
    }

    private static byte[] bytes(Part part, String usualSubject, SchemaCatalog schemas) {
        String text = Objects.requireNonNullElse(part.text(), "");
        String format = Objects.requireNonNullElse(part.format(), "text");
        String subject = Objects.requireNonNullElse(part.subject(), usualSubject);
        return switch (format) {
            case "schema" -> encoded(part, json(text), subject, schemas);
            case "json" -> JsonData.text(json(text)).getBytes(UTF_8);
            case "base64" -> Bytes.of(JsonData.NODES.objectNode().put("base64", text.replaceAll("\\s", "")), "");
            default ->
                Format.labelled(format)
                        .orElseThrow(() -> new UnfitData("there is no format " + format))
                        .write(text);
        };
    }
}
