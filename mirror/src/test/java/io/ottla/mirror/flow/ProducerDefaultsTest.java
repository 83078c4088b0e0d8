package io.ottla.mirror.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ProducerDefaultsTest {
    @Test
    void fewPartitionsGetLargerBatches() {
        assertThat(ProducerDefaults.batchBytes(32, Long.MAX_VALUE, Map.of())).isEqualTo(512 << 10);
        assertThat(ProducerDefaults.batchBytes(33, Long.MAX_VALUE, Map.of())).isEqualTo(256 << 10);
    }

    @Test
    void aBatchFitsTheTopicsAndTheUsersLimits() {
        assertThat(ProducerDefaults.batchBytes(1, 100_000, Map.of())).isEqualTo(100_000);
        assertThat(ProducerDefaults.batchBytes(1, 100_000, Map.of("buffer.memory", "80000")))
                .isEqualTo(40_000);
        assertThat(ProducerDefaults.batchBytes(1, 100_000, Map.of("max.request.size", "60000")))
                .isEqualTo(30_000);
    }
}
