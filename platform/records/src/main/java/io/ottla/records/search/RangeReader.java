package io.ottla.records.search;

import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads ranges of offsets. Blocks. */
@FunctionalInterface
public interface RangeReader {
    /**
     * Gives the visitor the records of each range in order, until it returns false for one of that partition or the time is over.
     *
     * @return for each partition, the offset before which the visitor has taken all records
     */
    Map<TopicPartition, Long> read(
            Map<TopicPartition, Range> ranges,
            Predicate<ConsumerRecord<byte[], byte[]>> visitor,
            BooleanSupplier timeIsOver);

    /** Reads through a consumer, whose assignment it replaces. */
    static RangeReader of(Consumer<byte[], byte[]> consumer) {
        return new ConsumerRanges(consumer);
    }
}
