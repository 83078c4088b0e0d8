package io.ottla.actors.health.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarningBookTest {
    private static final Instant START = Instant.ofEpochSecond(1_000);

    private final WarningBook book = new WarningBook();

    @Test
    void aWarningKeepsItsDateUntilALookMissesIt() {
        book.update(List.of(Finding.of(WarningKind.FLUSH, "a", "first", 2_000)), START);
        Finding changed = Finding.of(WarningKind.FLUSH, "a", "second", 0);

        assertThat(book.update(List.of(changed), START.plusSeconds(1)))
                .containsExactly(new Warning(changed, START.minusSeconds(2)));
        assertThat(book.update(List.of(), START.plusSeconds(2))).isEmpty();
        assertThat(book.update(List.of(changed), START.plusSeconds(3)))
                .containsExactly(new Warning(changed, START.plusSeconds(3)));
    }

    @Test
    void listsEachSubjectOnceByKindAndAge() {
        List<Warning> warnings = book.update(
                List.of(
                        Finding.of(WarningKind.COMPACTION, "young", "why", 1),
                        Finding.of(WarningKind.COMPACTION, "old", "why", 9),
                        Finding.of(WarningKind.COMPACTION, "old", "also", 5),
                        Finding.of(WarningKind.NO_CONTROLLER, "controller", "why", 0)),
                START);

        assertThat(warnings)
                .extracting(warning -> warning.finding().subject())
                .containsExactly("controller", "old", "young");
    }

    @Test
    void aReasonIsOneShortLine() {
        assertThat(Finding.of(WarningKind.FLUSH, "a", "line\n".repeat(1_000), 0).reason())
                .hasSize(500)
                .doesNotContain("\n");
    }
}
