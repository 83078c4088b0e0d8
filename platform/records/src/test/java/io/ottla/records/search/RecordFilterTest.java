package io.ottla.records.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.records.Format;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.TestRecords;
import io.ottla.schemas.Framing;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordFilterTest {
    private static final String ORDER =
            "{\"id\":5,\"orderId\":7,\"city\":\"K\\u00f6ln\",\"note\":\"say \\\"hi\\\" and go\",\"total\":\"120\",\"gone\":null,"
                    + "\"at\":\"2026-12-26T10:00:00Z\",\"a.b\":true,\"items\":[{\"price\":19.90},{\"price\":3}]}";

    private final TestRecords registry = new TestRecords();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            id = 5 | true
            value.id==5.0 | true
            $.id != 5 | false
            city = Köln and id >= 5 | true
            city = Köln and id > 5 | false
            city ~ KÖ | true
            city > 5 | false
            note = 'say "hi" and go' | true
            total > 99 | true
            total > "99" | false
            items.price = 19.9 | true
            items[1].price > 5 | false
            items.price != 3 | false
            gone = null and absent = null | true
            absent < 5 | false
            at < 2026-12-26T11:00:01+01:00 | true
            at >= 2026-12-27 | false
            at > 2026-12-26 10:01 | false
            at = 2026-12-26 11:00:00.000 +01:00 | true
            at = 2026-12-26 And at <= 2026-12-26 | true
            items.price < .5 | false
            id < abc | false
            order_id = 7 | true
            "a.b" = true | true
            key = 1005 | true
            headers.retry.count >= 2 | true
            headers.other != null | false
            id = 6 or id = 5 | true
            id = 6 OR id = 7 | false
            id = 5 or id = 6 and city = Bonn | true
            id = 6 and city = Köln or city = Bonn | false
            city = "Bonn" or "a.b" = true | true
            city = Bonn or Köln | false
            at = 1798279200000 | true
            at > 1798279200000 | false
            """)
    void comparesFields(String where, boolean matches) {
        ConsumerRecord<byte[], byte[]> record =
                TestRecords.record("t", Format.LONG.write("1005"), TestRecords.bytes(ORDER));
        record.headers().add("retry.count", TestRecords.bytes("2"));

        assertThat(filter(null, null, where).test(record)).isEqualTo(matches);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id",
                "id =",
                "= 5",
                "id = '5' or 6",
                "id = 5 and city",
                "id = 5 and",
                "id <> 5",
                "id > 5, city = Köln",
                "city = \"Köln"
            })
    void refusesWhatIsNoCondition(String where) {
        assertThatThrownBy(() -> filter(null, null, where)).hasMessageContaining("is no condition");
    }

    @Test
    void refusesParenthesesAroundAlternatives() {
        assertThatThrownBy(() -> filter(null, null, "(id = 5 or id = 6) and city = Bonn"))
                .hasMessageContaining("no parentheses");
    }

    @ParameterizedTest
    @CsvSource({
        "1798279200, at < 2026-01-01",
        "1798279200000000, at > 2027-06-01",
        "true, at > 5",
        "1798279200, at = 2026-12-26"
    })
    void countsTheFieldsThatItCannotCompare(String field, String where) {
        RecordFilter filter = filter(null, null, where);

        assertThat(filter.test(TestRecords.record("t", null, TestRecords.bytes("{\"at\":" + field + "}"))))
                .isFalse();
        assertThat(filter.incomparable()).isOne();
    }

    @Test
    void takesLongConditions() {
        RecordFilter filter = filter(null, null, "city != Bonn and ".repeat(10_000) + "city != Ulm");

        assertThat(filter.test(TestRecords.record("t", null, TestRecords.bytes(ORDER))))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Köln", "KÖLN", "\"id\": 5,", "say \"hi\"", "\"items\": [\n    {"})
    void findsTextAsItIsShownOrMeant(String text) {
        assertThat(filter(null, text, "").test(TestRecords.record("t", null, TestRecords.bytes(ORDER))))
                .isTrue();
        assertThat(filter(null, text, "")
                        .test(TestRecords.record("t", null, TestRecords.bytes("{\"id\":55,\"city\":\"Bonn\"}"))))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"id > 1,000", "id = 19,99", "at > 26.12.2026", "at > 2026-12-26 25:00", "id < 1 000"})
    void refusesWhatIsAlmostANumberOrATime(String where) {
        assertThatThrownBy(() -> filter(null, null, where)).hasMessageContaining("is no number");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2h", "15min", "7D", "@1798562578189"})
    void refusesAnAgeOrAnEpochMarkOnlyInAnOrder(String value) {
        assertThatThrownBy(() -> filter(null, null, "at > " + value))
                .hasMessageContainingAll(value, "a condition takes no age and no @");
        for (String asText : List.of("at = " + value, "at >= '" + value + "'")) {
            assertThat(filter(null, null, asText)
                            .test(TestRecords.record("t", null, TestRecords.bytes("{\"at\":\"" + value + "\"}"))))
                    .isTrue();
        }
    }

    @Test
    void namesAFieldThatNoRecordHad() {
        RecordFilter filter = filter(null, null, "items.prcie = 3");
        filter.test(TestRecords.record("t", null, TestRecords.bytes(ORDER)));
        assertThat(filter.absentField())
                .contains("No record that was read has value.items.prcie; one has price there.");

        filter.test(TestRecords.record("t", null, TestRecords.bytes("{\"items\":[{\"prcie\":1}]}")));
        filter.test(TestRecords.record("t", null, TestRecords.bytes(ORDER)));
        assertThat(filter.absentField()).isEmpty();
    }

    @Test
    void findsALongKeyWithoutARegistry() {
        registry.goDown();

        assertThat(filter("20000000", null, "").test(TestRecords.record("t", Format.LONG.write("20000000"), null)))
                .isTrue();
    }

    @Test
    void findsTextInsideBinaryDataBeyondWhatIsShown() {
        byte[] value = new byte[100_006];
        System.arraycopy(TestRecords.bytes("needle"), 0, value, 100_000, 6);

        assertThat(filter(null, "Needle", "").test(TestRecords.record("t", null, value)))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0x0000000001312d00 | 20000000
            0x00000000000003ed | 1005
            0x0000000001808101 | 25198849
            0x0000000001808101 | {"id": 8256}
            0xfffe | FF FE
            0x226b3322 | k3
            """)
    void findsAKeyInEachOfItsReadings(String key, String wanted) {
        assertThat(filter(wanted, null, "").test(TestRecords.record("orders", TestRecords.bytes(key), null)))
                .isTrue();
        assertThat(filter(wanted + "0", null, "").test(TestRecords.record("orders", TestRecords.bytes(key), null)))
                .isFalse();
    }

    @Test
    void doesNotHideThatItCouldNotLook() {
        RecordFilter filter = filter(null, null, "id = 1");
        filter.test(TestRecords.record("orders", null, Framing.withId(99, new byte[] {2})));
        registry.goDown();

        assertThat(filter.undecoded()).isEqualTo(1);
        assertThatThrownBy(() -> filter.test(TestRecords.record("orders", null, Framing.withId(1, new byte[] {2}))))
                .isInstanceOf(SchemaCatalog.Unavailable.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0x000000006302", "0x0000000063020202", "0xfffe"})
    void aFieldOfWhatWasNotDecodedIsNotAbsent(String value) {
        for (String where : List.of("status != DONE", "status = null")) {
            RecordFilter filter = filter(null, null, where);

            assertThat(filter.test(TestRecords.record("t", null, TestRecords.bytes(value))))
                    .as(where)
                    .isFalse();
            assertThat(filter.undecoded()).isOne();
            assertThat(filter.absentField()).isEmpty();
        }
    }

    @Test
    void aGuessedNumberDoesNotDifferWhereItsSchemasReadingIsEqual() {
        RecordFilter filter = filter(null, null, "id != 8256");

        assertThat(filter.test(TestRecords.record("t", null, TestRecords.bytes("0x0000000001808101"))))
                .isFalse();
        assertThat(filter.undecoded()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"=", "!="})
    void anOrWithinAValueIsNamedUntilARecordHasThatValue(String operator) {
        RecordFilter filter = filter(null, null, "city " + operator + " Bonn or Köln");

        assertThat(filter.test(TestRecords.record("t", null, TestRecords.bytes(ORDER))))
                .isEqualTo(operator.equals("!="));
        assertThat(filter.absentField().orElse("")).contains("'Bonn or Köln' is one value");

        filter.test(TestRecords.record("t", null, TestRecords.bytes("{\"city\":\"Bonn or Köln\"}")));
        assertThat(filter.absentField()).isEmpty();
    }

    @Test
    void aFieldNamedValueIsProposed() {
        RecordFilter filter = filter(null, null, "value = 23");

        assertThat(filter.test(TestRecords.record("t", null, TestRecords.bytes("{\"value\":23}"))))
                .isFalse();
        assertThat(filter.absentField().orElse("")).contains("write value.value");
    }

    private RecordFilter filter(String key, String text, String where) {
        return new RecordFilter(
                registry.decoder(), Optional.ofNullable(key), Optional.ofNullable(text), List.of(where));
    }
}
