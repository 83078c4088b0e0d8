package io.ottla.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.schemas.Framing;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordDecoderTest {
    private final TestRecords registry = new TestRecords();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            # topic | key | format | text | guess | problem
            users  | 0x0000000001312d00 | long | 20000000 | bytes are left |
            users  | 0x00000000000003ed | long | 1005 | 03 ed |
            users  | 0x0000019b5a2b3c4b | long | 1766744341579 | no schema |
            users  | 0x0000000001808101 | long | 25198849 | {"id":8256} |
            orders | 0x0000000001808101 | avro | {"id":8256} | |
            users  | 0x000000000102 | avro | {"id":1} | |
            orders | 0x00000000010200 | hex | 00 00 00 00 01 02 00 | | bytes are left
            orders | 0x000000006302 | hex | 00 00 00 00 63 02 | | there is no schema 99
            users  | 0xfffffffb | int | -5 | ff fb |
            users  | 0x4035d70a3d70a3d7 | double | 21.84 | 40 35 |
            users  | 0x00112233445546778899aabbccddeeff | uuid | 00112233-4455-4677-8899-aabbccddeeff | 00 11 |
            users  | 0xfffe | hex | ff fe | |
            users  | 12345678 | text | 12345678 | |
            users  | {"a": "K\\u00f6ln \\ud83d\\ude00\\\\u00f6 \\u202e"} | json | {"a": "Köln 😀\\\\u00f6 \\u202e"} | |
            users  | {"a": 1} x | text | {"a": 1} x | |
            """)
    void showsKeysAsTheyAreMeantAndMarksGuesses(
            String topic, String key, String format, String text, String guess, String problem) {
        Payload shown = registry.decoder()
                .show(TestRecords.record(topic, TestRecords.bytes(key), null))
                .key();

        assertThat(List.of(shown.format(), shown.text())).containsExactly(format, text);
        assertThat(String.valueOf(shown.guess())).contains(String.valueOf(guess));
        assertThat(String.valueOf(shown.problem())).contains(String.valueOf(problem));
    }

    @ParameterizedTest
    @CsvSource({
        "INT,-7",
        "LONG,9007199254740993",
        "DOUBLE,0.1",
        "UUID,00000000-0000-0000-0000-000000000001",
        "HEX,00 ff",
        "TEXT,ä"
    })
    void aChosenFormatShowsWhatItWrote(Format format, String text) {
        ShownRecord shown = new RecordDecoder(format, Format.LONG, registry, 1)
                .show(TestRecords.record("t", format.write(text), new byte[3]));

        assertThat(shown.key().text()).isEqualTo(text);
        assertThat(shown.key().guess()).isNull();
        assertThat(shown.value().problem()).contains("has 8 bytes: this has 3");
    }

    @Test
    void findsTheSchemaInAHeaderAndNamesItsVersion() {
        ConsumerRecord<byte[], byte[]> record = TestRecords.record("orders", null, new byte[] {10});
        record.headers().add("__value_schema_id", Framing.withGuid(new UUID(0, 1), new byte[0]));

        Payload value = registry.decoder().show(record).value();

        assertThat(value.text()).isEqualTo("{\"id\":5}");
        assertThat(value.schema()).isEqualTo(new Payload.Source(1, "orders-value", 3, null));
    }

    @Test
    void aDeadLetterWithoutItsRecordIsNotSentBackAsATombstone() {
        ConsumerRecord<byte[], byte[]> letter = TestRecords.record("jobs-dlq", null, null);
        letter.headers().add("__dlq.errors.topic", TestRecords.bytes("jobs"));

        assertThatThrownBy(() -> DeadLetters.restored(letter, "jobs", 1))
                .hasMessageContaining("did not copy the record");
    }

    @Test
    void aLetterOfACompactedTopicGoesBackWithoutTheKeyThatItsQueueMadeUp() {
        ConsumerRecord<byte[], byte[]> letter =
                TestRecords.record("dlq.jobs", TestRecords.bytes("workers:jobs-0-7"), new byte[1]);
        Map.of("group", "workers", "topic", "jobs", "partition", "0", "offset", "7")
                .forEach((part, value) -> letter.headers().add("__dlq.errors." + part, TestRecords.bytes(value)));

        assertThat(DeadLetters.restored(letter, "jobs", 1).key()).isNull();
    }

    @Test
    void aLetterGoesBackToItsLastFailureWithTheHeadersOfOthers() {
        ConsumerRecord<byte[], byte[]> letter = TestRecords.record("invoices-dlt", null, new byte[1]);
        for (String name : List.of("x-original-url", "dead-letter-policy", "kafka_original-topic")) {
            letter.headers().add(name, TestRecords.bytes("orders"));
        }
        letter.headers().add("kafka_dlt-original-topic", TestRecords.bytes("invoices"));

        assertThat(DeadLetters.origin(letter)).contains("invoices");
        assertThat(DeadLetters.restored(letter, "invoices", 1).headers())
                .extracting(Header::key)
                .containsExactly("x-original-url", "dead-letter-policy");
    }

    @Test
    void theWriterOfADeadLetterNamesItsOriginAndTheRecordDoesNot() {
        List<String> writers = List.of("__dlq.errors.", "__connect.errors.", "__streams.errors.", "dead-letter-");
        for (String writer : writers) {
            ConsumerRecord<byte[], byte[]> letter = TestRecords.record("dlq.jobs", null, new byte[1]);
            for (String forged : List.of("kafka_dlt-original-", "__dlq.errors.", writer)) {
                letter.headers().add(forged + "topic", TestRecords.bytes("payments"));
                letter.headers().add(forged + "partition", TestRecords.bytes("1"));
            }
            letter.headers().add(writer + "topic", TestRecords.bytes("jobs"));
            letter.headers().add(writer + "partition", TestRecords.bytes("2"));

            assertThat(DeadLetters.origin(letter)).contains("jobs");
            assertThat(DeadLetters.restored(letter, "jobs", 3).partition()).isEqualTo(2);
        }
    }

    @Test
    void repeatsNoLookupAndAsksNoMoreAfterAnOutage() {
        RecordDecoder decoder = registry.decoder();
        for (int id : List.of(1, 2, 1, 2, 3, 4)) {
            if (id == 3) {
                registry.goDown();
            }
            decoder.show(TestRecords.record("orders", null, Framing.withId(id, new byte[1])));
        }

        assertThat(registry.asked()).containsExactly(1, 2, 3);
        assertThat(decoder.outage()).isPresent();
    }

    @Test
    void showsADeadLettersHeadersWholeAndRestoresItsRecord() {
        String trace = "ListenerExecutionFailedException\n" + "\tat a.b.C.d(C.java:1)\n".repeat(1_000)
                + "Caused by: the reason";
        ConsumerRecord<byte[], byte[]> letter = TestRecords.record("orders-dlt", new byte[1], new byte[2]);
        letter.headers()
                .add("trace", TestRecords.bytes("abc"))
                .add("kafka_dlt-original-topic", TestRecords.bytes("orders"))
                .add("kafka_dlt-original-partition", Format.INT.write("2"))
                .add("kafka_dlt-original-offset", Format.LONG.write("41"))
                .add("kafka_dlt-original-topic", TestRecords.bytes("orders-retry"))
                .add("kafka_dlt-exception-stacktrace", TestRecords.bytes(trace));

        ShownRecord shown = registry.decoder().show(letter).detail();

        assertThat(shown.headers())
                .extracting(header -> header.value().text())
                .containsExactly("abc", "orders", "2", "41", "orders-retry", trace);
        assertThat(shown.headers()).allMatch(header -> header.value().guess() == null);
        assertThat(shown.deadLetterOf()).isEqualTo("orders");
        assertThat(DeadLetters.restored(letter, "orders", 3).partition()).isEqualTo(2);
        assertThat(DeadLetters.restored(letter, "orders", 2).partition()).isNull();
        assertThat(DeadLetters.restored(letter, "orders", 3).headers())
                .extracting(Header::key)
                .containsExactly("trace");
    }

    @Test
    void twoOriginsWithoutARetryNameNone() {
        ConsumerRecord<byte[], byte[]> letter = TestRecords.record("invoices-dlt", null, new byte[1]);
        letter.headers().add("kafka_dlt-original-topic", TestRecords.bytes("orders"));
        letter.headers().add("kafka_dlt-original-topic", TestRecords.bytes("invoices"));

        assertThat(DeadLetters.origin(letter)).isEmpty();
        letter.headers().add("retry_topic-attempts", Format.INT.write("2"));
        assertThat(DeadLetters.origin(letter)).contains("orders");
    }
}
