package io.ottla.http.rest.v2;

import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import io.ottla.http.rest.format.ChosenFormats;
import io.ottla.http.rest.format.ChosenFormats.Chosen;
import io.ottla.http.rest.format.Decoded;
import io.ottla.http.rest.format.JsonBuffer;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.format.SchemaFormats.Written;
import io.ottla.http.rest.member.MemberConsumer;
import io.ottla.http.rest.member.Receipt;
import io.ottla.limits.records.OversizedRecord;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Reads records for a consumer instance, in the format it was created with. */
record V2Records(SchemaFormats schemas) {
    private static final int WRONG_FORMAT = 40601;
    private static final long MAX_WAIT_MILLIS = 50_000;
    private static final long DEFAULT_WAIT_MILLIS = 1_000;
    private static final int MAX_RECORDS = 100_000;
    private static final int FIRST_BYTES = 8 << 10;

    HttpResponse read(Call call, MemberConsumer consumer, Receipt receipt) {
        String format = consumer.descriptor().settings().format();
        requireAccepted(call, format);
        Duration wait = waitTime(
                call.queryNumber("timeout").orElse(0L),
                consumer.descriptor().settings().waitMillis());
        long bytes = call.queryNumber("max_bytes").filter(limit -> limit > 0).orElse(Long.MAX_VALUE);
        List<ConsumerRecord<byte[], byte[]>> records = consumer.read(receipt, wait, MAX_RECORDS, bytes);
        return HttpResponse.create()
                .withEntity(HttpEntities.create(V2Types.of(format), entries(format, consumer, records)));
    }

    /** The smaller of the query's and the instance's timeout. A value below 1 counts as not given. */
    static Duration waitTime(long queryMillis, long instanceMillis) {
        long millis = LongStream.of(queryMillis, instanceMillis)
                .filter(given -> given > 0)
                .min()
                .orElse(DEFAULT_WAIT_MILLIS);
        return Duration.ofMillis(Math.min(millis, MAX_WAIT_MILLIS));
    }

    /**
     * Decodes records up to the first error, or until the text that schemas give reaches its limit, and leaves the rest to the next read.
     * An error in the first record fails the read. Only a seek passes that record, because it may be sound: its schema may be missing.
     */
    private ByteString entries(String format, MemberConsumer consumer, List<ConsumerRecord<byte[], byte[]>> records) {
        JsonBuffer json = new JsonBuffer(FIRST_BYTES).raw("[");
        int written = 0;
        try {
            Chosen chosen = ChosenFormats.named(format, schemas).orElseThrow();
            for (;
                    written < records.size() && !(chosen.waits() && json.size() > DecodeLimit.OF_NODE.bytes());
                    written++) {
                write(json, written == 0 ? "" : ",", chosen, records.get(written));
            }
        } catch (HttpError refused) {
            if (written == 0) {
                consumer.takeBack(records);
                throw SchemaFormats.isBadRecord(refused) ? withPlace(refused, records.get(0)) : refused;
            }
        } catch (RuntimeException failure) {
            consumer.takeBack(records);
            throw failure;
        }
        consumer.takeBack(records.subList(written, records.size()));
        return json.raw("]").result();
    }

    private static HttpError withPlace(HttpError refused, ConsumerRecord<byte[], byte[]> record) {
        return HttpError.coded(
                refused.status(),
                refused.code(),
                refused.reason().replaceFirst("\\.$", "") + ". The consumer stays at topic " + record.topic()
                        + ", partition "
                        + record.partition() + ", offset " + record.offset()
                        + ". To skip this record, post the offset " + (record.offset() + 1)
                        + " to .../positions, and commit the offset " + record.offset() + " at .../offsets.");
    }

    /** Writes nothing if it fails. */
    private static void write(JsonBuffer json, String separator, Chosen format, ConsumerRecord<byte[], byte[]> record) {
        if (record instanceof OversizedRecord oversized) {
            throw HttpError.coded(SchemaFormats.TOO_LARGE, oversized.reason());
        }
        Decoded key = data(format, new Written(record, true));
        Decoded value = data(format, new Written(record, false));
        json.raw(separator)
                .raw("{\"topic\":")
                .string(record.topic())
                .raw(",\"key\":")
                .data(key)
                .raw(",\"value\":")
                .data(value);
        json.raw(",\"partition\":")
                .number(record.partition())
                .raw(",\"offset\":")
                .number(record.offset())
                .raw("}");
    }

    private static @Nullable Decoded data(Chosen format, Written written) {
        return written.bytes() == null ? null : format.reader().apply(written);
    }

    private static void requireAccepted(Call call, String format) {
        if (!call.accepts(V2Types.of(format).mediaType()) && !call.accepts(V2Types.PLAIN.mediaType())) {
            throw HttpError.coded(
                    WRONG_FORMAT,
                    "The requested embedded data format does not match the deserializer for this consumer instance");
        }
    }
}
