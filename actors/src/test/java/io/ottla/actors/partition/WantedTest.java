package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.StorageException;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WantedTest {
    private static final StorageException DAMAGED = new StorageException("the log is damaged");

    private final Wanted wanted = new Wanted();

    @ParameterizedTest
    @ValueSource(strings = {"No space left on device", "Too many open files"})
    void retriesForAsLongAsAShortageLasts(String reason) {
        StorageException shortage = new StorageException("cannot open the log", new IOException(reason));
        for (int attempt = 0; attempt < 100; attempt++) {
            assertThat(wanted.failed(shortage, attempt)).isBetween(500L, 60_000L);
        }
        assertThat(wanted.failed(DAMAGED, 100)).isEqualTo(60_000);
    }

    @Test
    void givesADamagedLogUpAfterTenRetries() {
        for (int attempt = 0; attempt < 10; attempt++) {
            assertThat(wanted.failed(DAMAGED, attempt)).isPositive();
        }
        assertThat(wanted.failed(DAMAGED, 10)).isNegative();
    }
}
