package io.ottla.limits.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Safety rule X1. */
class BatchRecordsTest {
    private static final SimpleRecord LAST = new SimpleRecord(9, bytes("key"), bytes("last"));

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void readsWhatWasWritten(CompressionType type) {
        Header[] headers = {new RecordHeader("größe", bytes("1")), new RecordHeader("none", null)};
        SimpleRecord first = new SimpleRecord(1_000_000, null, new byte[70_000], headers);

        List<ConsumerRecord<byte[], byte[]>> read =
                readAll(MemoryRecords.withRecords(40, Compression.of(type).build(), first, LAST));

        assertThat(read).extracting(ConsumerRecord::offset).containsExactly(40L, 41L);
        assertThat(read.stream()
                        .map(one -> new SimpleRecord(
                                one.timestamp(),
                                one.key(),
                                one.value(),
                                one.headers().toArray())))
                .containsExactly(first, LAST);
    }

    @Test
    void readsTheFormatOfOlderBrokers() {
        MemoryRecords old = MemoryRecords.withRecords(
                RecordBatch.MAGIC_VALUE_V1, 7, Compression.gzip().build(), LAST, LAST);

        assertThat(readAll(old)).extracting(ConsumerRecord::offset).containsExactly(7L, 8L);
    }

    @Test
    void namesARecordThatIsTooLargeAndGoesOnBehindIt() {
        int tooMany = (int) RecordLimit.inBatchOf(0) + 1;
        Header[] headers = new Header[tooMany / RecordLimit.HEADER_BYTES + 1];
        Arrays.fill(headers, new RecordHeader("", null));

        List<ConsumerRecord<byte[], byte[]>> read = readAll(MemoryRecords.withRecords(
                Compression.zstd().build(),
                new SimpleRecord(new byte[tooMany]),
                new SimpleRecord(0, (byte[]) null, null, headers),
                LAST));

        assertThat(read.subList(0, 2))
                .allSatisfy(one -> assertThat(((OversizedRecord) one).bytes()).isGreaterThanOrEqualTo(tooMany));
        assertThat(read.get(2).value()).asString().isEqualTo("last");
    }

    @Test
    void refusesAKeyThatClaimsMoreThanItsRecordHas() {
        ByteBuffer bytes = MemoryRecords.withRecords(Compression.NONE, LAST).buffer();
        // The record's length, attributes, timestamp and offset take a byte each.
        bytes.put(DefaultRecordBatch.RECORD_BATCH_OVERHEAD + 4, new byte[] {-2, -1, -1, -1, 7});

        assertThatThrownBy(() -> readAll(MemoryRecords.readableRecords(bytes)))
                .isInstanceOf(InvalidRecordException.class)
                .hasMessageContaining("longer than its record");
    }

    private static List<ConsumerRecord<byte[], byte[]>> readAll(MemoryRecords batch) {
        List<ConsumerRecord<byte[], byte[]>> read = new ArrayList<>();
        try (BatchRecords records =
                new BatchRecords(new TopicPartition("t", 0), batch.firstBatch(), BufferSupplier.NO_CACHING)) {
            while (records.next()) {
                read.add(records.read(Optional.empty()));
            }
        }
        return read;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
