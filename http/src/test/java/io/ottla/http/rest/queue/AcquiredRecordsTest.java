package io.ottla.http.rest.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.limits.records.OversizedRecord;
import io.ottla.limits.records.RecordLimit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class AcquiredRecordsTest {
    private final List<AcknowledgementBatch> acknowledgements = new ArrayList<>();

    @Test
    void keepsOnlyAcquiredRecordsAndFindsTheOffsetsThatCompactionRemoved() {
        MemoryRecordsBuilder batch = MemoryRecords.builder(
                ByteBuffer.allocate(1024), Compression.lz4().build(), TimestampType.CREATE_TIME, 0);
        LongStream.of(0, 3, 4, 7, 9, 20)
                .forEach(offset -> batch.appendWithOffset(offset, new SimpleRecord(1, new byte[] {(byte) offset})));
        var answer = new ShareFetchResponseData.PartitionData()
                .setRecords(batch.build())
                .setAcquiredRecords(List.of(range(1, 5, 1), range(8, 9, 2), range(11, 12, 1), range(21, 22, 1)));

        AcquiredRecords acquired = new AcquiredRecords("t", answer, acknowledgements::add, (first, last) -> {});

        assertThat(Stream.generate(acquired::next)
                        .takeWhile(Objects::nonNull)
                        .map(record ->
                                record.value()[0] + "x" + record.deliveryCount().orElseThrow()))
                .containsExactly("3x1", "4x1", "9x2");
        assertThat(judged()).containsExactly("1-2", "5-5", "8-8", "11-12", "21-22");
    }

    @Test
    void releasesWhatWasNotRead() {
        AcquiredRecords acquired = acquired(range(0, 2, 1), 1, 0, 1, 2);

        acquired.next();
        acquired.releaseRest();

        assertThat(judged()).containsExactly("1-2");
        assertThat(acknowledgements.get(0).type()).isEqualTo(AcknowledgementBatch.UNUSED);
    }

    @Test
    void doesNotDecompressAHugeRecordAndGoesOnBehindIt() {
        ByteBuffer batches = ByteBuffer.allocate(1 << 20)
                .put(batch((int) RecordLimit.inBatchOf(0), 0).buffer())
                .put(batch(1, 2, 4).buffer());
        var answer = new ShareFetchResponseData.PartitionData()
                .setRecords(MemoryRecords.readableRecords(batches.flip()))
                .setAcquiredRecords(List.of(range(0, 4, 1)));

        try (AcquiredRecords acquired = new AcquiredRecords("t", answer, acknowledgements::add, (first, last) -> {})) {
            assertThat(acquired.next()).isInstanceOf(OversizedRecord.class);

            assertThat(Stream.generate(acquired::next)
                            .takeWhile(Objects::nonNull)
                            .map(ConsumerRecord::offset))
                    .containsExactly(2L, 4L);
            assertThat(judged()).as("an unread record is no gap").containsExactly("1-1", "3-3");
        }
    }

    @Test
    void endsAfterABatchWithADamagedLength() {
        MemoryRecords damaged = batch(1, 0);
        damaged.buffer().putInt(Records.SIZE_OFFSET, 1);
        var answer = new ShareFetchResponseData.PartitionData()
                .setRecords(damaged)
                .setAcquiredRecords(List.of(range(0, 0, 1)));

        try (AcquiredRecords acquired = new AcquiredRecords("t", answer, acknowledgements::add, (first, last) -> {})) {
            assertThatThrownBy(acquired::next).isInstanceOf(KafkaException.class);

            assertThat(acquired.next()).isNull();
            assertThat(judged()).isEmpty();
        }
    }

    private AcquiredRecords acquired(ShareFetchResponseData.AcquiredRecords range, int valueBytes, long... offsets) {
        var answer = new ShareFetchResponseData.PartitionData()
                .setRecords(batch(valueBytes, offsets))
                .setAcquiredRecords(List.of(range));
        return new AcquiredRecords("t", answer, acknowledgements::add, (first, last) -> {});
    }

    private static MemoryRecords batch(int valueBytes, long... offsets) {
        MemoryRecordsBuilder batch = MemoryRecords.builder(
                ByteBuffer.allocate(1024), Compression.lz4().build(), TimestampType.CREATE_TIME, offsets[0]);
        LongStream.of(offsets)
                .forEach(offset -> batch.appendWithOffset(offset, new SimpleRecord(1, new byte[valueBytes])));
        return batch.build();
    }

    private Stream<String> judged() {
        return acknowledgements.stream()
                .map(acknowledgement -> acknowledgement.first().offset() + "-" + acknowledgement.lastOffset());
    }

    private static ShareFetchResponseData.AcquiredRecords range(long first, long last, int deliveries) {
        return new ShareFetchResponseData.AcquiredRecords()
                .setFirstOffset(first)
                .setLastOffset(last)
                .setDeliveryCount((short) deliveries);
    }
}
