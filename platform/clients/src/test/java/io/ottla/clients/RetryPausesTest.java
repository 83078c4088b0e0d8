package io.ottla.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RetryPausesTest {
    @Test
    void doublesUpToTheMaximum() {
        assertThat(LongStream.generate(new RetryPauses(300, 1_000)::nextMs).limit(4))
                .containsExactly(300L, 600L, 1_000L, 1_000L);
        assertThat(new RetryPauses(300, 100).nextMs()).isEqualTo(100);
    }

    @Test
    void doesNotOverflowWithoutAMaximum() {
        assertThat(LongStream.generate(new RetryPauses(300, Long.MAX_VALUE)::nextMs)
                        .limit(100))
                .isSorted()
                .endsWith(Long.MAX_VALUE);
    }

    @Test
    void onlyAStableRunResetsThePause() {
        RetryPauses backoff = new RetryPauses(250, 30_000, 120_000);
        assertThat(LongStream.of(1_000, 1_000, 120_000, 120_001).map(backoff::afterFailure))
                .containsExactly(250L, 500L, 1_000L, 250L);
    }
}
