package io.ottla.storage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.Sizes;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.config.LogConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Validation finds the record behind a key, value or header of any size, in a plain buffer and behind a decompressor. */
class FieldSizesProperties {
    private static final long NOW = 1_700_000_000_000L;
    private static final int RECORD_OVERHEAD_BYTES = 24;
    private static final LogConfig ROOMY =
            LogConfig.builder().maxMessageBytes(Integer.MAX_VALUE).build();

    private final BatchValidator validator = new BatchValidator();

    /** Just below the end of a window, each byte of the next record's numbers is its last once. */
    static IntStream sizes() {
        IntStream belowWindows = IntStream.of(Sizes.READER_PEEK, Sizes.READER_WINDOW)
                .flatMap(end -> IntStream.range(end - RECORD_OVERHEAD_BYTES, end));
        return IntStream.concat(Sizes.FIELDS.all(), belowWindows).distinct();
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void theWalkAndItsFastPathReachTheNextRecord(int bytes) throws IOException {
        for (SimpleRecord first : withFieldOf(bytes)) {
            ByteBuffer records = batch(CompressionType.NONE, first).position(BatchHeader.BYTES);
            assertThat(RecordSkim.maxTimestamp(records, 2, NOW, 0, Long.MAX_VALUE, false))
                    .isEqualTo(NOW + 100_000);

            RecordWindow reader = new RecordWindow();
            RecordWalk walk = new RecordWalk(reader);
            walk.expect(ROOMY, false, NOW, false, NOW);
            reader.startOn(records);
            walk.walk(2);
            assertThat(walk.maxTimestamp()).isEqualTo(NOW + 100_000);
        }
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void aCompressedBatchMayHoldExactlyTheLimit(int bytes) {
        List<SimpleRecord> firsts = withFieldOf(bytes);
        for (int place = 0; place < firsts.size(); place++) {
            SimpleRecord first = firsts.get(place);
            int plainBytes = batch(CompressionType.NONE, first).remaining() - BatchHeader.BYTES;
            ByteBuffer compressed = batch(CompressionType.forId(1 + (bytes + place) % 4), first);

            assertThat(validate(compressed, plainBytes - 1))
                    .isInstanceOfSatisfying(
                            Validation.Invalid.class,
                            invalid -> assertThat(invalid.rejected().reason()).isEqualTo(Rejection.MESSAGE_TOO_LARGE));
            assertThat(validate(compressed, plainBytes)).isInstanceOf(Validation.Valid.class);
            assertThat(BatchHeader.maxTimestamp(compressed, 0)).isEqualTo(NOW + 100_000);
        }
    }

    private Validation validate(ByteBuffer batch, int maxDecompressedBytes) {
        LogConfig config =
                ROOMY.toBuilder().maxDecompressedBytes(maxDecompressedBytes).build();
        return validator.validate(batch.duplicate(), AppendContext.client(1, NOW), config, 0);
    }

    private static List<SimpleRecord> withFieldOf(int bytes) {
        String text = "x".repeat(bytes);
        byte[] field = text.getBytes(StandardCharsets.UTF_8);
        byte[] one = {1};
        return List.of(
                new SimpleRecord(NOW, field, one),
                new SimpleRecord(NOW, one, field),
                new SimpleRecord(NOW, one, one, new Header[] {new RecordHeader(text, one)}),
                new SimpleRecord(NOW, one, one, new Header[] {new RecordHeader("h", field)}));
    }

    private static ByteBuffer batch(CompressionType type, SimpleRecord first) {
        SimpleRecord next = new SimpleRecord(NOW + 100_000, new byte[100], new byte[100]);
        return MemoryRecords.withRecords(Compression.of(type).build(), first, next)
                .buffer();
    }
}
