package io.ottla.server.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.admin.Times;
import io.ottla.server.cli.command.UsageError;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class TailStartTest {
    private final Times times =
            new Times(Clock.fixed(Instant.parse("2026-11-22T12:00:00Z"), ZoneId.of("Europe/Prague")));

    @Test
    void tellsWordsOffsetsAndTimesApart() {
        assertThat(TailStart.parse("--from", "beginning", times)).isEqualTo(new TailStart.Beginning());
        assertThat(TailStart.parse("--from", "end", times)).isEqualTo(new TailStart.End());
        assertThat(TailStart.parse("--from", "1763805600000", times))
                .isEqualTo(new TailStart.AtOffset(1_763_805_600_000L));
        assertThat(TailStart.parse("--from", "2h", times))
                .isEqualTo(new TailStart.AtTime(Instant.parse("2026-11-22T10:00:00Z")));
        assertThatThrownBy(() -> TailStart.parse("--from", "-1", times)).isInstanceOf(UsageError.class);
    }
}
