package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.ROOT;
import static io.ottla.storage.Fixture.SMALL;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.appendMany;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.batchAt;
import static io.ottla.storage.Fixture.directory;
import static io.ottla.storage.Fixture.newLog;
import static io.ottla.storage.Fixture.open;
import static io.ottla.storage.Fixture.read;
import static io.ottla.storage.Fixture.slice;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.epoch.LeaderEpochFile;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class LogRetentionTest {
    @Test
    void deletesSegmentsByRecordTime() {
        PartitionLog log = newLog(SMALL.toBuilder().retentionMs(1_000).build());
        for (int i = 0; i < 100; i++) {
            append(log, batchAt(NOW - 10_000 + i, "v" + i));
        }
        append(log, batchAt(NOW, "new"));
        log.updateHighWatermark(101);
        LogView before = log.view();

        List<Deletion> deletions = log.deleteExpired(NOW);

        assertThat(log.view().segmentCount()).isEqualTo(1);
        assertThat(log.view().logStartOffset()).isPositive();
        assertThat(before.read(0, 100, 100, true)).isInstanceOf(ReadResult.SegmentGone.class);
        deletions.forEach(Deletion::run);
        assertThat(read(log.view(), log.view().logStartOffset())).endsWith("100=new");
    }

    @Test
    void takesExpiredFilesOutOfSightAtOnceAndDeletesThemAfterTheDelay() {
        InMemoryDisk disk = new InMemoryDisk();
        PartitionLog log = open(
                directory(disk),
                SMALL.toBuilder().retentionMs(0).fileDeleteDelayMs(7_000).build());
        appendMany(log, 100);
        log.updateHighWatermark(100);

        List<Deletion> deletions = log.deleteExpired(NOW + 10);

        assertThat(deletions).isNotEmpty().allMatch(deletion -> deletion.delayMs() == 7_000);
        Path firstSegment = ROOT.resolve("orders-0").resolve("00000000000000000000.log");
        assertThat(disk.files())
                .doesNotContain(firstSegment)
                .contains(firstSegment.resolveSibling(firstSegment.getFileName() + ".deleted"));
        deletions.forEach(Deletion::run);
        assertThat(disk.files()).noneMatch(file -> file.toString().endsWith(".deleted"));
    }

    @Test
    void rollsTheActiveSegmentWhenItExpiresToo() {
        PartitionLog log = newLog(LogConfig.builder().retentionMs(1_000).build());
        append(log, batch("a"));
        log.updateHighWatermark(1);

        assertThat(log.deleteExpired(NOW + 5_000)).hasSize(1);

        assertThat(log.view().logStartOffset()).isEqualTo(1);
        assertThat(append(log, batch("b")).baseOffset()).isEqualTo(1);
    }

    @Test
    void keepsWhatIsAboveTheHighWatermarkWhateverItsAge() {
        PartitionLog log = newLog(SMALL.toBuilder().retentionMs(1_000).build());
        appendMany(log, 100);

        assertThat(log.deleteExpired(NOW + 1_000_000)).isEmpty();
        assertThat(log.view().logStartOffset()).isZero();
    }

    @Test
    void lettingGoOfASliceKeepsItsBytesUntilThen() {
        PartitionLog log = newLog(SMALL.toBuilder().retentionMs(0).build());
        appendMany(log, 100);
        log.updateHighWatermark(100);
        LogSlice slice = slice(log.view().read(0, 500, 100, true));

        log.deleteExpired(NOW + 10).forEach(Deletion::run);

        ByteBuffer bytes = ByteBuffer.allocate(500);
        assertThat(slice.copyTo(bytes)).isEqualTo(500);
        assertThat(MemoryRecords.readableRecords(bytes.flip()).firstBatch().isValid())
                .isTrue();
        slice.release();
    }

    @Test
    void advancesTheLogStartUpToTheHighWatermark() {
        PartitionLog log = newLog(SMALL);
        appendMany(log, 100);
        log.updateHighWatermark(60);

        assertThat(log.advanceLogStart(61)).isFalse();
        assertThat(log.advanceLogStart(50)).isTrue();
        assertThat(log.advanceLogStart(40)).isFalse();

        assertThat(log.view().logStartOffset()).isEqualTo(50);
        assertThat(log.view().read(49, 100, 100, true)).isInstanceOf(ReadResult.OutOfRange.class);
        int before = log.view().segmentCount();
        log.deleteExpired(NOW).forEach(Deletion::run);
        assertThat(log.view().segmentCount()).isLessThan(before);
        assertThat(log.view().logStartOffset()).isEqualTo(50);
        assertThat(read(log.view(), 50)).startsWith("50=v50").hasSize(50);
    }

    @Test
    void doesNotRewriteTheEpochCheckpointWhenTheLogStartMoves() throws IOException {
        InMemoryDisk disk = new InMemoryDisk();
        PartitionLog log = Fixture.open(Fixture.directory(disk), SMALL);
        appendMany(log, 100);
        log.updateHighWatermark(100);
        LeaderEpochFile checkpoint = new LeaderEpochFile(disk, log.directory());

        log.advanceLogStart(50);
        log.deleteExpired(NOW).forEach(Deletion::run);
        appendMany(log, 1);

        assertThat(checkpoint.read().orElseThrow().start(0)).isZero();
    }
}
