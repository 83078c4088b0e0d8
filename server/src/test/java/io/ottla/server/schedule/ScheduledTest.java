package io.ottla.server.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.limits.conventions.ScheduledTopic;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduledTest {
    private static final long NOW_MS = Instant.parse("2027-03-01T00:00:00Z").toEpochMilli();

    @ParameterizedTest
    @CsvSource({
        "at=2027-03-01T09:00:00+01:00, 2027-03-01T08:00:00Z",
        "at=2027-03-01 09:00Z, 2027-03-01T09:00:00Z",
        "at=2027-03-01t09:00:00.0001z, 2027-03-01T09:00:00.001Z",
        "at=1803891600000, 2027-03-01T09:00:00Z",
        "at=2020-01-01T00:00:00Z, 2027-03-01T00:00:00Z",
        "at=2028-03-01T00:00:00Z, 2028-03-01T00:00:00Z",
        "delay.ms= 1500, 2027-03-01T00:00:01.500Z",
        "delay.ms=-3, 2027-03-01T00:00:00Z"
    })
    void readsATime(String header, Instant due) {
        assertThat(read("topic=mails;" + header).dueMs()).isEqualTo(due.toEpochMilli());
    }

    @ParameterizedTest
    @CsvSource({
        "topic=mails;at=1803891600, epoch seconds",
        "topic=mails;at=1970-01-21T21:04:51.600Z, epoch seconds",
        "topic=mails;at=1803891600000000, more than a year",
        "topic=mails;at=2028-03-01T00:00:01Z, more than a year",
        "topic=mails;at=+999999999-01-01T00:00:00Z, must be epoch milliseconds",
        "topic=mails;at=2027-03-01T09:00:00, have a zone",
        "topic=mails;delay.ms=1803891600000, more than a year",
        "topic=mails;delay.ms=5s, whole milliseconds",
        "topic=mails, either a time or a delay",
        "topic=mails;delay.ms=1;at=1803891600000, either a time or a delay",
        "topic=mails;delay.ms=1;delay.ms=2, twice",
        "topic=mails;delay=1, is not one of",
        "topic=mails;delay.ms=1;id=, 1 to 255",
        "topic=mails;delay.ms=1;partition=-1, must be a number",
        "topic=mails;cancel=true, A cancellation has only",
        "topic=mails;cancel=false;id=a, A cancellation has only",
        "delay.ms=1, must name the record's topic"
    })
    void refusesWhatCannotBeMeant(String headers, String reason) {
        assertThatThrownBy(() -> read(headers)).hasMessageContaining(reason);
    }

    @Test
    void theStoredFormatStays() {
        byte[] stored = read("topic=t;at=1803891600000;id=i;partition=2").encode();

        assertThat(HexFormat.of().formatHex(stored))
                .isEqualTo("01" + "%016x".formatted(1803891600000L) + "00000002" + "0000000177" + "0000000174"
                        + "0000000169" + "ffffffff" + "00000000");
        assertThat(Scheduled.decode(new ConsumerRecord<>("", 0, 0, null, stored))
                        .orElseThrow()
                        .encode())
                .isEqualTo(stored);
        for (int length = 0; length < stored.length; length++) {
            assertThat(Scheduled.decode(new ConsumerRecord<>("", 0, 0, null, Arrays.copyOf(stored, length))))
                    .isEmpty();
        }
    }

    private static Scheduled read(String text) {
        Headers headers = new RecordHeaders();
        for (String header : text.split(";")) {
            headers.add(ScheduledTopic.PREFIX + header.split("=", 2)[0], Utils.utf8(header.split("=", 2)[1]));
        }
        return Scheduled.of("w", null, new byte[0], headers, NOW_MS);
    }
}
