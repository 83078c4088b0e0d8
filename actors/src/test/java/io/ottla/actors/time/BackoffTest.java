package io.ottla.actors.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.limits.retry.Backoff;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void doublesUpToItsLimit() {
        Backoff backoff = new Backoff(50, 300);

        assertThat(LongStream.iterate(0, backoff::nextMs).limit(6).toArray())
                .containsExactly(0L, 50L, 100L, 200L, 300L, 300L);
    }
}
