package io.ottla.server.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.records.Payload;
import io.ottla.records.RecordDecoder;
import io.ottla.records.ShownRecord;
import java.io.PrintStream;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Decodes records for {@code tail}, and says once what was guessed or could not be decoded. */
final class Decodings {
    private static final int MAX_REMARKS = 20;

    private final RecordDecoder decoder;
    private final PrintStream err;
    private final Set<String> remarked = new HashSet<>();

    Decodings(RecordDecoder decoder, PrintStream err) {
        this.decoder = decoder;
        this.err = err;
    }

    ShownRecord show(ConsumerRecord<byte[], byte[]> record) {
        ShownRecord shown = decoder.show(record);
        decoder.outage().ifPresent(outage -> {
            throw outage;
        });
        remark(record, "key", shown.key());
        remark(record, "value", shown.value());
        return shown;
    }

    /** The record with text in place of its bytes. */
    ConsumerRecord<byte[], byte[]> asText(ConsumerRecord<byte[], byte[]> record) {
        ShownRecord shown = show(record);
        RecordHeaders headers = new RecordHeaders();
        Iterator<Header> written = record.headers().iterator();
        shown.headers()
                .forEach(header -> headers.add(
                        header.name(), text(header.value(), written.next().value())));
        return new ConsumerRecord<>(
                record.topic(),
                record.partition(),
                record.offset(),
                record.timestamp(),
                record.timestampType(),
                record.serializedKeySize(),
                record.serializedValueSize(),
                text(shown.key(), record.key()),
                text(shown.value(), record.value()),
                headers,
                record.leaderEpoch());
    }

    private static byte @Nullable [] text(@Nullable Payload payload, byte @Nullable [] bytes) {
        return payload == null || bytes == null
                ? null
                : payload.wholeText(bytes).getBytes(UTF_8);
    }

    private void remark(ConsumerRecord<?, ?> record, String part, @Nullable Payload payload) {
        String remark = payload == null ? null : remark(part, payload);
        if (payload == null || remark == null) {
            return;
        }
        String kind = part + payload.format() + payload.problem() + payload.omitted();
        if (remarked.size() < MAX_REMARKS && remarked.add(kind)) {

            err.println("ottla: the " + part + " at partition " + record.partition() + ", offset " + record.offset()
                    + " (and any like it): " + remark);
        }
    }

    private static @Nullable String remark(String part, Payload payload) {
        if (payload.problem() != null) {
            return payload.problem();
        }
        if (payload.guess() == null) {
            return payload.omitted();
        }
        return payload.contexts().isEmpty()
                ? guessed("--" + part + "-as ", payload)
                : "Its schema is a guess. " + payload.guess() + " with --context";
    }

    private static String guessed(String option, Payload payload) {
        String other = String.valueOf(payload.guess());
        boolean bySchema = payload.schema() != null;
        return "Reading it as " + payload.format() + " is a guess. Confirm it with " + option
                + (bySchema ? "schema" : payload.format()) + ", or choose another format, such as " + option
                + (!bySchema && other.contains("schema") ? "schema" : "hex") + ". " + other;
    }
}
