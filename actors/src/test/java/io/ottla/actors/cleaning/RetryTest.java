package io.ottla.actors.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetryTest {
    @Test
    void thePauseDoublesUpToItsLimit() {
        assertThat(Stream.iterate(Retry.NONE, retry -> retry.next(0, Duration.ofSeconds(15), Retry.AFTER_SETBACK))
                        .limit(5)
                        .map(Retry::pauseMs))
                .containsExactly(0L, 15_000L, 30_000L, 60_000L, 60_000L);
    }

    @Test
    void theLongestBackoffDoesNotOverflow() {
        Duration never = Duration.ofMillis(Long.MAX_VALUE);
        Retry retry = Retry.NONE.next(10, never, Retry.AFTER_ERROR).next(20, never, Retry.AFTER_ERROR);

        assertThat(retry.isDue(1L << 60)).isFalse();
    }
}
