package io.ottla.multinode.twin;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * The recipe of a batch. Its records have headers, tombstones, empty values and timestamps out of order.
 *
 * @param content the seed of its bytes
 * @param valueBytes the size of its first value; the others are smaller
 * @param keys how many keys its records share; with 0 some have none
 * @param hoursAgo its timestamps lie in the minute before so many hours before the run; at least 1
 */
record Batch(int content, int records, int valueBytes, CompressionType codec, int keys, int hoursAgo) {
    static final long HOUR_MS = 3_600_000;

    /** What a batch says of its producer. */
    record Origin(long producerId, short epoch, int sequence, boolean transactional) {
        static final Origin NONE =
                new Origin(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE, false);
    }

    /** Like this one, with other bytes. */
    Batch next() {
        return new Batch(content + 1, records, valueBytes, codec, keys, hoursAgo);
    }

    /** The same records for the same arguments. */
    MemoryRecords build(Origin origin, long startMs) {
        Random random = new Random(content);
        List<SimpleRecord> all = new ArrayList<>();
        for (int i = 0; i < records; i++) {
            // Few different times, so that records share them.
            long timestampMs = startMs - hoursAgo * HOUR_MS - 1500L * random.nextInt(40);
            byte[] value = i == 0 && valueBytes > 100 ? bytes(random, valueBytes) : value(random);
            all.add(new SimpleRecord(timestampMs, key(random), value, headers(random)));
        }
        return build(codec, origin, all);
    }

    /** An uncompressed batch of one record that takes exactly so many bytes, or one more where a length needs another byte. */
    static MemoryRecords ofSize(int batchBytes, long timestampMs) {
        for (int valueBytes = batchBytes - 80; ; valueBytes++) {
            SimpleRecord record =
                    new SimpleRecord(timestampMs, text("limit"), bytes(new Random(batchBytes), valueBytes));
            MemoryRecords batch = build(CompressionType.NONE, Origin.NONE, List.of(record));
            if (batch.sizeInBytes() >= batchBytes) {
                return batch;
            }
        }
    }

    /** A small batch whose records have one key, which no other batch has. */
    static MemoryRecords sameKey(int records, long timestampMs) {
        SimpleRecord record = new SimpleRecord(timestampMs, text("witness"), text("seen"));
        return build(CompressionType.NONE, Origin.NONE, Collections.nCopies(records, record));
    }

    private static MemoryRecords build(CompressionType codec, Origin origin, List<SimpleRecord> records) {
        MemoryRecordsBuilder builder = MemoryRecords.builder(
                ByteBuffer.allocate(1024),
                RecordBatch.MAGIC_VALUE_V2,
                Compression.of(codec).build(),
                TimestampType.CREATE_TIME,
                0L,
                RecordBatch.NO_TIMESTAMP,
                origin.producerId(),
                origin.epoch(),
                origin.sequence(),
                origin.transactional(),
                RecordBatch.NO_PARTITION_LEADER_EPOCH);
        records.forEach(builder::append);
        return builder.build();
    }

    private byte @Nullable [] key(Random random) {
        if (keys == 0 && random.nextBoolean()) {
            return null;
        }
        int key = random.nextInt(Math.max(keys, 3));
        return text(key == 2 ? "" : "key-" + key);
    }

    private byte @Nullable [] value(Random random) {
        return switch (random.nextInt(10)) {
            case 0 -> null;
            case 1 -> new byte[0];
            default -> bytes(random, random.nextInt(valueBytes + 1));
        };
    }

    private static Header[] headers(Random random) {
        Header[] headers = new Header[Math.max(0, random.nextInt(6) - 2)];
        for (int i = 0; i < headers.length; i++) {
            byte[] value = random.nextInt(4) == 0 ? null : bytes(random, random.nextInt(20));
            headers[i] = new RecordHeader(random.nextBoolean() ? "trace" : "größe", value);
        }
        return headers;
    }

    /** Half of them compress. */
    private static byte[] bytes(Random random, int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        Arrays.fill(bytes, count / 2, count, (byte) 'a');
        return bytes;
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
