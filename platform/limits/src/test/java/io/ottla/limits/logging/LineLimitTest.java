package io.ottla.limits.logging;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.limits.logging.LineLimit.Line;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LineLimitTest {
    private static final int PER_SECOND = 100;

    private final LineLimit lines = new LineLimit(PER_SECOND, Duration.ofSeconds(1));

    @Test
    void aFloodOfOnePrincipalEndsInOneNoticeAndHidesNoOther() {
        assertThat(IntStream.range(0, 10_000)
                        .mapToObj(i -> lines.next("mallory", 0))
                        .filter(line -> line != Line.NONE))
                .hasSize(PER_SECOND + 1)
                .containsOnlyOnce(Line.NOTICE)
                .endsWith(Line.NOTICE);

        assertThat(lines.next("bob", 0)).isEqualTo(Line.FULL);
        assertThat(lines.next("mallory", 1_000_000_000)).isEqualTo(Line.FULL);
    }

    @Test
    void manyPrincipalsShareOneAllowance() {
        assertThat(IntStream.range(0, 10_000)
                        .mapToObj(i -> lines.next("user" + i, 0))
                        .filter(line -> line == Line.FULL))
                .hasSize(LineLimit.MAX_SOURCES + PER_SECOND);
    }
}
