package io.ottla.records.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.records.RecordDecoder;
import io.ottla.records.TestRecords;
import io.ottla.records.codec.JsonData;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExchangeTest {
    private final RecordDecoder decoder = new TestRecords().decoder();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0x00ff",
                "0x000000000102",
                "{\"base64\":\"AA==\"}",
                "null",
                "a\r\nb😀",
                "0xefbfbd",
                "0xeda080"
            })
    void aJsonLineKeepsTheBytes(String data) {
        byte[] bytes = TestRecords.bytes(data);
        ConsumerRecord<byte[], byte[]> record = TestRecords.record("orders", null, bytes);
        record.headers().add("a", bytes).add("a", null);

        String line = JsonLines.write(record, decoder.show(record));
        ConsumerRecord<byte[], byte[]> read = JsonLines.read(JsonData.require(line));

        assertThat(line).hasLineCount(1);
        assertThat(read.key()).isNull();
        assertThat(read.value()).isEqualTo(bytes);
        assertThat(read.headers()).isEqualTo(record.headers());
        assertThat(JsonLines.timestamp(JsonData.require(line))).isEqualTo(record.timestamp());
    }

    @Test
    void anObjectWithoutAValueIsNoTombstone() {
        assertThatThrownBy(() -> JsonLines.read(JsonData.require("{\"id\":1}")))
                .hasMessageContaining("'value' is missing");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            =HYPERLINK("x") | "'=HYPERLINK(""x"")"
            +1+1 | "'+1+1"
            -2+3 | "'-2+3"
            @SUM(A1) | "'@SUM(A1)"
            ` =1` | "' =1"
            ＝1 | "'＝1"
            -19.99 | "-19.99"
            a,b=c | "a,b=c"
            `` | ""
            """)
    void csvKeepsFormulasText(String text, String field) {
        ConsumerRecord<byte[], byte[]> record = TestRecords.record("t", TestRecords.bytes(text), null);

        assertThat(Csv.row(record, decoder.show(record)))
                .isEqualTo("\"t\",0,7,2025-12-26T10:15:30.123Z," + field + ",,\r\n");
    }
}
