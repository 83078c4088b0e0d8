package io.ottla.actors.health.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SlowFsyncsTest {
    private final SlowFsyncs slow = new SlowFsyncs();
    private long count;

    private List<Boolean> looks(int looks, long typicalMs) {
        return IntStream.range(0, looks)
                .mapToObj(look -> slow.look(Duration.ofMillis(typicalMs), ++count))
                .toList();
    }

    @Test
    void aNetworkVolumeAndAShortBurstRaiseNoWarning() {
        assertThat(looks(100, 20)).containsOnly(false);
        assertThat(looks(SlowFsyncs.LOOKS - 1, 900)).containsOnly(false);
        assertThat(looks(100, 49)).containsOnly(false);
    }

    @Test
    void theWarningLastsWhileTheDiskIsSlow() {
        assertThat(looks(SlowFsyncs.LOOKS + 1, 50)).endsWith(false, true, true);
        assertThat(looks(1, 20)).containsOnly(false);
    }

    @Test
    void anIdleDiskIsProbedOnlyAtTheStartAndWhileItSeemsSlow() {
        assertThat(slow.needsProbe(count)).isTrue();
        looks(1, 1);
        assertThat(slow.needsProbe(count)).isFalse();
        looks(1, 80);
        assertThat(slow.needsProbe(count)).isTrue();
        assertThat(slow.needsProbe(count + 1)).isFalse();
    }
}
