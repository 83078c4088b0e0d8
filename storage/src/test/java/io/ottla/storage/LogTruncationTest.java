package io.ottla.storage;

import static io.ottla.storage.Fixture.SMALL;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.appendMany;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.newLog;
import static io.ottla.storage.Fixture.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.partition.PartitionLog;
import org.junit.jupiter.api.Test;

class LogTruncationTest {
    @Test
    void truncatesToABatchBoundary() {
        PartitionLog log = newLog(SMALL);
        appendMany(log, 100);
        log.updateHighWatermark(100);
        append(log, batch("x", "y", "z"));

        log.truncateTo(102);

        assertThat(log.view().logEndOffset()).isEqualTo(100);
        log.truncateTo(37);
        assertThat(log.view().logEndOffset()).isEqualTo(37);
        assertThat(log.view().highWatermark()).isEqualTo(37);
        appendMany(log, 5);
        assertThat(read(log.view(), 36)).containsExactly("36=v36", "37=v37", "38=v38", "39=v39", "40=v40", "41=v41");
    }

    @Test
    void startsAnewWhereALogIsTruncatedFully() {
        PartitionLog log = newLog(SMALL);
        appendMany(log, 100);
        LogView before = log.view();

        log.truncateFullyAndStartAt(1_000);

        assertThat(log.view().logStartOffset()).isEqualTo(1_000);
        assertThat(log.view().logEndOffset()).isEqualTo(1_000);
        assertThat(append(log, batch("a")).baseOffset()).isEqualTo(1_000);
        assertThat(before.read(3, 100, 100, true)).isInstanceOf(ReadResult.SegmentGone.class);
    }

    @Test
    void tellsReadersOfATruncatedViewToTakeANewerOne() {
        PartitionLog log = newLog(SMALL);
        appendMany(log, 100);
        LogView before = log.view();

        log.truncateTo(50);

        assertThat(before.read(3, 100, 100, true)).isInstanceOf(ReadResult.SegmentGone.class);
        assertThat(log.view().truncations()).isEqualTo(before.truncations() + 1);
    }
}
