package io.ottla.server.cli.records;

import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** Turns a line into a record, split into key and value at the first key separator if one is set. */
final class RecordParser {
    private final String topic;
    private final @Nullable Integer partition;
    private final byte @Nullable [] keySeparator;
    private final byte @Nullable [] nullMarker;
    private final @Nullable String typedSeparator;
    private final List<Header> headers;

    /**
     * A parser for one topic.
     *
     * @param partition where every record goes, null to leave that to the partitioner
     * @param keySeparator what stands between key and value, null if lines have no key
     * @param nullMarker a value (or key) of this text becomes null, a tombstone; null if none does
     * @param headers what every record carries
     */
    RecordParser(
            String topic,
            @Nullable Integer partition,
            @Nullable String keySeparator,
            @Nullable String nullMarker,
            Map<String, String> headers) {
        this.topic = topic;
        this.partition = partition;
        this.keySeparator = keySeparator == null ? null : separatorBytes(keySeparator);
        this.typedSeparator = keySeparator;
        this.nullMarker = nullMarker == null ? null : nullMarker.getBytes(StandardCharsets.UTF_8);
        this.headers = headers.entrySet().stream()
                .<Header>map(header ->
                        new RecordHeader(header.getKey(), header.getValue().getBytes(StandardCharsets.UTF_8)))
                .toList();
    }

    /** Whether a line is blank where a key is expected. Without a key separator, a blank line is a record. */
    boolean skips(byte[] line) {
        return keySeparator != null
                && indexOf(line, keySeparator) < 0
                && new String(line, StandardCharsets.UTF_8).isBlank();
    }

    /** Whether a line holds a carriage return that is no key separator: a file with such line ends reads as one line. */
    boolean hasCarriageReturn(byte[] line) {
        byte[] carriageReturn = {'\r'};
        return indexOf(line, carriageReturn) >= 0 && !Arrays.equals(keySeparator, carriageReturn);
    }

    /** The record of a line. */
    ProducerRecord<byte @Nullable [], byte @Nullable []> parse(byte[] line) {
        if (keySeparator == null) {
            return record(null, line);
        }
        int separator = indexOf(line, keySeparator);
        if (separator < 0) {
            throw new CommandFailure(
                    "the key separator '" + typedSeparator + "' is missing; correct the line or --key-separator");
        }
        byte[] key = Arrays.copyOfRange(line, 0, separator);
        byte[] value = Arrays.copyOfRange(line, separator + keySeparator.length, line.length);
        return record(key, value);
    }

    /** A whole record with the partition and the headers of the options. */
    ProducerRecord<byte @Nullable [], byte @Nullable []> withOptions(
            ProducerRecord<byte @Nullable [], byte @Nullable []> record) {
        headers.forEach(record.headers()::add);
        return new ProducerRecord<>(
                topic,
                partition == null ? record.partition() : partition,
                record.timestamp(),
                record.key(),
                record.value(),
                record.headers());
    }

    private ProducerRecord<byte @Nullable [], byte @Nullable []> record(byte @Nullable [] key, byte[] value) {
        return new ProducerRecord<>(topic, partition, orNull(key), orNull(value), headers);
    }

    private byte @Nullable [] orNull(byte @Nullable [] bytes) {
        return nullMarker != null && Arrays.equals(bytes, nullMarker) ? null : bytes;
    }

    private static byte[] separatorBytes(String typed) {
        String separator = Escapes.expand(typed);
        if (separator.contains("\n")) {
            throw new UsageError("--key-separator cannot contain a line feed, because each line is one record");
        }
        return separator.getBytes(StandardCharsets.UTF_8);
    }

    private static int indexOf(byte[] line, byte[] wanted) {
        for (int start = 0; start <= line.length - wanted.length; start++) {
            if (Arrays.equals(line, start, start + wanted.length, wanted, 0, wanted.length)) {
                return start;
            }
        }
        return -1;
    }
}
