package io.ottla.actors.partition.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.PartitionImage;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FirstCopyTest {
    private static final long WATERMARK = 100;

    @ParameterizedTest(name = "the second leader has sent a batch: {0}")
    @ValueSource(booleans = {true, false})
    void aGapOfTheFirstLeaderRestartsACopyThatHasBatchesOfAnother(boolean hasSent) {
        FirstCopy copy = new FirstCopy();
        assertThat(copy.mustRestart(1, true, 0, batchAt(0), WATERMARK)).isFalse();
        assertThat(copy.mustRestart(2, false, 1, hasSent ? batchAt(1) : MemoryRecords.EMPTY, WATERMARK))
                .isFalse();

        assertThat(copy.mustRestart(1, false, hasSent ? 2 : 1, batchAt(50), WATERMARK))
                .isEqualTo(hasSent);
    }

    @ParameterizedTest(name = "it had caught up: {0}")
    @ValueSource(booleans = {true, false})
    void anUncleanElectionMayTakeWhatHasReplacedTheRecordsOfAGap(boolean caughtUp) {
        FirstCopy copy = new FirstCopy();
        copy.takes(0, 0, batchAt(50), WATERMARK);
        copy.takes(0, caughtUp ? WATERMARK : 51, MemoryRecords.EMPTY, WATERMARK);

        assertThat(copy.mayLackKeys(afterUncleanElectionOf(2), 1)).isEqualTo(!caughtUp);
    }

    @Test
    void aReplicaThatAnElectionCountsOnKeepsItsGaps() {
        FirstCopy copy = new FirstCopy();
        copy.takes(0, 0, batchAt(50), WATERMARK);

        assertThat(copy.mayLackKeys(afterUncleanElectionOf(1), 1)).isFalse();
    }

    private static PartitionImage afterUncleanElectionOf(int leader) {
        List<Integer> none = List.of();
        return new PartitionImage(
                0,
                List.of(1, 2),
                List.of(leader),
                none,
                PartitionImage.NO_LEADER,
                none,
                none,
                leader,
                3,
                3,
                none,
                0,
                Optional.empty(),
                false,
                none,
                3);
    }

    private static MemoryRecords batchAt(long offset) {
        return MemoryRecords.withRecords(offset, Compression.NONE, 1, new SimpleRecord(new byte[1]));
    }
}
