package io.ottla.protocol.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FetchSizeTest {
    private static final long MEMORY_BYTES = 32L << 20;

    @Test
    void theLanesAskForMoreThanTheMemoryButFourResponsesFit() {
        long bytes = FetchSize.bytes(MEMORY_BYTES, Long.MAX_VALUE, 6, true);
        assertThat(6 * bytes).isGreaterThan(MEMORY_BYTES);
        assertThat(4 * bytes).isLessThan(MEMORY_BYTES);
    }

    @Test
    void aStalledBrokerLeavesRoomForAnother() {
        long bytes = FetchSize.bytes(MEMORY_BYTES, Long.MAX_VALUE, 2 * SourceFetcher.LANES_PER_BROKER, false);
        assertThat((SourceFetcher.LANES_PER_BROKER + 1) * bytes).isLessThan(MEMORY_BYTES);
    }

    @Test
    void littleMemoryOrALowThrottleStillAllowsAFetch() {
        assertThat(FetchSize.bytes(1_000, Long.MAX_VALUE, 8, true)).isEqualTo(896 << 10);
        assertThat(FetchSize.bytes(MEMORY_BYTES, 1, 8, true)).isEqualTo(1);
    }
}
