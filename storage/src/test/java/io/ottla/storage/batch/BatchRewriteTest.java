package io.ottla.storage.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.LongPredicate;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Kafka's own filter of records is the oracle. */
class BatchRewriteTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final long HORIZON = NOW + 86_400_000;

    private final StoredRecords records = new StoredRecords(BufferSupplier.create(), Long.MAX_VALUE);

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void writesWhatKafkasFilterWritesThroughThreeRounds(CompressionType type) {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            ByteBuffer batch = generated(type, random);
            for (int round = 0; round < 3; round++) {
                int dropped = 2 + random.nextInt(40);
                LongPredicate keeps = offset -> offset == 100 || offset % dropped != 0;

                ByteBuffer ours = rewritten(batch, keeps);

                MemoryRecords.readableRecords(ours).firstBatch().ensureValid();
                assertThat(plain(ours)).as("seed " + seed).isEqualTo(plain(byKafka(batch, keeps)));
                batch = ours;
            }
        }
    }

    @Test
    void longKeysAreEqualOnlyIfAllTheirBytesAre() {
        List<SimpleRecord> all = new ArrayList<>();
        for (int bytes : List.of(0, ShortKey.PLAIN_BYTES, ShortKey.PLAIN_BYTES + 1, 100_000, 100_001, 100_000)) {
            all.add(new SimpleRecord(new byte[bytes], null));
        }
        byte[] other = new byte[100_000];
        other[99_999] = 1;
        all.add(new SimpleRecord(other, null));
        records.open(MemoryRecords.withRecords(Compression.NONE, all.toArray(SimpleRecord[]::new))
                .buffer());

        Set<ByteBuffer> seen = new HashSet<>();
        List<Boolean> isNew = new ArrayList<>();
        while (records.next()) {
            isNew.add(seen.add(ByteBuffer.wrap(Utils.toArray(records.key()))));
        }

        assertThat(isNew).containsExactly(true, true, true, true, true, false, true);
    }

    /** The record is: its length, attributes, time, offset, the key's length, 3 bytes of key, no value and no headers. */
    @ParameterizedTest
    @CsvSource({"61, 4, longer than it says", "65, 40, longer than its record", "22, 1, GZIP", "60, 2, ends within"})
    void aMalformedBatchIsNamed(int index, byte wrong, String cause) {
        ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[3], null))
                .buffer()
                .put(index, wrong);

        assertThatThrownBy(() -> rewritten(batch, offset -> true))
                .isInstanceOf(InvalidRecordException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void aBatchThatEndsWithinAKeyIsNamed() {
        ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[30], null))
                .buffer();

        assertThatThrownBy(() -> rewritten(batch.limit(80), offset -> true)).hasMessageContaining("ends within");
    }

    @Test
    void aBatchThatOutgrowsItsShareOfTheHeapWithTheCodecsDefaultsIsRefused() throws IOException {
        byte[] value = new byte[4 << 20];
        new Random(1).nextBytes(value);
        ByteBufferOutputStream out = new ByteBufferOutputStream(8 << 20);
        ByteBuffer one = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(value))
                .buffer();
        out.write(one.slice(0, BatchHeader.BYTES));
        int count = (int) (HeldSize.LIMIT_BYTES / value.length);
        try (OutputStream wide = new ZstdOutputStreamNoFinalizer(out).setLong(24)) {
            for (int record = 0; record < count; record++) {
                wide.write(one.array(), BatchHeader.BYTES, one.limit() - BatchHeader.BYTES);
            }
        }
        ByteBuffer batch = out.buffer().flip().putInt(57, count);
        BatchHeader.assignPayload(batch, 0, batch.limit(), CompressionType.ZSTD.id);
        BatchRewrite rewrite = new BatchRewrite(records, batch, record -> true);

        assertThatThrownBy(() -> rewrite.write(OptionalLong.of(HORIZON), new ByteBufferOutputStream(64)))
                .isInstanceOf(InvalidRecordException.class)
                .hasMessageContaining("heap");
    }

    static ByteBuffer generated(CompressionType type, Random random) {
        TimestampType times = random.nextInt(4) == 0 ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME;
        MemoryRecordsBuilder builder = MemoryRecords.builder(
                ByteBuffer.allocate(1_024),
                BatchHeader.MAGIC,
                Compression.of(type).build(),
                times,
                100,
                NOW,
                7,
                (short) 2,
                40,
                random.nextBoolean(),
                5);
        for (int left = 1 + random.nextInt(30); left > 0; left--) {
            Header[] headers =
                    random.nextBoolean() ? Record.EMPTY_HEADERS : new Header[] {new RecordHeader("h", bytes(random))};
            builder.append(
                    random.nextInt(10) == 0 ? RecordBatch.NO_TIMESTAMP : NOW - random.nextInt(1 << 20),
                    random.nextInt(10) == 0 ? null : bytes(random),
                    random.nextInt(20) == 0 ? null : bytes(random),
                    headers);
        }
        return builder.build().buffer();
    }

    private static byte[] bytes(Random random) {
        byte[] bytes = new byte[random.nextInt(1 << random.nextInt(16))];
        random.nextBytes(bytes);
        return bytes;
    }

    private ByteBuffer rewritten(ByteBuffer batch, LongPredicate keeps) {
        BatchRewrite rewrite = new BatchRewrite(records, batch, record -> keeps.test(record.offset()));
        ByteBufferOutputStream out = new ByteBufferOutputStream(64);
        boolean hasHorizon = rewrite.keepsTombstone() || BatchHeader.hasDeleteHorizon(batch, 0);
        rewrite.write(hasHorizon ? OptionalLong.of(HORIZON) : OptionalLong.empty(), out);
        return out.buffer().flip();
    }

    private static ByteBuffer byKafka(ByteBuffer batch, LongPredicate keeps) {
        MemoryRecords.RecordFilter filter = new MemoryRecords.RecordFilter(NOW, HORIZON - NOW) {
            @Override
            protected BatchRetentionResult checkBatchRetention(RecordBatch any) {
                return new BatchRetentionResult(BatchRetention.DELETE_EMPTY, false);
            }

            @Override
            protected boolean shouldRetainRecord(RecordBatch any, Record record) {
                return keeps.test(record.offset());
            }
        };
        return MemoryRecords.readableRecords(batch.duplicate())
                .filterTo(filter, ByteBuffer.allocate(64), BufferSupplier.NO_CACHING, Integer.MAX_VALUE)
                .outputBuffer()
                .flip();
    }

    /** The header without its length and checksum, and the decompressed records. A codec's bytes depend on the pieces that it gets. */
    private static List<ByteBuffer> plain(ByteBuffer batch) {
        ByteBuffer payload = batch.slice(BatchHeader.BYTES, batch.limit() - BatchHeader.BYTES);
        try (var in = Compression.of(CompressionType.forId(BatchHeader.compressionId(batch, 0)))
                .build()
                .wrapForInput(payload, BatchHeader.MAGIC, BufferSupplier.NO_CACHING)) {
            return List.of(
                    batch.slice(0, 8), batch.slice(12, 5), batch.slice(21, 40), ByteBuffer.wrap(in.readAllBytes()));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
