package io.ottla.storage.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.config.LogConfig;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches that are hardly there, those of coordinators, and codecs that do not load. */
class BatchValidatorTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final AppendContext CLIENT = AppendContext.client(1, NOW);
    private static final AppendContext COORDINATOR = AppendContext.coordinator(1, NOW);
    private static final LogConfig TO_SNAPPY =
            LogConfig.builder().compressionType("snappy").build();

    private BatchValidator validator = new BatchValidator();

    @ParameterizedTest
    @ValueSource(ints = {1, BatchHeader.MAGIC_END - 1, BatchHeader.MAGIC_END, BatchHeader.BYTES - 1, BatchHeader.BYTES})
    void aBatchThatEndsEarlyIsCorrupt(int bytes) {
        assertThat(refusal(data(Compression.NONE).limit(bytes), CLIENT, LogConfig.DEFAULT))
                .contains(Rejection.CORRUPT_MESSAGE);
    }

    /** The window is the one figure of the compressor's memory that a frame shows. */
    @ParameterizedTest
    @CsvSource({"100, 10", "100000, 17", "30000000, 22"})
    void theHighestLevelOfZstdTakesMemoryByTheSizeOfTheBatch(int bytes, int windowLog) {
        ByteBuffer batch = MemoryRecords.withRecords(Compression.lz4().build(), new SimpleRecord(NOW, new byte[bytes]))
                .buffer();
        LogConfig config =
                LogConfig.builder().compressionType("zstd").zstdLevel(22).build();

        ByteBuffer stored = ((Validation.Valid) validator.validate(batch, CLIENT, config, 0)).bytes();

        int windowDescriptor = stored.get(BatchHeader.BYTES + 5) & 0xff;
        assertThat(10 + (windowDescriptor >> 3)).isEqualTo(windowLog);
        assertThat(MemoryRecords.readableRecords(stored).records())
                .singleElement()
                .matches(one -> one.valueSize() == bytes);
    }

    @Test
    void aProducerIdNeedsBothAnEpochAndASequence() {
        ByteBuffer noEpoch = data(Compression.NONE).putLong(43, 7).putInt(53, 0);
        ByteBuffer noSequence = data(Compression.NONE).putLong(43, 7).putShort(51, (short) 0);

        for (ByteBuffer batch : List.of(noEpoch, noSequence)) {
            batch.putInt(17, (int) BatchHeader.computeCrc(batch, 0, batch.limit()));
            assertThat(refusal(batch, CLIENT, LogConfig.DEFAULT)).contains(Rejection.INVALID_RECORD);
        }
    }

    @Test
    void onlyACoordinatorMaySendLogAppendTime() {
        ByteBuffer batch = data(Compression.NONE);
        BatchHeader.assignTimestamp(batch, 0, true, NOW);

        assertThat(refusal(batch, CLIENT, LogConfig.DEFAULT)).contains(Rejection.INVALID_TIMESTAMP);
        assertThat(refusal(batch, COORDINATOR, LogConfig.DEFAULT)).isEmpty();
    }

    @Test
    void noBoundOnOldTimestampsStaysNoneWithAClockBefore1970() {
        ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(0, new byte[1]))
                .buffer();

        assertThat(refusal(batch, AppendContext.client(1, -10), LogConfig.DEFAULT))
                .isEmpty();
    }

    @Test
    void aCodecThatDoesNotLoadIsRefusedAsSourceAndAsTargetButNotForMarkers() {
        validator = new BatchValidator(
                type -> type == CompressionType.SNAPPY ? Optional.of("does not load") : Optional.empty());

        assertThat(refusal(data(Compression.snappy().build()), CLIENT, LogConfig.DEFAULT))
                .contains(Rejection.UNSUPPORTED_COMPRESSION_TYPE);
        assertThat(refusal(data(Compression.NONE), CLIENT, TO_SNAPPY)).contains(Rejection.UNSUPPORTED_COMPRESSION_TYPE);
        assertThat(refusal(marker(), COORDINATOR, TO_SNAPPY)).isEmpty();
    }

    @Test
    void aMarkerPassesAnyLimitOfSize() {
        LogConfig tiny = LogConfig.builder().maxMessageBytes(50).build();

        assertThat(refusal(marker(), COORDINATOR, tiny)).isEmpty();
        assertThat(refusal(marker(), CLIENT, tiny)).contains(Rejection.MESSAGE_TOO_LARGE);
        assertThat(refusal(data(Compression.NONE), COORDINATOR, tiny)).contains(Rejection.MESSAGE_TOO_LARGE);
    }

    @Test
    void aMarkerIsNotCompressedWithTheRecordsBeforeIt() {
        ByteBuffer both = ByteBuffer.allocate(1_000)
                .put(data(Compression.NONE))
                .put(marker())
                .flip();

        Validation.Valid valid = (Validation.Valid) validator.validate(both, COORDINATOR, TO_SNAPPY, 0);

        assertThat(MemoryRecords.readableRecords(valid.bytes()).batches())
                .extracting(MutableRecordBatch::compressionType)
                .containsExactly(CompressionType.SNAPPY, CompressionType.NONE);
    }

    @Test
    void theClaimOfAShortSnappyBlockIsReadAsFarAsItGoes() {
        assertThatCode(() -> SnappyClaims.check(ByteBuffer.wrap(new byte[] {(byte) 0x80})))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> SnappyClaims.check(ByteBuffer.wrap(new byte[] {-1, -1, -1, -1, -1, -1})))
                .hasMessageContaining("claims to hold");
    }

    private Optional<Rejection> refusal(ByteBuffer batch, AppendContext context, LogConfig config) {
        return validator.validate(batch.duplicate(), context, config, 0) instanceof Validation.Invalid invalid
                ? Optional.of(invalid.rejected().reason())
                : Optional.empty();
    }

    private static ByteBuffer data(Compression compression) {
        return MemoryRecords.withRecords(compression, new SimpleRecord(NOW, new byte[10]))
                .buffer();
    }

    private static ByteBuffer marker() {
        return MemoryRecords.withEndTransactionMarker(
                        NOW, 7, (short) 0, new EndTransactionMarker(ControlRecordType.COMMIT, 1))
                .buffer();
    }
}
