package io.ottla.server.cli.records;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.records.Correction;
import io.ottla.records.DeadLetters;
import io.ottla.records.codec.JsonData;
import io.ottla.records.exchange.JsonLines;
import io.ottla.records.exchange.LineEdits;
import io.ottla.schemas.UnfitData;
import io.ottla.server.cli.command.UsageError;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code produce} for lines that are whole records, as {@code tail --json} prints them. */
final class ReplayOptions {
    @Option(
            names = "--json",
            description = "Each line is a record with key, value and headers, as 'tail --json' prints it.")
    private boolean json;

    @Option(
            names = "--keep-partition",
            description =
                    "With --json: write each record to the partition that its line names. A record that is still in TOPIC keeps it anyway.")
    private boolean keepPartition;

    @Option(names = "--keep-time", description = "With --json: keep the timestamps.")
    private boolean keepTime;

    @Option(
            names = "--send-back",
            description =
                    "With --json: the records are dead letters. Send those that came from TOPIC back to their partitions, without the headers of the failure.")
    private boolean sendBack;

    /** Whether lines are whole records. */
    boolean isOn() {
        if (!json && (keepPartition || keepTime || sendBack)) {
            throw new UsageError("--keep-partition, --keep-time and --send-back need --json");
        }
        return json;
    }

    boolean sendsBack() {
        return sendBack;
    }

    /**
     * The record of a line.
     *
     * @param read what {@link JsonLines#read} gives for the line
     * @param schemas a key or value that it encodes is taken from the line's decoded data, if there is any
     */
    ProducerRecord<byte @Nullable [], byte @Nullable []> parse(
            JsonNode line,
            ConsumerRecord<byte[], byte[]> read,
            String topic,
            int partitions,
            EncodingOptions schemas,
            boolean keepsKey) {
        if (keepPartition && (read.partition() < 0 || read.partition() >= partitions)) {
            throw new UnfitData("the field 'partition' must be one of the topic's, 0 to " + (partitions - 1));
        }
        LineEdits.requireUsed(line, "key", schemas.usesSchema(true));
        LineEdits.requireUsed(line, "value", schemas.usesSchema(false));
        LineEdits.requireUsed(line, "headers", false);
        ProducerRecord<byte @Nullable [], byte @Nullable []> record = sendBack
                ? DeadLetters.restored(read, topic, partitions)
                : new ProducerRecord<>(
                        topic, keepPartition ? read.partition() : null, read.key(), read.value(), read.headers());
        long timestamp = keepTime ? JsonLines.timestamp(line) : -1;
        return new ProducerRecord<>(
                topic,
                record.partition(),
                timestamp >= 0 ? timestamp : null,
                data(line, "key", record.key(), schemas.usesSchema(true) && !keepsKey),
                data(line, "value", record.value(), schemas.usesSchema(false)),
                record.headers());
    }

    static boolean wasUndecoded(JsonNode decoding) {
        return decoding.hasNonNull("problem")
                || decoding.path("format").asText().equals("hex");
    }

    private static byte @Nullable [] data(JsonNode line, String part, byte @Nullable [] written, boolean forSchema) {
        JsonNode decoded = line.path("decoded").path(part);
        JsonNode decoding = line.path("decoding").path(part);
        if (!forSchema) {
            return written;
        }
        if (wasUndecoded(decoding)
                && !decoding.path("format").asText().startsWith("json")
                && !LineEdits.isDecodedEdited(line, part)) {
            throw new UnfitData("the " + part
                    + " has no data for a schema, because it could not be decoded; put the right data into decoded."
                    + part);
        }
        if (!decoded.isNull()) {
            Correction.requireWhole(decoding.path("omitted").textValue());
        }
        if (decoding.has("contexts")) {
            throw new UnfitData(
                    "the schema of the " + part + " is a guess; print the records again with 'tail --context'");
        }
        if (decoding.hasNonNull("guess")) {
            String format = decoding.path("format").asText();
            throw new UnfitData("reading the " + part + " as " + format + " is a guess, and a guess is not encoded;"
                    + " print the records again with 'tail --" + part + "-as schema'"
                    + (decoding.has("schemaId") ? "" : " or 'tail --" + part + "-as " + format + "'"));
        }
        boolean editedNull = decoding.isNull() && !decoded.isNull();
        return (written != null || editedNull) && !decoded.isMissingNode() ? JsonData.bytes(decoded) : written;
    }
}
