package io.ottla.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FsyncsTest {
    private final Fsyncs fsyncs = new Fsyncs();

    @ParameterizedTest
    @CsvSource({"300, 0", "1999, 0", "2000, 250", "20000, 2500", "1000000, 5000"})
    void onlyASlowDiskGathersAndNeverForLong(long fsyncMicros, long pauseMicros) {
        fsyncs.add(Fsyncs.Kind.SHARED, fsyncMicros * 1_000);

        assertThat(fsyncs.gatherNanos()).isEqualTo(pauseMicros * 1_000);
    }

    @Test
    void theTypicalTimeIgnoresOutliersOldFsyncsAndTheBackground() {
        IntStream.range(0, 100).forEach(number -> fsyncs.add(Fsyncs.Kind.OWN, 900));
        IntStream.range(0, Fsyncs.WINDOW).forEach(number -> fsyncs.add(Fsyncs.Kind.OWN, number % 4 == 0 ? 900 : 7));
        IntStream.range(0, 100).forEach(number -> fsyncs.add(Fsyncs.Kind.BACKGROUND, 900));

        assertThat(fsyncs.typicalNanos()).isEqualTo(7);
        assertThat(fsyncs.total(Fsyncs.Kind.BACKGROUND)).isEqualTo(new Fsyncs.Total(100, 90_000));
    }

    @Test
    void aWatchedDiskCountsItsFsyncsByWhoWaits() throws IOException {
        DiskWatch watch = new DiskWatch();
        Disk disk = new WatchedDisk(new InMemoryDisk(), watch);
        Path root = Path.of("/logs");
        disk.createDirectories(root);

        try (FileChannel shared = disk.open(root.resolve("write-ahead-1"), Disk.Mode.CREATE);
                FileChannel own = disk.open(root.resolve("0.log"), Disk.Mode.CREATE)) {
            DiskWatch.whileClientsWait(() -> {
                shared.force(false);
                own.force(true);
                disk.syncDirectory(root);
            });
            own.force(true);
        }

        assertThat(Arrays.stream(Fsyncs.Kind.values())
                        .map(kind -> watch.fsyncs().total(kind).count()))
                .containsExactly(1L, 2L, 1L);
    }
}
