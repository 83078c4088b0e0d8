package org.apache.kafka.connect.util;

import io.ottla.clients.BackgroundReader;
import io.ottla.clients.TopicState;
import io.ottla.parts.worker.Threads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** What MirrorMaker's connectors use of the class of this name in Kafka's runtime: it reads a topic to its end, and then follows it. */
public final class KafkaBasedLog {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final String topic;
    private final Consumer<byte[], byte[]> consumer;
    private final TopicAdmin topics;
    private final Callback<ConsumerRecord<byte[], byte[]>> receiver;
    private final Predicate<TopicPartition> wanted;
    private @Nullable BackgroundReader reader;

    private KafkaBasedLog(
            String topic,
            Consumer<byte[], byte[]> consumer,
            TopicAdmin topics,
            Callback<ConsumerRecord<byte[], byte[]>> receiver,
            Predicate<TopicPartition> wanted) {
        this.topic = topic;
        this.consumer = consumer;
        this.topics = topics;
        this.receiver = receiver;
        this.wanted = wanted;
    }

    /** A log that takes the consumer over. Those connectors read bytes, and give no producer. */
    public static KafkaBasedLog withExistingClients(
            String topic,
            Consumer<byte[], byte[]> consumer,
            @Nullable Producer<byte[], byte[]> producer,
            TopicAdmin topics,
            Callback<ConsumerRecord<byte[], byte[]>> receiver,
            Time time,
            java.util.function.Consumer<TopicAdmin> initializer,
            Predicate<TopicPartition> wanted) {
        initializer.accept(topics);
        return new KafkaBasedLog(topic, consumer, topics, receiver, wanted);
    }

    /** Blocks until the receiver has all records that the topic has now. */
    public void start() {
        start(false);
    }

    /** Like {@link #start()}. A failure of this first read is thrown, whatever the argument says. Later failures are retried. */
    public synchronized void start(boolean reportErrors) {
        List<TopicPartition> partitions = TopicState.partitionsOf(consumer, topic);
        // The connector may be creating the topic.
        for (long waited = 0; partitions.isEmpty() && waited < TIMEOUT.toMillis(); waited += RETRY.toMillis()) {
            LockSupport.parkNanos(RETRY.toNanos());
            partitions = TopicState.partitionsOf(consumer, topic);
        }
        if (partitions.isEmpty()) {
            throw new ConnectException("topic " + topic + " does not exist");
        }
        TopicState state = new TopicState(
                consumer,
                partitions.stream().filter(wanted).toList(),
                TIMEOUT,
                record -> receiver.onCompletion(null, record));
        state.readToEnd(topics.admin);
        reader = new BackgroundReader(state, TIMEOUT);
        Threads.daemon("log-" + topic, reader::run).start();
    }

    /** Ends the reading and closes the consumer. */
    public synchronized void stop() {
        if (reader == null) {
            consumer.close();
        } else {
            reader.stop();
        }
    }
}
