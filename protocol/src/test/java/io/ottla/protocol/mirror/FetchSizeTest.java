package io.ottla.protocol.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.protocol.Sizes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FetchSizeTest {
    private static final long MEMORY_BYTES = 32L << 20;
    private static final int MIB = 1 << 20;
    private static final int MAX_BYTES = Sizes.constant("mirror.FetchSize", "MAX_BYTES");
    private static final int OVERHEAD_BYTES = Sizes.constant("mirror.FetchSize", "OVERHEAD_BYTES");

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

    @Test
    void aThrottleCountsUpToTheLargestFetch() throws Exception {
        Sizes.ofLimit(
                "mirror.FetchSize",
                "MAX_BYTES",
                (bytes, within) -> assertThat(FetchSize.bytes(Long.MAX_VALUE, 2L * bytes, 1, true))
                        .isEqualTo(within ? bytes : MAX_BYTES));
    }

    @Test
    void memoryCountsInWholeMibUpToTheLargestFetch() {
        assertThat(ofOneLane(MIB - 1)).isEqualTo(MIB - OVERHEAD_BYTES);
        for (int buffer : new int[] {2 * MIB, MAX_BYTES}) {
            assertThat(ofOneLane(buffer - 1)).isEqualTo(buffer - MIB - OVERHEAD_BYTES);
            assertThat(ofOneLane(buffer)).isEqualTo(buffer - OVERHEAD_BYTES);
            assertThat(ofOneLane(buffer + 1)).isEqualTo(buffer - OVERHEAD_BYTES);
        }
        assertThat(ofOneLane(MAX_BYTES + MIB - 1)).isEqualTo(MAX_BYTES - OVERHEAD_BYTES);
        assertThat(ofOneLane(MAX_BYTES + MIB)).isEqualTo(MAX_BYTES);
    }

    @ParameterizedTest
    @CsvSource({"HELD_OF_ONE_BROKER, true", "HELD_OF_SEVERAL_BROKERS, false"})
    void lanesBeyondTheHeldResponsesShrinkNoFetch(String name, boolean oneBroker) throws Exception {
        int held = Sizes.constant("mirror.FetchSize", name);
        long memoryBytes = (long) held * (held - 1) * MIB;
        Sizes.ofLimit(
                "mirror.FetchSize",
                name,
                (lanes, within) -> assertThat(FetchSize.bytes(memoryBytes, Long.MAX_VALUE, lanes, oneBroker))
                        .as("%d lanes", lanes)
                        .isEqualTo(memoryBytes / (within ? lanes : held) - OVERHEAD_BYTES));
    }

    private static int ofOneLane(long memoryBytes) {
        return FetchSize.bytes(memoryBytes, Long.MAX_VALUE, 1, true);
    }
}
