package io.ottla.http.rest.v2;

import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.ottla.http.rest.format.DataFormat;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.format.SchemaFormats.Written;
import io.ottla.http.rest.member.MemberConsumer;
import io.ottla.http.rest.member.Receipt;
import io.ottla.limits.OversizedRecord;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.web.Json;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Reads records for a consumer instance, in the format it was created with. */
final class V2Records {
    private static final int WRONG_FORMAT = 40601;
    private static final int UNDECODABLE = 40801;
    private static final int UNDECODABLE_STATUS = 408;
    private static final long MAX_WAIT_MILLIS = 50_000;
    private static final long DEFAULT_WAIT_MILLIS = 1_000;
    private static final int MAX_RECORDS = 100_000;

    private final Optional<SchemaFormats> schemas;

    V2Records(Optional<SchemaFormats> schemas) {
        this.schemas = schemas;
    }

    HttpResponse read(Call call, MemberConsumer consumer, Receipt receipt) {
        String format = consumer.descriptor().settings().format();
        requireAccepted(call, format);
        Duration wait = waitTime(
                call.queryNumber("timeout").orElse(0L),
                consumer.descriptor().settings().waitMillis());
        long bytes = call.queryNumber("max_bytes").filter(limit -> limit > 0).orElse(Long.MAX_VALUE);
        List<ConsumerRecord<byte[], byte[]>> records = consumer.read(receipt, wait, MAX_RECORDS, bytes);
        return Json.response(200, V2Types.of(format), entries(format, consumer, records));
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
    private ArrayNode entries(String format, MemberConsumer consumer, List<ConsumerRecord<byte[], byte[]>> records) {
        ArrayNode entries = Json.object().arrayNode();
        long chars = 0;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            if (chars > DecodeLimit.OF_NODE.bytes()) {
                consumer.takeBack(records.subList(entries.size(), records.size()));
                break;
            }
            try {
                if (DataFormat.named(format).isPresent()) {
                    entries.add(entry(format, record));
                } else {
                    String entry = Json.text(entry(format, record));
                    chars += entry.length();
                    entries.addRawValue(new RawValue(entry));
                }
            } catch (HttpError refused) {
                consumer.takeBack(records.subList(entries.size(), records.size()));
                if (entries.isEmpty()) {
                    throw SchemaFormats.isBadRecord(refused) ? withPlace(refused, record) : refused;
                }
                break;
            } catch (RuntimeException failure) {
                consumer.takeBack(records);
                throw failure;
            }
        }
        return entries;
    }

    private static HttpError withPlace(HttpError refused, ConsumerRecord<byte[], byte[]> record) {
        return HttpError.coded(
                refused.status(),
                refused.code(),
                refused.reason().replaceFirst("\\.$", "") + ". The consumer stays at topic " + record.topic()
                        + ", partition "
                        + record.partition() + ", offset " + record.offset()
                        + ". To skip this record, post the offset " + (record.offset() + 1) + " to .../positions.");
    }

    private ObjectNode entry(String format, ConsumerRecord<byte[], byte[]> record) {
        if (record instanceof OversizedRecord oversized) {
            throw HttpError.coded(SchemaFormats.TOO_LARGE, oversized.reason());
        }
        ObjectNode entry = Json.object().put("topic", record.topic());
        entry.set("key", record.key() == null ? NullNode.getInstance() : data(format, Written.key(record)));
        entry.set("value", record.value() == null ? NullNode.getInstance() : data(format, Written.value(record)));
        return entry.put("partition", record.partition()).put("offset", record.offset());
    }

    private static void requireAccepted(Call call, String format) {
        if (!call.accepts(V2Types.of(format).mediaType()) && !call.accepts(V2Types.PLAIN.mediaType())) {
            throw HttpError.coded(
                    WRONG_FORMAT,
                    "The requested embedded data format does not match the deserializer for this consumer instance");
        }
    }

    private JsonNode data(String format, Written written) {
        Optional<DataFormat> plain = DataFormat.named(format);
        if (plain.isPresent()) {
            return plain.get().read(written.bytes()).orElseThrow(V2Records::undecodable);
        }
        return schemas.orElseThrow(V2Records::undecodable).decode(format.toUpperCase(Locale.ROOT), written);
    }

    private static HttpError undecodable() {
        return HttpError.coded(
                UNDECODABLE_STATUS,
                UNDECODABLE,
                "Error reading message: it is not in the format of this consumer instance");
    }
}
