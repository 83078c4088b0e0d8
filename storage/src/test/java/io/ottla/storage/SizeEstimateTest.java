package io.ottla.storage;

import static io.ottla.storage.Fixture.batch;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The size of a log's newest records, from which a broker tells how fast the log grows. */
class SizeEstimateTest extends LogFixture {
    @Test
    void equalBatchesAreCountedExactlyAcrossSegments() {
        int bytes = batch("a").sizeInBytes();
        for (int offset = 0; offset < 8; offset++) {
            follow(at(offset, 1, batch("a")));
            if (offset % 4 == 3) {
                roll();
            }
        }

        for (int from = 0; from <= 9; from++) {
            assertThat(log.view().estimateBytesFrom(from)).isEqualTo((long) Math.max(0, 8 - from) * bytes);
        }
    }
}
