package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.simulated.InMemoryDisk;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a leader stores of a batch of many records, and what it says of one that it refuses. */
class ValidatedBatchesTest {
    private final LogDirectory directory = Fixture.directory(new InMemoryDisk());

    @Test
    void aRefusalNamesEveryWrongRecordOfTheLargestBatchThatLibrdkafkaSends() {
        PartitionLog log = Fixture.open(
                directory,
                LogConfig.builder().cleanupPolicy(Set.of(CleanupPolicy.COMPACT)).build());

        AppendResult result = log.appendAsLeader(withoutKeys(Compression.NONE, 10_000), AppendContext.client(1, NOW));

        assertThat(((AppendResult.Rejected) result).recordErrors().size()).isEqualTo(10_000);
    }

    @Test
    void aBatchWithAnAppendTimeKeepsTheBytesOfItsRecordsInAnotherCodec() {
        PartitionLog log = Fixture.open(
                directory,
                LogConfig.builder()
                        .timestampType(TimestampType.LOG_APPEND_TIME)
                        .compressionType("uncompressed")
                        .build());

        Fixture.append(log, withoutKeys(Compression.gzip().build(), 50));

        assertThat(log.view().sizeInBytes())
                .isEqualTo(withoutKeys(Compression.NONE, 50).sizeInBytes());
        log.updateHighWatermark(log.view().logEndOffset());
        assertThat(CompactionRig.batches(log.view()).get(0))
                .extracting(Record::timestamp)
                .containsOnly(NOW);
    }

    @ParameterizedTest
    @CsvSource({"CREATE_TIME, 0", "LOG_APPEND_TIME, 1"})
    void aTimeBefore1970IsStoredOrRefusedInAnotherCodecAndFailsNoLog(TimestampType type, long stored) {
        PartitionLog log = Fixture.open(
                directory,
                LogConfig.builder().timestampType(type).compressionType("lz4").build());
        MemoryRecords records = withoutKeys(Compression.NONE, 1);
        records.buffer().putLong(DefaultRecordBatch.LAST_OFFSET_DELTA_OFFSET + Integer.BYTES, -5);
        records.batches().iterator().next().setMaxTimestamp(TimestampType.CREATE_TIME, -5);

        AppendResult result = log.appendAsLeader(records, AppendContext.client(1, NOW));

        assertThat(log.view().logEndOffset()).isEqualTo(stored);
        if (stored == 0) {
            assertThat(((AppendResult.Rejected) result).toString()).contains("INVALID_TIMESTAMP", "before 1970");
        }
    }

    private static MemoryRecords withoutKeys(Compression compression, int count) {
        return MemoryRecords.withRecords(
                compression,
                IntStream.range(0, count)
                        .mapToObj(i -> new SimpleRecord(NOW - 1_000L * i, new byte[1]))
                        .toArray(SimpleRecord[]::new));
    }
}
