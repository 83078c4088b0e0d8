package io.ottla.actors.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.access.DenialLines.Line;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DenialLinesTest {
    private final DenialLines lines = new DenialLines();

    @Test
    void aFloodOfOnePrincipalEndsInOneNoticeAndHidesNoOther() {
        assertThat(IntStream.range(0, 10_000)
                        .mapToObj(i -> lines.next("mallory", 0))
                        .filter(line -> line != Line.NONE))
                .hasSize(DenialLines.PER_SECOND + 1)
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
                .hasSize(DenialLines.MAX_PRINCIPALS + DenialLines.PER_SECOND);
    }
}
