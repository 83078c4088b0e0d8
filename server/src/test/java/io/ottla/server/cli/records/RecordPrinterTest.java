package io.ottla.server.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.records.exchange.JsonLines;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class RecordPrinterTest {
    @Test
    void printsRecordsAsJsonWithTextWhereItIsText() {
        RecordHeaders headers = new RecordHeaders();
        headers.add("h", "1".getBytes(StandardCharsets.UTF_8));
        ConsumerRecord<byte[], byte[]> message = new ConsumerRecord<>(
                "t",
                0,
                5,
                1_000,
                TimestampType.CREATE_TIME,
                -1,
                -1,
                null,
                new byte[] {(byte) 0xff},
                headers,
                Optional.empty());

        assertThat(printed(out -> out.println(JsonLines.write(message, null))))
                .isEqualTo(
                        "{\"topic\":\"t\",\"partition\":0,\"offset\":5,\"timestamp\":\"1970-01-01T00:00:01Z\","
                                + "\"key\":null,\"value\":{\"base64\":\"/w==\"},\"headers\":[{\"key\":\"h\",\"value\":\"1\"}]}\n");
    }

    @Test
    void stopsPrintingWhenThereWereEnough() {
        List<ConsumerRecord<byte[], byte[]>> messages = IntStream.range(0, 5)
                .mapToObj(offset -> new ConsumerRecord<>("t", 0, offset, new byte[0], new byte[0]))
                .toList();

        assertThat(printed(out -> {
                    RecordPrinter printer = new RecordPrinter(out, 3, RecordFormat.parse("%o ")::format);
                    assertThat(printer.print(messages.subList(0, 2))).isTrue();
                    assertThat(printer.print(messages.subList(2, 5))).isFalse();
                }))
                .isEqualTo("0 1 2 ");
    }

    private static String printed(Consumer<PrintStream> printing) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, false, StandardCharsets.UTF_8);
        printing.accept(out);
        out.flush();
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
