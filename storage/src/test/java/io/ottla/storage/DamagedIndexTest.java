package io.ottla.storage;

import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.SegmentFiles;
import java.io.EOFException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No checksum covers an index, so a wrong entry may cost time but never changes what is read. */
class DamagedIndexTest extends LogFixture {
    private static final int BATCH_BYTES = batch("a").sizeInBytes();
    private static final Path INDEX = file(100, SegmentFiles.OFFSET_INDEX);

    @BeforeEach
    void writeFiveBatchesAndClose() {
        log.truncateFullyAndStartAt(100);
        List.of("a", "b", "c", "d", "e").forEach(value -> append(log, batch(value)));
        directory.close();
    }

    static IntStream wrongPositions() {
        return IntStream.of(
                Integer.MIN_VALUE, -1, 3 * BATCH_BYTES + 1, 4 * BATCH_BYTES, 5 * BATCH_BYTES, Integer.MAX_VALUE);
    }

    @ParameterizedTest
    @MethodSource("wrongPositions")
    void anEntryThatPointsAtNoSuchBatchIsPassedOver(int position) {
        indexOffset103At(position);
        reopen();

        assertThat(read(log.view(), 103)).containsExactly("103=d", "104=e");
    }

    @Test
    void aBatchOfAnEarlierSegmentIsNoPlaceToStart() {
        indexOffset103At(3 * BATCH_BYTES);
        damage(file(100, SegmentFiles.LOG), bytes -> bytes.putLong(3 * BATCH_BYTES, 7));
        reopen();

        assertThat(read(log.view(), 104)).containsExactly("104=e");
    }

    @Test
    void anIndexThatEndsWithinAnEntryIsRebuilt() {
        disk.setContent(INDEX, new byte[11]);
        reopen();

        assertThat(disk.content(INDEX)).isEmpty();
        assertThat(read(log.view(), 100)).hasSize(5);
    }

    @Test
    void anIndexThatShrinksWhileItIsOpenFailsTheRead() {
        indexOffset103At(3 * BATCH_BYTES);
        reopen();
        disk.setContent(INDEX, new byte[0]);

        assertThatThrownBy(() -> read(log.view(), 103))
                .isInstanceOf(StorageException.class)
                .hasCauseInstanceOf(EOFException.class);
    }

    private void indexOffset103At(int position) {
        disk.setContent(INDEX, ByteBuffer.allocate(8).putInt(3).putInt(position).array());
    }
}
