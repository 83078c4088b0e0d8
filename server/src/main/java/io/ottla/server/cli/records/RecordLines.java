package io.ottla.server.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.ottla.records.Correction;
import io.ottla.records.DeadLetters;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.codec.JsonData;
import io.ottla.records.exchange.JsonLines;
import io.ottla.schemas.Framing;
import io.ottla.schemas.UnfitData;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Words;
import java.io.PrintStream;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Turns the lines of {@code produce} into records, by all its options. */
final class RecordLines implements AutoCloseable {
    private final RecordParser parser;
    private final ReplayOptions replay;
    private final EncodingOptions encoding;
    private final String topic;
    private final Optional<EncodingOptions.Encoder> keys;
    private final Optional<EncodingOptions.Encoder> values;
    private final Correction correction;
    private final Originals originals;
    private final PrintStream err;
    private final Set<String> warned = new HashSet<>();
    private long ofOtherTopics;
    private long withoutOrigin;

    RecordLines(
            RecordParser parser,
            ReplayOptions replay,
            EncodingOptions encoding,
            ClusterOptions cluster,
            String topic,
            PrintStream err) {
        this.err = err;
        this.parser = parser;
        this.replay = replay;
        this.encoding = encoding;
        this.topic = topic;
        keys = encoding.encoder(cluster, topic, true);
        values = encoding.encoder(cluster, topic, false);
        Stream.concat(keys.stream(), values.stream())
                .flatMap(encoder ->
                        encoder instanceof SubjectEncoder ofSubject ? ofSubject.warnings().stream() : Stream.empty())
                .forEach(warning -> err.println("ottla: " + Words.oneLine(warning)));
        correction = encoding.correction(cluster, topic);
        originals = new Originals(cluster);
    }

    /** Whether a line's bytes go into its record as they are. */
    boolean sendsBytes() {
        return !replay.isOn() && values.isEmpty();
    }

    /** How many dead letters were left out because they came from another topic. */
    long ofOtherTopics() {
        return ofOtherTopics;
    }

    /** How many records were left out because their origin is unknown. */
    long withoutOrigin() {
        return withoutOrigin;
    }

    /** Empty if the line is left out. Only a line that is not asks for the count of {@code partitions}. */
    Optional<ProducerRecord<byte @Nullable [], byte @Nullable []>> parse(
            byte[] line, long number, IntSupplier partitions) {
        if (parser.skips(line) || (!sendsBytes() && new String(line, UTF_8).isBlank())) {
            return Optional.empty();
        }
        try {
            if (!replay.isOn()) {
                return Optional.of(encoded(parser.parse(line), MissingNode.getInstance(), false));
            }
            JsonNode json = JsonData.require(EncodingOptions.text(line));
            ConsumerRecord<byte[], byte[]> read = JsonLines.read(json);
            if (replay.sendsBack() && !isLetterOfTopic(read)) {
                return Optional.empty();
            }
            return Optional.of(replayed(json, read, number, partitions.getAsInt()));
        } catch (UnfitData | SchemaCatalog.Unavailable failure) {
            throw new CommandFailure(String.valueOf(failure.getMessage()), failure);
        }
    }

    private ProducerRecord<byte @Nullable [], byte @Nullable []> replayed(
            JsonNode line, ConsumerRecord<byte[], byte[]> read, long number, int partitions) {
        boolean keepsKey = encoding.keepsKey(correction, read, line);
        ProducerRecord<byte @Nullable [], byte @Nullable []> record = encoded(
                parser.withOptions(replay.parse(line, read, topic, partitions, encoding, keepsKey)),
                line.path("decoding"),
                keepsKey);
        if (!read.topic().equals(topic)
                || read.partition() < 0
                || read.partition() >= partitions
                || !originals.has(read)) {
            warn(record, line, number, partitions);
            return record;
        }
        Integer partition = record.partition() == null ? correction.partition(read, record.key()) : record.partition();
        return new ProducerRecord<>(
                topic, partition, record.timestamp(), record.key(), record.value(), record.headers());
    }

    @Override
    public void close() {
        originals.close();
    }

    private boolean isLetterOfTopic(ConsumerRecord<byte[], byte[]> letter) {
        Optional<String> origin = DeadLetters.origin(letter);
        boolean own = origin.filter(topic::equals).isPresent();
        withoutOrigin += origin.isEmpty() ? 1 : 0;
        ofOtherTopics += origin.isPresent() && !own ? 1 : 0;
        return own;
    }

    /** Each kind of warning comes once. */
    private void warn(
            ProducerRecord<byte @Nullable [], byte @Nullable []> record, JsonNode line, long number, int partitions) {
        if (leavesItsPartition(record, line, partitions) && warned.add("partition")) {
            err.println("ottla: the key of line " + number + " chooses another partition than the line names,"
                    + " so it replaces no record there; --keep-partition keeps the partitions");
        }
        for (boolean key : List.of(true, false)) {
            String part = key ? "key" : "value";
            JsonNode id = line.path("decoding").path(part).path("schemaId");
            // A dead letter returns within its own cluster.
            if (id.isInt() && !encoding.usesSchema(key) && !replay.sendsBack() && warned.add(part)) {
                err.println("ottla: the " + part + " of line " + number + " keeps its schema id " + id
                        + ", which holds only in the registry that it came from; " + (key ? "--key-schema" : "--schema")
                        + " encodes it anew");
            }
        }
    }

    private boolean leavesItsPartition(
            ProducerRecord<byte @Nullable [], byte @Nullable []> record, JsonNode line, int partitions) {
        byte[] key = record.key();
        return record.partition() == null
                && key != null
                && line.path("topic").asText().equals(topic)
                && line.path("partition").isInt()
                && line.path("partition").asInt() != Utils.toPositive(Utils.murmur2(key)) % partitions;
    }

    private ProducerRecord<byte @Nullable [], byte @Nullable []> encoded(
            ProducerRecord<byte @Nullable [], byte @Nullable []> record, JsonNode decoding, boolean keepsKey) {
        if (keys.isEmpty() && values.isEmpty()) {
            return record;
        }
        return new ProducerRecord<>(
                topic,
                record.partition(),
                record.timestamp(),
                keepsKey ? record.key() : encode(record, true, decoding.path("key")),
                encode(record, false, decoding.path("value")),
                record.headers());
    }

    private byte @Nullable [] encode(
            ProducerRecord<byte @Nullable [], byte @Nullable []> record, boolean key, JsonNode decoding) {
        byte[] typed = key ? record.key() : record.value();
        Optional<EncodingOptions.Encoder> encoder = key ? keys : values;
        if (typed == null || encoder.isEmpty()) {
            return typed;
        }
        // That header would name the schema of the former bytes.
        record.headers().remove(Framing.header(key));
        try {
            return encoder.get().encode(typed, decoding);
        } catch (UnfitData unfit) {
            throw new UnfitData((key ? "key: " : "value: ") + unfit.getMessage());
        }
    }
}
