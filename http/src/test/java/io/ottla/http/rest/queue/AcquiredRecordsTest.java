package io.ottla.http.rest.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class AcquiredRecordsTest {
    @Test
    void keepsOnlyAcquiredRecordsAndFindsTheOffsetsThatCompactionRemoved() {
        MemoryRecordsBuilder batch = MemoryRecords.builder(
                ByteBuffer.allocate(1024), Compression.lz4().build(), TimestampType.CREATE_TIME, 0);
        LongStream.of(0, 3, 4, 7, 9, 20)
                .forEach(offset -> batch.appendWithOffset(offset, new SimpleRecord(1, new byte[] {(byte) offset})));
        var answer = new ShareFetchResponseData.PartitionData()
                .setRecords(batch.build())
                .setAcquiredRecords(List.of(range(1, 5, 1), range(8, 9, 2), range(11, 12, 1), range(21, 22, 1)));

        AcquiredRecords acquired = new AcquiredRecords("t", answer);

        assertThat(acquired.records.stream()
                        .map(record ->
                                record.value()[0] + "x" + record.deliveryCount().orElseThrow()))
                .containsExactly("3x1", "4x1", "9x2");
        assertThat(acquired.gaps.stream().map(gap -> gap.first().offset() + "-" + gap.lastOffset()))
                .containsExactly("1-2", "5-5", "8-8", "11-12", "21-22");
    }

    private static ShareFetchResponseData.AcquiredRecords range(long first, long last, int deliveries) {
        return new ShareFetchResponseData.AcquiredRecords()
                .setFirstOffset(first)
                .setLastOffset(last)
                .setDeliveryCount((short) deliveries);
    }
}
