package io.ottla.tier.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TierTotals;
import io.ottla.storage.LocalSegment;
import io.ottla.storage.config.LogConfig;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The store has the first three of five segments, and the disk still has the last three. */
class ExpiryTest {
    private static final TierPointer STORED = new TierPointer(
            3,
            0,
            Optional.empty(),
            0,
            30,
            0,
            new TierTotals(3, 300, 2_000, 10, 100, 0, List.of()),
            Optional.empty(),
            30);
    private static final List<LocalSegment> LOCAL = Replicas.segments(5).subList(2, 5);

    private static long start(long ms, long bytes, long highWatermark) {
        LogConfig config =
                LogConfig.builder().retentionMs(ms).retentionBytes(bytes).build();
        return Expiry.start(STORED, LOCAL, config, highWatermark, Long.MAX_VALUE, 10_000);
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "401, 0", "400, 10", "201, 10", "200, 30", "100, 40", "0, 50"})
    void noByteCountsTwice(long retentionBytes, long start) {
        assertThat(start(-1, retentionBytes, 50)).isEqualTo(start);
    }

    @ParameterizedTest
    @CsvSource({"10000, 0", "9999, 10", "7999, 30", "6999, 40"})
    void ageAlsoExpiresWhatNeverReachedTheStore(long retentionMs, long start) {
        assertThat(start(retentionMs, -1, 50)).isEqualTo(start);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "9, 0", "10, 10", "29, 10", "30, 30", "39, 30", "40, 40"})
    void ageExpiresNoUnfinishedJob(long keptFrom, long start) {
        LogConfig config = LogConfig.builder().retentionMs(6_999).build();

        assertThat(Expiry.start(STORED, LOCAL, config, 50, keptFrom, 10_000)).isEqualTo(start);
    }

    @Test
    void nothingExpiresAboveTheHighWatermark() {
        assertThat(start(0, 0, 45)).isEqualTo(40);
    }
}
