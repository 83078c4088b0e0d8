package io.ottla.storage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kafka's own reader of records is the oracle. */
class BatchCutTest {
    private static final LongUnaryOperator ALL = offset -> offset;

    private record Read(long offset, long producerId, boolean transactional, SimpleRecord record) {}

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void aClientReadsExactlyTheChosenRecordsAlsoOfABatchWithGaps(CompressionType type) {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            ByteBuffer batch = BatchRewriteTest.generated(type, random);
            // The second round cuts a batch that lacks some of the chosen offsets.
            for (int round = 0; round < 2; round++) {
                NavigableSet<Long> chosen =
                        new TreeSet<>(random.longs(25, 95, 135).boxed().toList());
                BatchCut cut = new BatchCut(0, Integer.MAX_VALUE);

                assertThat(cut.add(batch, from -> Objects.requireNonNullElse(chosen.ceiling(from), Long.MAX_VALUE)))
                        .isTrue();

                assertThat(read(cut.result().buffer()))
                        .as("seed " + seed)
                        .isEqualTo(read(batch).stream()
                                .filter(one -> chosen.contains(one.offset()))
                                .toList());
                batch = cut.result().buffer();
            }
        }
    }

    @Test
    void noDamagedByteGetsANewChecksum() {
        ByteBuffer batch = BatchRewriteTest.generated(CompressionType.NONE, new Random(1));
        for (int at = BatchHeader.MAGIC_END; at < batch.limit(); at += 1 + at / 50) {
            batch.put(at, (byte) ~batch.get(at));
            assertThat(new BatchCut(0, Integer.MAX_VALUE).add(batch, ALL))
                    .as("byte " + at)
                    .isFalse();
            batch.put(at, (byte) ~batch.get(at));
        }
        assertThat(new BatchCut(0, Integer.MAX_VALUE).add(batch.slice(0, batch.limit() - 1), ALL))
                .isFalse();
        assertThat(new BatchCut(0, Integer.MAX_VALUE).add(batch, ALL)).isTrue();
    }

    @Test
    void aRecordThatExpandsBeyondTheRoomIsNotCopied() {
        ByteBuffer batch = MemoryRecords.withRecords(Compression.zstd().build(), new SimpleRecord(new byte[8 << 20]))
                .buffer();
        BatchCut cut = new BatchCut(0, 1 << 20);

        assertThat(cut.add(batch, ALL)).isFalse();
        assertThat(cut.result().sizeInBytes()).isLessThan(1 << 20);
    }

    private static List<Read> read(ByteBuffer batches) {
        List<Read> all = new ArrayList<>();
        for (RecordBatch batch :
                MemoryRecords.readableRecords(batches.duplicate()).batches()) {
            batch.ensureValid();
            batch.forEach(record -> all.add(
                    new Read(record.offset(), batch.producerId(), batch.isTransactional(), new SimpleRecord(record))));
        }
        return all;
    }
}
