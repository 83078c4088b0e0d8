package io.ottla.server.cli.records;

import io.ottla.server.cli.command.Present;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Moves as {@code auto.offset.reset=earliest} does, and says which offsets it has lost. Its settings must have the policy {@code none}. */
final class TailConsumer extends KafkaConsumer<byte[], byte[]> {
    private final PrintStream err;
    /** A search meets the same gap with each of its windows. */
    private final Map<TopicPartition, Long> remarkedStarts = new HashMap<>();

    TailConsumer(Map<String, Object> settings, PrintStream err) {
        super(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        this.err = err;
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        return moving(() -> super.poll(timeout));
    }

    @Override
    public long position(TopicPartition partition) {
        return moving(() -> super.position(partition));
    }

    private <T> T moving(Supplier<T> call) {
        while (true) {
            try {
                return call.get();
            } catch (NoOffsetForPartitionException added) {
                seekToBeginning(added.partitions());
            } catch (OffsetOutOfRangeException lost) {
                Map<TopicPartition, Long> next = new HashMap<>(beginningOffsets(lost.partitions()));
                if (lost instanceof LogTruncationException cut) {
                    cut.divergentOffsets().forEach((partition, at) -> next.put(partition, at.offset()));
                }
                next.forEach((partition, to) ->
                        move(partition, Present.in(lost.offsetOutOfRangePartitions(), partition), to));
            }
        }
    }

    private void move(TopicPartition partition, long from, long to) {
        seek(partition, to);
        if (to < from) {
            err.println("ottla: partition " + partition.partition() + " no longer reaches offset " + from
                    + "; reading goes on at " + to);
        } else if (to > from && !Long.valueOf(to).equals(remarkedStarts.put(partition, to))) {
            err.println("ottla: the offsets " + from + " to " + (to - 1) + " of partition " + partition.partition()
                    + " were deleted before they were read");
        }
    }

    /** The settings may be an application's. Its group must not move, and no topic may appear. */
    static Map<String, Object> withoutTraces(Map<String, Object> settings) {
        settings.keySet().removeIf(name -> name.startsWith("group."));
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        // This class moves by itself when retention overtakes it.
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        return settings;
    }
}
