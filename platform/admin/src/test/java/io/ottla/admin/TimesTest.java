package io.ottla.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimesTest {
    private final Times times =
            new Times(Clock.fixed(Instant.parse("2026-11-22T12:00:00Z"), ZoneId.of("Europe/Prague")));

    @ParameterizedTest
    @CsvSource({
        "2026-11-22T10:00:00Z, 2026-11-22T10:00:00Z",
        "2026-11-22T10:00:00+02:00, 2026-11-22T08:00:00Z",
        "2026-11-22T10:00:00-02:00, 2026-11-22T12:00:00Z",
        "2026-11-22T10:00, 2026-11-22T10:00:00Z",
        "2026-11-22 10:00:00.000+0200, 2026-11-22T08:00:00Z",
        "2026-11-22, 2026-11-22T00:00:00Z",
        "90s, 2026-11-22T11:58:30Z",
        "15m, 2026-11-22T11:45:00Z",
        "2h, 2026-11-22T10:00:00Z",
        "7d, 2026-11-15T12:00:00Z",
        "7D, 2026-11-15T12:00:00Z",
        "2w, 2026-11-08T12:00:00Z",
        "6min, 2026-11-22T11:54:00Z",
        "@1500, 1970-01-01T00:00:01.500Z",
    })
    void readsTimes(String text, Instant instant) {
        assertThat(times.parse("--from", text)).isEqualTo(instant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"yesterday", "10", "2026-13-01", "-5m", "6M", "6MS", "6mo", "1y", "@", "@1763805600", ""})
    void refusesAnythingElse(String text) {
        assertThatThrownBy(() -> times.parse("--from", text))
                .isInstanceOf(InvalidChoiceException.class)
                .hasMessageStartingWith("--from takes a time");
    }
}
