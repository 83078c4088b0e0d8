package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.append.AppendResult;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.dump.LogDump;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches with a correct checksum that no leader of ours would send. The source of a link can. */
class UncheckedRecordsTest extends LogFixture {
    private static final Path LOG = file(0, SegmentFiles.LOG);

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void malformedRecordsFailALookUpButNotTheDiskOrTheDump(CompressionType type) throws IOException {
        MemoryRecords sound = MemoryRecords.withRecords(Compression.of(type).build(), Fixture.record("a"));
        follow(at(0, 1, garbled(sound)), at(1, 1, sound));
        StringBuilder dump = new StringBuilder();

        new LogDump(disk, true).dump(LOG, dump);

        assertThat(dump).containsSubsequence("malformed records", "offset 1 ");
        assertThatThrownBy(() -> log.view().offsetForTimestamp(Fixture.NOW))
                .isInstanceOf(StorageException.class)
                .matches(failure -> !directory.isFailedBy(failure))
                .rootCause()
                .hasMessageContaining("offset 0 has malformed records");
    }

    @Test
    void aMalformedMarkerIsRefusedAndNamedByRecovery() {
        MemoryRecords marker = at(0, 1, garbled(Fixture.marker(7, 0, ControlRecordType.ABORT, 0)));

        assertThat(((AppendResult.Rejected) follow(marker)).reason()).isEqualTo(Rejection.CORRUPT_MESSAGE);

        disk.setContent(LOG, marker.buffer().array());
        assertThatThrownBy(this::reopen)
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("control batch at offset 0");
    }

    @Test
    void offsetsThatCouldOverflowAreRefused() {
        assertThat(follow(at(Long.MAX_VALUE, 1, Fixture.batch("a")))).isInstanceOf(AppendResult.Rejected.class);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1L << 32})
    void aGapOfMoreThan31BitsBeginsASegmentAtItsEnd(long first) {
        long far = 1L << 40;
        follow(at(first, 1, Fixture.batch("a")), at(far, 1, Fixture.batch("b")));
        follow(at(far + 1, 1, Fixture.batch("c")));

        reopen();

        assertThat(Fixture.read(log.view(), 0)).containsExactly(first + "=a", far + "=b", far + 1 + "=c");
        restart();
        assertThat(Fixture.read(log.view(), 0)).hasSize(3);
    }

    @Test
    void aTailThatIsLostBeforeSuchAGapEndsTheLog() {
        follow(at(0, 1, Fixture.batch("a")));
        byte[] withoutTheTail = disk.content(LOG);
        follow(at(1, 1, Fixture.batch("b")), at(1L << 40, 1, Fixture.batch("c")));
        disk.setContent(LOG, withoutTheTail);

        reopen();

        assertThat(log.view().logEndOffset()).isEqualTo(1);
    }

    /** The payload claims the largest size that a varint can. */
    private static MemoryRecords garbled(MemoryRecords batch) {
        return patched(batch, bytes -> bytes.put(BatchHeader.BYTES, new byte[] {-2, -1, -1, -1, 7}));
    }
}
