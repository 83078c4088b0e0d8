package io.ottla.server.cli.records;

import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.Present;
import io.ottla.server.cli.output.Words;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;

/** Polls a consumer's partitions up to their ends. It counts idle polls instead of time, because printing may block on a pager. */
final class PollsToEnd {
    private static final Duration POLL = Duration.ofMillis(500);
    static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);

    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Long> ends;
    private final PrintStream err;
    private int idlePolls;

    PollsToEnd(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends, PrintStream err) {
        this.consumer = consumer;
        this.ends = ends;
        this.err = err;
    }

    boolean hasMore() {
        return consumer.assignment().stream().anyMatch(partition -> left(partition) > 0);
    }

    /** Pauses the partitions that are at their ends. */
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
        if (idlePolls > IDLE_TIMEOUT.dividedBy(POLL)) {
            idlePolls = 0;
            remarkSilence(
                    consumer,
                    consumer.assignment().stream().filter(one -> left(one) > 0).toList(),
                    err);
        }
        return records;
    }

    /** Says that the command waits on. Throws a {@link CommandFailure} if the topic is gone, because that wait would never end. */
    static void remarkSilence(Consumer<byte[], byte[]> consumer, List<TopicPartition> silent, PrintStream err) {
        String topic = silent.get(0).topic();
        if (isDeleted(consumer, topic)) {
            throw new CommandFailure("topic '" + topic + "' was deleted");
        }
        err.println("ottla: nothing has come for " + IDLE_TIMEOUT.toSeconds()
                + " s; still waiting for the leader of partition "
                + Words.commas(
                        silent.stream().map(TopicPartition::partition).sorted().toList()));
    }

    private static boolean isDeleted(Consumer<byte[], byte[]> consumer, String topic) {
        try {
            return consumer.partitionsFor(topic, POLL).isEmpty();
        } catch (RetriableException unknownNow) {
            return false;
        }
    }

    private long left() {
        return consumer.assignment().stream().mapToLong(this::left).sum();
    }

    private long left(TopicPartition partition) {
        return Math.max(0, Present.in(ends, partition) - consumer.position(partition));
    }
}
