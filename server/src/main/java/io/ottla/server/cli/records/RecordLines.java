package io.ottla.server.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.ottla.records.codec.JsonData;
import io.ottla.records.codec.UnfitData;
import io.ottla.schemas.Framing;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.ClusterOptions;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Turns the lines of {@code produce} into records, by all its options. */
final class RecordLines {
    private final RecordParser parser;
    private final ReplayOptions replay;
    private final EncodingOptions encoding;
    private final String topic;
    private final Optional<EncodingOptions.Encoder> keys;
    private final Optional<EncodingOptions.Encoder> values;
    private long ofOtherTopics;
    private boolean movedKeys;

    RecordLines(
            RecordParser parser, ReplayOptions replay, EncodingOptions encoding, ClusterOptions cluster, String topic) {
        this.parser = parser;
        this.replay = replay;
        this.encoding = encoding;
        this.topic = topic;
        keys = encoding.encoder(cluster, topic, true);
        values = encoding.encoder(cluster, topic, false);
    }

    /** Whether a line's bytes go into its record as they are. */
    boolean sendsBytes() {
        return !replay.isOn() && values.isEmpty();
    }

    /** How many dead letters were left out. */
    long ofOtherTopics() {
        return ofOtherTopics;
    }

    /** Whether a record of this topic has gone back to it in another partition than its line names. */
    boolean movedKeys() {
        return movedKeys;
    }

    /** Empty if the line is left out. */
    Optional<ProducerRecord<byte @Nullable [], byte @Nullable []>> parse(byte[] line, int partitions) {
        if (parser.skips(line) || (!sendsBytes() && new String(line, UTF_8).isBlank())) {
            return Optional.empty();
        }
        try {
            if (!replay.isOn()) {
                return Optional.of(encoded(parser.parse(line), MissingNode.getInstance()));
            }
            JsonNode json = JsonData.require(EncodingOptions.text(line));
            Optional<ProducerRecord<byte @Nullable [], byte @Nullable []>> record =
                    replay.parse(json, topic, partitions, encoding);
            ofOtherTopics += record.isEmpty() ? 1 : 0;
            record = record.map(parser::withOptions).map(plain -> encoded(plain, json.path("decoding")));
            movedKeys |= record.filter(one -> leavesItsPartition(one, json, partitions))
                    .isPresent();
            return record;
        } catch (UnfitData unfit) {
            throw new CommandFailure(String.valueOf(unfit.getMessage()), unfit);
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
            ProducerRecord<byte @Nullable [], byte @Nullable []> record, JsonNode decoding) {
        if (keys.isEmpty() && values.isEmpty()) {
            return record;
        }
        return new ProducerRecord<>(
                topic,
                record.partition(),
                record.timestamp(),
                encode(record, true, decoding.path("key")),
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
