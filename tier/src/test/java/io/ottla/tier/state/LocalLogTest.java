package io.ottla.tier.state;

import static io.ottla.tier.state.Replicas.HOUR_MS;
import static io.ottla.tier.state.Replicas.keeping;
import static io.ottla.tier.state.Replicas.log;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.LocalSegment;
import io.ottla.storage.config.TierConfig;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalLogTest {
    @ParameterizedTest
    @CsvSource({
        "-1, -1, 40, 0",
        "-1, 0, 40, 40",
        "-1, 0, 39, 30",
        "-1, 300, 40, 20",
        "-1, 301, 40, 10",
        "7500, -1, 40, 30",
        "8000, -1, 40, 20",
        "9500, 300, 40, 20"
    })
    void localRetentionTrimsWhatTheStoreHolds(long ms, long bytes, long storeEnd, long below) {
        assertThat(log(keeping(ms, bytes), storeEnd).trimBelow(10_000)).isEqualTo(below);
    }

    @Test
    void aTimestampInTheFuturePinsNoSegment() {
        List<LocalSegment> segments =
                List.of(new LocalSegment(0, 10, 100, Long.MAX_VALUE, 0, 0), new LocalSegment(10, 10, 0, 0, 0, 0));

        assertThat(new LocalLog(segments, keeping(1_000, -1), 10, 10).trimBelow(1_001))
                .isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource({
        "0, -1, false, 3",
        "7500, -1, false, 2",
        "9500, -1, false, 0",
        "9500, 300, false, 1",
        "9500, -1, true, 3"
    })
    void aCopyLagEndsByAgeByBytesOrByAFullDisk(long lagMs, long lagBytes, boolean diskIsFull, int due) {
        LocalLog log = log(new TierConfig(true, true, -1, -1, lagMs, lagBytes, HOUR_MS), 10);

        assertThat(log.awaitingCopy(10, diskIsFull, 10_000))
                .isEqualTo(log.segments().subList(1, 1 + due));
    }

    @Test
    void withoutCopyingNothingIsCopiedTrimmedOrRolled() {
        LocalLog log = log(new TierConfig(true, false, 0, 0, 0, -1, 1), 20);

        assertThat(log.awaitingCopy(20, true, HOUR_MS)).isEmpty();
        assertThat(log.trimBelow(HOUR_MS)).isZero();
        assertThat(log.rollAt(1, HOUR_MS)).isEqualTo(LocalLog.NO_ROLL);
    }

    @Test
    void theActiveSegmentRollsAfterItsTimeOrWhenLocalRetentionWaitsForIt() {
        assertThat(log(keeping(-1, -1), 0).rollAt(1, 4_000 + HOUR_MS - 1)).isEqualTo(LocalLog.NO_ROLL);
        assertThat(log(keeping(-1, -1), 0).rollAt(1, 4_000 + HOUR_MS)).isEqualTo(40);
        assertThat(log(keeping(1_000, -1), 40).rollAt(30_000, 5_001)).isEqualTo(40);
        assertThat(log(keeping(1_000, -1), 30).rollAt(30_000, 5_001)).isEqualTo(LocalLog.NO_ROLL);
    }

    @Test
    void aFullDiskShortensRounds() {
        List<LocalSegment> segments = LongStream.range(0, 40)
                .mapToObj(offset -> new LocalSegment(offset, offset + 1, 5 << 20, 0, 0, 0))
                .toList();
        LocalLog log = new LocalLog(segments, Replicas.keeping(-1, -1), 0, 40);

        assertThat(log.nextRound(log.sealed(), 64, false)).hasSize(26);
        assertThat(log.nextRound(log.sealed(), 64, true)).hasSize(2);
    }
}
