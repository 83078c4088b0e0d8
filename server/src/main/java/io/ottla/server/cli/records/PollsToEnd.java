package io.ottla.server.cli.records;

import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.Present;
import io.ottla.server.cli.output.Words;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Polls a consumer's partitions up to their ends. It counts idle polls instead of time, because printing may block on a pager. */
final class PollsToEnd {
    private static final Duration POLL = Duration.ofMillis(500);
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Long> ends;
    private int idlePolls;

    PollsToEnd(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends) {
        this.consumer = consumer;
        this.ends = ends;
    }

    boolean hasMore() {
        return consumer.assignment().stream().anyMatch(partition -> left(partition) > 0);
    }

    /** Pauses the partitions that are at their ends. Throws a {@link CommandFailure} if the others stand still. */
    List<ConsumerRecord<byte[], byte[]>> next() {
        consumer.pause(
                consumer.assignment().stream().filter(one -> left(one) == 0).toList());
        long before = left();
        List<ConsumerRecord<byte[], byte[]>> records = StreamSupport.stream(
                        consumer.poll(POLL).spliterator(), false)
                .filter(record ->
                        record.offset() < Present.in(ends, new TopicPartition(record.topic(), record.partition())))
                .toList();
        idlePolls = left() == before ? idlePolls + 1 : 0;
        if (idlePolls > PATIENCE.dividedBy(POLL)) {
            List<Integer> silent = consumer.assignment().stream()
                    .filter(one -> left(one) > 0)
                    .map(TopicPartition::partition)
                    .sorted()
                    .toList();
            throw new CommandFailure("partition " + Words.commas(silent) + " has sent nothing for "
                    + PATIENCE.toSeconds() + " s; its leader may be down, or the topic deleted");
        }
        return records;
    }

    private long left() {
        return consumer.assignment().stream().mapToLong(this::left).sum();
    }

    private long left(TopicPartition partition) {
        return Math.max(0, Present.in(ends, partition) - consumer.position(partition));
    }
}
