package io.ottla.streams.runtime.restore;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FirstCatchUpTest {
    @Test
    void aStandbyIsReadableFromTheFirstKnownEnd() {
        FirstCatchUp standby = new FirstCatchUp();
        standby.observe(0, LocalTask.UNKNOWN_LAG);
        standby.observe(1, 4);
        assertThat(standby.done()).isFalse();
        standby.observe(5, 100);
        assertThat(standby.done()).isTrue();
    }
}
