package io.ottla.mirror.flow.offsets;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.connect.mirror.Checkpoint;

/** MirrorMaker's binary records. The length of a run and the topic id of its copy are headers, which MirrorMaker ignores. */
public final class MirrorRecords {
    private static final String LENGTH = "ottla.run.length";
    private static final String COPY_ID = "ottla.copy.id";
    private static final short VERSION = 0;

    private MirrorRecords() {}

    static ProducerRecord<byte[], byte[]> sync(String topic, TopicPartition source, OffsetSync sync, String copyId) {
        var record = new ProducerRecord<>(
                topic, 0, bytes(source.topic(), source.partition()), bytes(sync.upstream(), sync.downstream()));
        record.headers().add(LENGTH, bytes(sync.length())).add(COPY_ID, copyId.getBytes(UTF_8));
        return record;
    }

    public static Map.Entry<TopicPartition, OffsetSync> readSync(ConsumerRecord<byte[], byte[]> record) {
        ByteBuffer key = ByteBuffer.wrap(record.key());
        byte[] topic = new byte[key.getShort()];
        key.get(topic);
        ByteBuffer value = ByteBuffer.wrap(record.value());
        Header header = record.headers().lastHeader(LENGTH);
        long length = header == null ? 1 : ByteBuffer.wrap(header.value()).getLong();
        return Map.entry(
                new TopicPartition(new String(topic, UTF_8), key.getInt()),
                new OffsetSync(value.getLong(), value.getLong(), length));
    }

    /** The topic id of the copy whose offsets a sync has; empty text if it is unknown. */
    public static String copyId(ConsumerRecord<byte[], byte[]> sync) {
        Header header = sync.headers().lastHeader(COPY_ID);
        return header == null || header.value() == null ? "" : new String(header.value(), UTF_8);
    }

    public static ProducerRecord<byte[], byte[]> checkpoint(String topic, Checkpoint checkpoint) {
        TopicPartition partition = checkpoint.topicPartition();
        return new ProducerRecord<>(
                topic,
                0,
                bytes(checkpoint.consumerGroupId(), partition.topic(), partition.partition()),
                bytes(VERSION, checkpoint.upstreamOffset(), checkpoint.downstreamOffset(), checkpoint.metadata()));
    }

    public static ProducerRecord<byte[], byte[]> heartbeat(String topic, String source, String target, long nowMs) {
        return new ProducerRecord<>(topic, 0, nowMs, bytes(source, target), bytes(VERSION, nowMs));
    }

    private static byte[] bytes(Object... fields) {
        ByteBuffer out = ByteBuffer.allocate(Arrays.stream(fields)
                .mapToInt(field -> field instanceof String text ? 2 + 3 * text.length() : 8)
                .sum());
        for (Object field : fields) {
            switch (field) {
                case String text -> {
                    byte[] encoded = text.getBytes(UTF_8);
                    out.putShort((short) encoded.length).put(encoded);
                }
                case Short number -> out.putShort(number);
                case Integer number -> out.putInt(number);
                default -> out.putLong((Long) field);
            }
        }
        byte[] bytes = new byte[out.position()];
        out.get(0, bytes);
        return bytes;
    }
}
