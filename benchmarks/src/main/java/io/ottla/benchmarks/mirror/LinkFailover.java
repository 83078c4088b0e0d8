package io.ottla.benchmarks.mirror;

import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.TimeLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Times a link's failover, from the start of the command until the mirror accepts writes. */
record LinkFailover(double firstWriteMs, double allPartitionsMs) {
    private static final long RETRY_MS = 20;

    static LinkFailover measure(Topic mirror, Callable<Child> command) throws Exception {
        Map<String, Object> settings = mirror.settings();
        settings.put("enable.idempotence", "false");
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            if (refused(producer, mirror.all()).size() != mirror.partitions()) {
                throw new IllegalStateException("the mirror accepted a write before the failover");
            }
            long start = System.nanoTime();
            Child process = command.call();
            write(producer, mirror.all().subList(0, 1));
            long first = System.nanoTime();
            write(producer, mirror.all());
            long all = System.nanoTime();
            TimeLimit.await("the end of the command", () -> !process.isAlive());
            return new LinkFailover((first - start) / 1e6, (all - start) / 1e6);
        }
    }

    private static void write(KafkaProducer<byte[], byte[]> producer, List<TopicPartition> partitions)
            throws InterruptedException {
        List<TopicPartition> left = refused(producer, partitions);
        while (!left.isEmpty()) {
            Thread.sleep(RETRY_MS);
            left = refused(producer, left);
        }
    }

    private static List<TopicPartition> refused(KafkaProducer<byte[], byte[]> producer, List<TopicPartition> partitions)
            throws InterruptedException {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (TopicPartition to : partitions) {
            sent.add(producer.send(new ProducerRecord<byte[], byte[]>(to.topic(), to.partition(), null, new byte[1])));
        }
        List<TopicPartition> refused = new ArrayList<>();
        for (int i = 0; i < sent.size(); i++) {
            try {
                sent.get(i).get();
            } catch (ExecutionException readOnly) {
                refused.add(partitions.get(i));
            }
        }
        return refused;
    }
}
