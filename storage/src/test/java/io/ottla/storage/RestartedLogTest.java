package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.ROOT;
import static io.ottla.storage.Fixture.SMALL;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.batchAt;
import static io.ottla.storage.Fixture.flush;
import static io.ottla.storage.Fixture.idempotent;
import static io.ottla.storage.Fixture.read;
import static io.ottla.storage.Fixture.transactional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What a log forgets and keeps when it is cut, also with a full disk, and when it begins anew further up. */
class RestartedLogTest {
    private final InMemoryDisk disk = new InMemoryDisk();
    private LogDirectory directory = Fixture.directory(disk);
    private PartitionLog log = Fixture.open(directory, SMALL);

    @Test
    void openingALogExpiresNoProducer() {
        append(log, idempotent(7, 0, 0, "v"));
        log.close();

        log = directory.openLog(
                PARTITION, Fixture.TOPIC_ID, SMALL, NOW + Duration.ofDays(2).toMillis());

        assertThat(append(log, idempotent(7, 0, 0, "v")).duplicate()).isTrue();
    }

    @Test
    void ignoresASnapshotBelowTheFirstSegment() throws IOException {
        append(log, transactional(7, 0, 0, "open"));
        restart();
        Path snapshot = SegmentFiles.path(log.directory(), 1, SegmentFiles.SNAPSHOT);
        byte[] stale = disk.content(snapshot);
        log.truncateFullyAndStartAt(1_000);
        AtomicFile.replace(disk, snapshot, ByteBuffer.wrap(stale));
        disk.processGone();

        assertThat(Fixture.open(Fixture.directory(disk), SMALL).producers()).isEmpty();
    }

    @Test
    void aLogThatBeginsAnewKnowsNoTransactionFromBefore() {
        append(log, transactional(7, 0, 0, "open"));
        restart();

        log.truncateFullyAndStartAt(1_000);
        append(log, batch("a"));
        log.updateHighWatermark(1_001);

        assertThat(log.view().lastStableOffset()).isEqualTo(1_001);
        assertThat(log.producers()).isEmpty();
        restart();
        assertThat(log.producers()).isEmpty();
        assertThat(log.view().lastStableOffset()).isEqualTo(1_001);
    }

    @Test
    void orderlyEndsLeaveNoMoreThanOneSnapshotInTheMiddleOfASegment() {
        for (int life = 0; life < 10; life++) {
            append(log, idempotent(7, 0, life, "v"));
            restart();
        }

        assertThat(disk.files())
                .filteredOn(file -> file.toString().endsWith(SegmentFiles.SNAPSHOT))
                .hasSize(1);
        assertThat(append(log, idempotent(7, 0, 9, "v")).duplicate()).isTrue();
    }

    @Test
    void recordsWithoutATimestampDoNotRollALogThatBeganAnew() {
        log.truncateFullyAndStartAt(1_000);

        append(log, batchAt(-1, "a"));
        append(log, batchAt(-1, "b"));

        assertThat(log.view().segmentCount()).isOne();
    }

    @Test
    void whatWasCutOffDoesNotComeBackWhenALaterSegmentIsFlushed() {
        append(log, batch("a"));
        append(log, batch("old"));
        flush(log);
        log.truncateTo(1);
        log.updateConfig(SMALL.toBuilder().segmentBytes(100).build());
        append(log, batch("new"));
        assertThat(log.view().segmentCount()).isEqualTo(2);

        flush(log);
        directory.checkpoint();
        disk.powerGone();

        assertThat(read(Fixture.open(Fixture.directory(disk), SMALL).view(), 0)).containsExactly("0=a", "1=new");
    }

    @Test
    void aFullDiskDoesNotKeepALogFromBeingCut() {
        for (int i = 0; i < 60; i++) {
            append(log, batch("v" + i));
        }
        log.updateHighWatermark(60);
        flush(log);
        directory.checkpoint();
        disk.setCapacity(disk.usedBytes());

        log.truncateTo(17);

        assertThat(read(log.view(), 0)).hasSize(17);
        assertThat(append(log, batch("other")).baseOffset()).isEqualTo(17);
        disk.processGone();
        disk.setCapacity(Long.MAX_VALUE);
        assertThat(read(Fixture.open(Fixture.directory(disk), SMALL).view(), 0))
                .hasSize(18)
                .endsWith("16=v16", "17=other");
    }

    @Test
    void aFullDiskDoesNotKeepALogFromBeginningAnew() {
        for (int i = 0; i < 60; i++) {
            append(log, batch("v" + i));
        }
        flush(log);
        directory.checkpoint();
        disk.setCapacity(disk.usedBytes());

        log.truncateFullyAndStartAt(1_000);

        assertThat(append(log, batch("a")).baseOffset()).isEqualTo(1_000);
        assertThat(disk.exists(ROOT.resolve(PARTITION.toString()))).isTrue();
    }

    private void restart() {
        directory.close();
        directory = Fixture.directory(disk);
        log = directory.openLog(PARTITION, Fixture.TOPIC_ID, SMALL, NOW);
    }

    @Test
    void aTruncationOnAFullDiskKeepsTheCheckpoints() throws IOException {
        checkpointSixtyRecords();
        disk.setCapacity(disk.usedBytes());

        log.truncateTo(7);

        DirectoryCheckpoints stored = DirectoryCheckpoints.read(disk, ROOT);
        assertThat(stored.logStart(PARTITION)).isEqualTo(5);
        assertThat(stored.highWatermark(PARTITION)).isEqualTo(7);
        assertThat(stored.recoveryPoint(PARTITION)).isBetween(6L, 7L);
    }

    @Test
    void loweringACheckpointIsRetriedAfterAFailedWrite() throws IOException {
        checkpointSixtyRecords();
        DirectoryCheckpoints checkpoints = DirectoryCheckpoints.read(disk, ROOT);
        disk.refuseNextOpen();
        assertThatThrownBy(() -> checkpoints.lower(PARTITION, 7, 5, 7)).isInstanceOf(IOException.class);

        checkpoints.lower(PARTITION, 7, 5, 7);

        assertThat(DirectoryCheckpoints.read(disk, ROOT).recoveryPoint(PARTITION))
                .isEqualTo(7);
    }

    private void checkpointSixtyRecords() {
        Fixture.appendMany(log, 60);
        log.updateHighWatermark(60);
        log.advanceLogStart(5);
        flush(log);
        directory.checkpoint();
    }
}
