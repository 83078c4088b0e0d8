package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.append.AppendResult;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.batch.StoredRecords;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.OffsetAndTimestamp;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small batches whose records are larger than this JVM's heap of 1 GiB (safety rules X1 and X2). */
@Tag("system")
@Tag("part:broker")
class ExpandingBatchesTest extends LogFixture {
    private static final int LARGER_THAN_THE_HEAP = 1_200_000_000;

    /** What makes a batch large. */
    enum Shape {
        ONE_VALUE(1, 1, LARGER_THAN_THE_HEAP, 0),
        ONE_KEY(1, LARGER_THAN_THE_HEAP, 1, 0),
        MANY_RECORDS(1_500, 1, 900_000, 0),
        MANY_HEADERS(1, 1, 1, 12_000_000);

        private final int[] sizes;

        Shape(int... sizes) {
            this.sizes = sizes;
        }

        MemoryRecords batch() throws IOException {
            return zeros(sizes[0], sizes[1], sizes[2], sizes[3]);
        }
    }

    /** Hashing such a key takes minutes. */
    @Test
    @Tag("long")
    void aCompactedTopicTakesAKeyOfAnySize() throws IOException {
        aCompactedTopicTakesThemAndKeepsTheLastRecordOfTheKey(Shape.ONE_KEY);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ONE_KEY")
    void aCompactedTopicTakesThemAndKeepsTheLastRecordOfTheKey(Shape shape) throws IOException {
        log.updateConfig(
                CompactionRig.COMPACTED.toBuilder().segmentBytes(1 << 20).build());
        MemoryRecords batch = shape.batch();
        Fixture.append(log, batch);
        Fixture.append(log, batch);
        long end = 2L * shape.sizes[0];
        roll();
        commitAll();

        CompactionRig.compact(log, NOW);

        ByteBuffer kept = Fixture.bytes(log.view());
        assertThat(BatchHeader.sizeInBytes(kept, 0)).isEqualTo(kept.remaining());
        try (StoredRecords records = new StoredRecords(BufferSupplier.NO_CACHING, Long.MAX_VALUE).open(kept)) {
            assertThat(records.next()).isTrue();
            assertThat(records.offset()).isEqualTo(end - 1);
            assertThat(records.next()).isFalse();
        }
    }

    @Test
    void aRecordBeyondTheTopicsLimitIsServedAndOnlyItsCompactionFails() throws IOException {
        MemoryRecords batch = zeros(1, 1, 20_000_000, 0);
        Fixture.append(log, batch);
        roll();
        log.updateConfig(CompactionRig.COMPACTED.toBuilder()
                .maxDecompressedBytes(16 << 20)
                .build());
        commitAll();

        assertThatThrownBy(() -> CompactionRig.compact(log, NOW))
                .isInstanceOf(StorageException.class)
                .hasMessageContainingAll("offset 0", "max.decompressed.message.bytes")
                .matches(failure -> !directory.isFailedBy(failure));
        assertThat(Fixture.bytes(log.view())).isEqualTo(batch.buffer());
    }

    @Test
    void aRecordOfAnySizeIsRecompressed() throws IOException {
        configure(config -> config.compressionType("lz4").maxMessageBytes(10_000_000));

        Fixture.append(log, Shape.ONE_VALUE.batch());

        assertThat(log.view().maxTimestamp()).contains(new OffsetAndTimestamp(0, NOW, 1));
        assertThat(log.view().sizeInBytes()).isBetween(4_000_000L, 10_000_000L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000_000, Integer.MAX_VALUE})
    void recompressionEndsAtTheTopicsLimitOrAtItsShareOfTheHeap(int maxMessageBytes) throws IOException {
        configure(config -> config.compressionType("uncompressed").maxMessageBytes(maxMessageBytes));

        AppendResult.Rejected rejected = Fixture.reject(log, Shape.ONE_VALUE.batch());

        assertThat(rejected.reason()).isEqualTo(Rejection.MESSAGE_TOO_LARGE);
        assertThat(rejected.message()).contains(maxMessageBytes == 1_000_000 ? "max.message.bytes" : "heap");
    }

    /** A zstd batch of zeros, written without ever holding a record. An empty header is two zeros. */
    private static MemoryRecords zeros(int records, int keyBytes, int valueBytes, int headers) throws IOException {
        ByteBufferOutputStream batch = new ByteBufferOutputStream(1 << 16);
        MemoryRecords model = MemoryRecords.withRecords(Compression.zstd().build(), Fixture.record("v"));
        batch.write(model.buffer().limit(BatchHeader.BYTES));
        try (DataOutputStream out =
                new DataOutputStream(Compression.zstd().build().wrapForOutput(batch, BatchHeader.MAGIC))) {
            for (int index = 0; index < records; index++) {
                int fields = ByteUtils.sizeOfVarint(index)
                        + ByteUtils.sizeOfVarint(keyBytes)
                        + ByteUtils.sizeOfVarint(valueBytes)
                        + ByteUtils.sizeOfVarint(headers);
                ByteUtils.writeVarint(2 + fields + keyBytes + valueBytes + 2 * headers, out);
                out.writeShort(0);
                ByteUtils.writeVarint(index, out);
                writeZeros(keyBytes, keyBytes, out);
                writeZeros(valueBytes, valueBytes, out);
                writeZeros(headers, 2 * headers, out);
            }
        }
        ByteBuffer bytes = batch.buffer().flip();
        return patched(
                MemoryRecords.readableRecords(bytes),
                header -> header.putInt(23, records - 1).putInt(57, records));
    }

    private static void writeZeros(int number, int bytes, DataOutputStream out) throws IOException {
        ByteUtils.writeVarint(number, out);
        byte[] zeros = new byte[Math.min(bytes, 1 << 20)];
        for (int left = bytes; left > 0; left -= zeros.length) {
            out.write(zeros, 0, Math.min(left, zeros.length));
        }
    }
}
