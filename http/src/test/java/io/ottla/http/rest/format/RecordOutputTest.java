package io.ottla.http.rest.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.http.javadsl.model.HttpRequest;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.http.rest.format.SchemaFormats.Encoded;
import io.ottla.http.rest.format.SchemaFormats.Field;
import io.ottla.http.rest.format.SchemaFormats.Written;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.web.Json;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class RecordOutputTest {
    private static final ActorSystem<Void> SYSTEM = ActorSystem.create(Behaviors.empty(), "records");
    private static final ChosenFormats DETECTED = ChosenFormats.of(
            new Call(HttpRequest.GET("/records"), Map.of(), SYSTEM), refusing(HttpError.of(500, "not asked")));

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    @Test
    void tellsOfDataThatIsNotOfTheFormatThatWasAskedFor() {
        assertThat(written("AVRO", HttpError.coded(408, 40801, "no id")))
                .contains("\"value\":{\"error_code\":40801,\"message\":\"no id\",\"size\":1,\"bytes\":\"AQ==\"}");
    }

    @Test
    void namesTheLimitThatDataExceeds() {
        assertThat(written("AVRO", HttpError.coded(SchemaFormats.TOO_LARGE, "the limit")))
                .contains("\"value\":{\"error_code\":41301,\"message\":\"the limit\",\"size\":1,\"bytes\":\"AQ==\"}");
    }

    @Test
    void smallRecordsExpandOnlyToTheLimitTogether() {
        JsonNode large = TextNode.valueOf("x".repeat((int) (DecodeLimit.OF_NODE.bytes() * 0.6)));
        ChosenFormats expanding = new ChosenFormats(
                DETECTED.key(),
                new ChosenFormats.Chosen(
                        "AVRO",
                        Optional.of(refusing(HttpError.of(500, "not asked"))),
                        written -> new Decoded("AVRO", Json.bytes(large))));

        ByteString output =
                RecordOutput.all(expanding, Collections.nCopies(3, record(0, null, new byte[1])), record -> "", "\n");

        assertThat(output.size())
                .isBetween(2 * large.asText().length(), 3 * large.asText().length());
        assertThat(output.takeRight(300).utf8String()).contains("41301", "read fewer records", "\"bytes\":\"AA==\"");
    }

    @Test
    void aSharedRecordIsEncodedOnceForEachFormatUntilItIsNoLongerShared() {
        List<String> encoded = new ArrayList<>();
        SharedRecord shared = new SharedRecord(record(0, null, bytes("text")));
        shared.share();
        JsonBuffer json = new JsonBuffer(0);

        for (String name : List.of("STRING", "BINARY", "STRING", "BINARY", "unshare", "STRING", "STRING")) {
            if (name.equals("unshare")) {
                shared.unshare();
                continue;
            }
            ChosenFormats.Chosen counting = new ChosenFormats.Chosen(name, Optional.empty(), written -> {
                encoded.add(name);
                return new Decoded(name, written.bytes());
            });
            new RecordOutput(json).write(new ChosenFormats(DETECTED.key(), counting), shared);
            json.raw("\n");
        }

        assertThat(encoded).containsExactly("STRING", "BINARY", "STRING", "STRING");
        assertThat(json.result().utf8String().lines().map(line -> line.contains("\"text\"")))
                .containsExactly(true, false, true, false, true, true);
    }

    @Test
    void doesNotTellThatOfDataWhoseSchemaCannotBeAskedForNow() {
        assertThatThrownBy(() -> written("AVRO", HttpError.coded(50002, "The schema registry does not answer")))
                .isInstanceOf(HttpError.class)
                .hasMessageContaining("does not answer");
    }

    @Test
    void reportsOnlyTheFailuresThatEndAResponse() {
        List<Integer> reported = new ArrayList<>();
        Call call = new Call(HttpRequest.GET("/records?value_format=AVRO"), Map.of(), SYSTEM);
        for (int code : List.of(40801, 40301, 50002)) {
            ChosenFormats watched = ChosenFormats.of(call, refusing(HttpError.coded(code, "no")))
                    .onFailure(() -> reported.add(code));
            Throwable failure = catchThrowable(() -> RecordOutput.one(watched, record(0, null, new byte[1])));

            assertThat(failure != null).isEqualTo(reported.contains(code));
        }
        assertThat(reported).containsExactly(40301, 50002);
    }

    @Test
    void writesEachFieldAndDetectsFormats() {
        ConsumerRecord<byte[], byte[]> first = record(1_700_000_000_120L, bytes("\"é\n"), bytes("{ \"a\" : 1.50 }"));
        first.headers().add("h", new byte[] {1, 2}).add("none", null);
        List<ConsumerRecord<byte[], byte[]>> records = List.of(first, record(0, null, new byte[] {-1}));

        assertThat(RecordOutput.all(DETECTED, records, record -> record.timestamp() + " ", "\n")
                        .utf8String())
                .isEqualTo("""
                        1700000000120 {"topic_name":"t","partition_id":3,"offset":7,"timestamp":"2023-11-14T22:13:20.120Z",\
                        "headers":[{"name":"h","value":"AQI="},{"name":"none","value":null}],\
                        "key":{"type":"STRING","data":"\\"é\\n"},"value":{"type":"JSON","data":{"a":1.50}}}
                        0 {"topic_name":"t","partition_id":3,"offset":7,"timestamp":"1970-01-01T00:00:00Z",\
                        "headers":[],"key":null,"value":{"type":"BINARY","data":"/w=="}}
                        """);
    }

    @Test
    void writesEveryTimestampAsAnInstant() {
        List<Long> times = LongStream.concat(
                        LongStream.rangeClosed(-1_100, 2_100), LongStream.of(Long.MAX_VALUE, 5, Long.MIN_VALUE))
                .boxed()
                .toList();

        List<JsonNode> written = parsed(
                DETECTED, times.stream().map(time -> record(time, null, null)).toList());

        assertThat(written)
                .map(record -> record.path("timestamp").asText())
                .isEqualTo(times.stream()
                        .map(time -> Instant.ofEpochMilli(time).toString())
                        .toList());
    }

    @Test
    void writesBinaryValuesOfAnySizeInAnyOrder() {
        Random random = new Random(1);
        List<byte[]> values = new ArrayList<>();
        for (int size : new int[] {0, 1, 2, 3, 383, 384, 385, 6_000, 5, 3 << 20, 4, 1_024}) {
            values.add(new byte[size]);
            random.nextBytes(values.get(values.size() - 1));
        }
        ChosenFormats binary = ChosenFormats.of(
                new Call(HttpRequest.GET("/records?value_format=BINARY"), Map.of(), SYSTEM),
                refusing(HttpError.of(500, "not asked")));

        List<JsonNode> written = parsed(
                binary, values.stream().map(value -> record(0, null, value)).toList());

        assertThat(written)
                .map(record ->
                        Base64.getDecoder().decode(record.at("/value/data").asText()))
                .containsExactlyElementsOf(values);
    }

    private static List<JsonNode> parsed(ChosenFormats format, List<ConsumerRecord<byte[], byte[]>> records) {
        return RecordOutput.all(format, records, record -> "", "\n")
                .utf8String()
                .lines()
                .map(line -> Json.parse(bytes(line)).orElseThrow())
                .toList();
    }

    private static ConsumerRecord<byte[], byte[]> record(long time, byte @Nullable [] key, byte @Nullable [] value) {
        return new ConsumerRecord<>(
                "t", 3, 7, time, TimestampType.CREATE_TIME, 0, 0, key, value, new RecordHeaders(), Optional.empty());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** A record as it is told when the registry refuses to decode its value. */
    private static String written(String format, HttpError refusal) {
        Call call = new Call(HttpRequest.GET("/records?value_format=" + format), Map.of(), SYSTEM);
        return RecordOutput.one(
                        ChosenFormats.of(call, refusing(refusal)),
                        new ConsumerRecord<>("t", 0, 7, null, new byte[] {1}))
                .utf8String();
    }

    private static SchemaFormats refusing(HttpError refusal) {
        return new SchemaFormats() {
            @Override
            public void requireNullable(Field field) {}

            @Override
            public Encoded encode(Field field, JsonNode data) {
                throw refusal;
            }

            @Override
            public Decoded decode(Optional<String> type, Written written) {
                throw refusal;
            }
        };
    }
}
