package io.ottla.http.rest.stream.feed;

import io.ottla.clients.read.RecordReader;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** Runs one step of a test in each poll, and then gives all that was written behind its positions. */
final class ScriptedReader implements RecordReader {
    final Queue<Runnable> steps = new ArrayDeque<>();
    final List<ConsumerRecord<byte[], byte[]>> log = new ArrayList<>();

    /** Where partitions begin, and where they end if that is behind their last record. */
    final Map<TopicPartition, Long> firsts = new HashMap<>();

    final Map<TopicPartition, Long> ends = new HashMap<>();
    int fetchedRecords;

    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private ObjLongConsumer<TopicPartition> moved = (partition, offset) -> {};

    @Override
    public List<ConsumerRecord<byte[], byte[]>> poll(Duration wait, LongPredicate admits) {
        steps.remove().run();
        firsts.forEach((partition, first) -> {
            if (positions.getOrDefault(partition, first) < first) {
                positions.put(partition, first);
                moved.accept(partition, first);
            }
        });
        List<ConsumerRecord<byte[], byte[]>> news = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : log) {
            TopicPartition partition = new TopicPartition(record.topic(), record.partition());
            if (record.offset() >= positions.getOrDefault(partition, Long.MAX_VALUE)) {
                positions.put(partition, record.offset() + 1);
                news.add(record);
            }
        }
        positions.replaceAll((partition, position) -> Math.max(position, ends.getOrDefault(partition, 0L)));
        fetchedRecords += news.size();
        return news;
    }

    @Override
    public void seek(TopicPartition partition, long from, long until) {
        positions.put(partition, from);
    }

    @Override
    public void expect(String topic, Uuid id) {}

    @Override
    public void confirm(TopicPartition partition, int epoch) {}

    @Override
    public int epoch(TopicPartition partition) {
        return -1;
    }

    @Override
    public Optional<Uuid> topicId(String topic) {
        return Optional.empty();
    }

    @Override
    public void remove(Collection<TopicPartition> partitions) {
        partitions.forEach(positions::remove);
    }

    @Override
    public Set<TopicPartition> partitions() {
        return Set.copyOf(positions.keySet());
    }

    @Override
    public long position(TopicPartition partition) {
        return positions.get(partition);
    }

    @Override
    public OptionalLong lag(TopicPartition partition) {
        return OptionalLong.of(0);
    }

    @Override
    public void onMove(ObjLongConsumer<TopicPartition> listener) {
        moved = listener;
    }

    @Override
    public boolean isMissing(String topic) {
        return false;
    }

    @Override
    public int partitionCount(String topic) {
        return 0;
    }

    @Override
    public boolean isThrottled() {
        return false;
    }

    @Override
    public long heldBytes() {
        return 0;
    }

    @Override
    public void wakeup() {}

    @Override
    public void close() {}
}
