package io.ottla.actors.partition.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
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

    private static MemoryRecords batchAt(long offset) {
        return MemoryRecords.withRecords(offset, Compression.NONE, 1, new SimpleRecord(new byte[1]));
    }
}
