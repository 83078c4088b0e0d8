package io.ottla.storage;

import static io.ottla.storage.CompactionRig.batchOf;
import static io.ottla.storage.CompactionRig.compact;
import static io.ottla.storage.CompactionRig.put;
import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.appendMarker;
import static io.ottla.storage.Fixture.marker;
import static io.ottla.storage.Fixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.cleaning.CompactedSegment;
import io.ottla.storage.cleaning.CompactionOwner;
import io.ottla.storage.cleaning.CompactionResult;
import io.ottla.storage.cleaning.LogCompaction;
import io.ottla.storage.compaction.CompactionOptions;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.ForceFailedException;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.FileAccess;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compaction of unusual records, and compactions that something overtakes. */
class CompactionEdgesTest extends LogFixture {
    private static final long HORIZON_MS = LogConfig.DEFAULT.deleteRetentionMs();
    private static final SimpleRecord KEYLESS = new SimpleRecord(NOW, Fixture.bytes("no key"));

    @Test
    void dropsAndCountsRecordsWithoutAKeyFromBeforeTheTopicWasCompacted() {
        append(log, batchOf(KEYLESS, keyed("a", "1")));
        sealAll();

        assertThat(compact(log, NOW).recordsWithoutKey()).isEqualTo(1);
        assertThat(read(log.view(), 0)).containsExactly("1=1");
    }

    @Test
    void countsEachVersionOnceWhereTheLastCompactionEndedWithinABatch() {
        configure(config -> config.compactionVersions(2));
        append(log, batchOf(KEYLESS, keyed("a", "1"), keyed("a", "2"), keyed("a", "3")));
        sealAll();
        log.finishCompaction(log.startCompaction(NOW), 3);

        compact(log, NOW);

        assertThat(read(log.view(), 0)).containsExactly("2=2", "3=3");
    }

    @Test
    void neitherAbortedRecordsNorMarkersAreVersions() {
        configure(config -> config.compactionVersions(2));
        append(log, inTransaction(7, 0, "committed"));
        appendMarker(log, marker(7, 0, ControlRecordType.COMMIT, 1));
        append(log, inTransaction(8, 0, "aborted"));
        appendMarker(log, marker(8, 0, ControlRecordType.ABORT, 1));
        sealAll();
        compact(log, NOW);
        put(log, "a", "newest");
        sealAll();

        compact(log, NOW);

        assertThat(CompactionRig.records(log.view()))
                .extracting(CompactionRig.Kept::value)
                .containsExactly("committed", "newest");
    }

    @Test
    void keepsTheHeaderOfTheMarkerThatFencedAProducer() {
        append(log, inTransaction(7, 0, "first"));
        appendMarker(log, marker(7, 0, ControlRecordType.ABORT, 1));
        append(log, inTransaction(7, 1, "second"));
        appendMarker(log, marker(7, 1, ControlRecordType.ABORT, 1));

        for (int round = 0; round < 4; round++) {
            put(log, "other", "v");
            sealAll();
            compact(log, NOW + round * HORIZON_MS);
        }
        reopen();

        assertThat(CompactionRig.batches(log.view()))
                .filteredOn(batch -> batch.producerId() == 7)
                .singleElement()
                .satisfies(left -> {
                    assertThat(left.baseOffset()).isEqualTo(3);
                    assertThat(left.producerEpoch()).isEqualTo((short) 1);
                    assertThat(left.countOrNull()).isZero();
                });
    }

    @Test
    void controlRecordsThatAreNoMarkersEndNoTransactionAndStay() {
        append(log, inTransaction(7, 0, "open"));
        int typeAt = BatchHeader.BYTES + 7;
        short controlOnly = 0x20;
        MemoryRecords commit = marker(7, 0, ControlRecordType.COMMIT, 1);
        appendMarker(log, patched(commit, bytes -> bytes.putShort(typeAt, ControlRecordType.LEADER_CHANGE.type())));
        appendMarker(
                log,
                patched(commit, bytes -> bytes.putLong(43, BatchHeader.NONE).putShort(21, controlOnly)));
        assertThat(log.inTransaction(7, (short) 0)).isTrue();
        appendMarker(log, commit);

        for (int round = 0; round < 2; round++) {
            put(log, "other", "v");
            sealAll();
            compact(log, NOW + round * HORIZON_MS);
        }

        assertThat(Fixture.readOnce(log.view(), 1, 1))
                .extracting(Record::offset)
                .containsExactly(1L);
    }

    @ParameterizedTest
    @ValueSource(longs = {NOW, -1})
    void waitsForTheNewestTimestampOrElseTheLastWrite(long timestamp) {
        configure(config -> config.minCompactionLagMs(1_000));
        append(log, timed(timestamp));
        sealAll();

        assertThat(log.cleanable(NOW + 999).dirtyBytes()).isZero();
        assertThat(log.cleanable(NOW + 1_000).dirtyBytes()).isPositive();
    }

    @Test
    void refusesOffsetsThatDoNotRise() {
        put(log, "a", "1");
        put(log, "a", "2");
        sealAll();
        damage(file(0, SegmentFiles.LOG), bytes -> bytes.putLong(bytes.limit() / 2, 0));

        assertThatThrownBy(() -> compact(log, NOW))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("has offset 0, which its neighbours contradict");
    }

    @Test
    void refusesAnOldValueWhoseOffsetHasRisenPastTheNextSegment() {
        put(log, "a", "old");
        sealAll();
        put(log, "a", "new");
        sealAll();
        damage(file(0, SegmentFiles.LOG), bytes -> bytes.putLong(0, 4));

        assertThatThrownBy(() -> compact(log, NOW)).hasMessageContaining("which its neighbours contradict");
        assertThat(read(log.view(), 1)).containsExactly("1=new");
    }

    @Test
    void isVoidWhenItsFolderIsDeletedBeforeItWrites() {
        writeSegments(1);
        disk.beforeNext(FileAccess.OPEN, SegmentFiles.CLEANED, file -> directory.deleteLog(log));

        assertThat(compact(log, NOW).isVoid()).isTrue();
    }

    @Test
    void aFailedFsyncCountsThoughTheLogWasDeleted() {
        writeSegments(1);
        disk.beforeNext(FileAccess.FORCE, SegmentFiles.LOG, file -> {
            directory.deleteLog(log);
            throw new IOException("Input/output error");
        });

        assertThatThrownBy(() -> compact(log, NOW)).isInstanceOf(ForceFailedException.class);
    }

    @Test
    void isVoidWhenRetentionTakesASegmentThatItHasDoneAlready() {
        writeSegments(2);
        configure(config -> config.segmentBytes(1));

        CompactionResult result = compactWith(compacted -> {
            if (compacted.baseOffset() > 0) {
                log.advanceLogStart(compacted.baseOffset());
                assertThat(log.deleteExpired(NOW)).hasSize(1);
            }
        });

        assertThat(result.isVoid()).isTrue();
        assertThat(read(log.view(), 2)).containsExactly("2=old", "3=new");
    }

    @Test
    void aSegmentThatItsWriterGaveUpIsNotPutInPlace() {
        writeSegments(1);

        assertThat(compactWith(CompactedSegment::decide).isVoid()).isTrue();
        assertThat(read(log.view(), 0)).containsExactly("0=old", "1=new");
    }

    @Test
    void aSegmentOfTheWrongSizeIsNotPutInPlace() {
        writeSegments(1);

        assertThatThrownBy(() -> compactWith(compacted -> disk.setContent(
                        file(0, SegmentFiles.LOG + compacted.compaction().suffix()), new byte[1])))
                .hasMessageContaining("the compacted segment has 1 bytes");
        assertThat(read(log.view(), 0)).containsExactly("0=old", "1=new");
    }

    @Test
    void itsProgressDoesNotCountAfterATruncation() {
        writeSegments(1);
        put(log, "a", "cut off");
        LogCompaction compaction = log.startCompaction(NOW);
        log.truncateTo(2);

        log.finishCompaction(compaction, 2);

        assertThat(log.cleanable(NOW).firstDirty()).isZero();
    }

    private CompactionResult compactWith(Consumer<CompactedSegment> beforeEachSwap) {
        CompactionOwner owner = CompactionRig.ownerOf(log);
        return log.startCompaction(NOW).run(CompactionOptions.DEFAULT, moved -> {}, new CompactionOwner() {
            @Override
            public boolean replace(CompactedSegment compacted) {
                beforeEachSwap.accept(compacted);
                return owner.replace(compacted);
            }

            @Override
            public void finish(LogCompaction compaction, long endOffset) {
                owner.finish(compaction, endOffset);
            }
        });
    }

    private void writeSegments(int count) {
        for (int segment = 0; segment < count; segment++) {
            put(log, "k" + segment, "old");
            put(log, "k" + segment, "new");
            sealAll();
        }
    }

    private void sealAll() {
        roll();
        commitAll();
    }

    private static SimpleRecord keyed(String key, String value) {
        return CompactionRig.record(key, value);
    }

    private static MemoryRecords inTransaction(long producerId, int sequence, String value) {
        return MemoryRecords.withTransactionalRecords(
                Compression.NONE, producerId, (short) 0, sequence, keyed("a", value));
    }
}
