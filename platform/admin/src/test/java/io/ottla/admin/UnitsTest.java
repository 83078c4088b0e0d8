package io.ottla.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitsTest {
    @ParameterizedTest
    @CsvSource({
        "retention.ms, 7d, 604800000",
        "segment.ms, 1.5 h, 5400000",
        "retention.ms, -1, -1",
        "log.retention.hours, 2d, 48",
        "segment.bytes, 1GiB, 1073741824",
        "ottla.balance.bytes.per.second, 200mb, 200000000",
        "max.message.bytes, 1000, 1000",
        "ssl.key.password, 7d, 7d",
        "cleanup.policy, compact, compact"
    })
    void expandsTimesAndSizesOnly(String name, String value, String expanded) {
        assertThat(Units.expand(name, value)).isEqualTo(expanded);
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms, 1GiB, takes a time",
        "retention.ms, 3M, takes a time",
        "retention.bytes, 7d, takes a size",
        "retention.bytes, 1G, takes a size",
        "log.retention.hours, 90min, whole number",
        "retention.bytes, 9999999999TiB, too large"
    })
    void refusesWhatItWouldHaveToGuess(String name, String value, String reason) {
        assertThatThrownBy(() -> Units.expand(name, value))
                .isInstanceOf(InvalidChoiceException.class)
                .hasMessageContainingAll(name, value, reason);
    }

    @Test
    void shortensWhatItExpands() {
        assertThat(Units.shorten("retention.ms", "604800000")).isEqualTo("7d");
        assertThat(Units.shorten("segment.bytes", "1073741824")).isEqualTo("1GiB");
        assertThat(Units.shorten("flush.messages", "1024")).isEqualTo("1024");
        for (String name : List.of("retention.ms", "retention.bytes", "log.retention.hours")) {
            for (String value : List.of("-1", "0", "1500", "90000", "3072", "007", "9223372036854775807")) {
                assertThat(Units.expand(name, Units.shorten(name, value))).isEqualTo(value);
            }
        }
    }
}
