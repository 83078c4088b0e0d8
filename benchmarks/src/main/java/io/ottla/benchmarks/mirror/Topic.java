package io.ottla.benchmarks.mirror;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A topic of the source or the target cluster. */
record Topic(String bootstrap, String name, int partitions) {
    static final int RECORD_BYTES = 1024;
    static final long POLL_MS = 50;

    List<TopicPartition> all() {
        return IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(name, partition))
                .toList();
    }

    Admin admin() {
        return Admin.create(settings());
    }

    KafkaProducer<byte[], byte[]> producer() {
        Map<String, Object> settings = settings();
        settings.put("batch.size", "65536");
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    Map<String, Object> settings() {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", bootstrap);
        settings.put("retry.backoff.ms", "20");
        settings.put("retry.backoff.max.ms", "50");
        return settings;
    }

    /** Creates the topic and spreads the records evenly over its partitions. */
    void fill(long records) throws Exception {
        byte[] value = new byte[RECORD_BYTES];
        try (Admin admin = admin();
                KafkaProducer<byte[], byte[]> producer = producer()) {
            admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1)))
                    .all()
                    .get();
            for (long i = 0; i < records; i++) {
                producer.send(new ProducerRecord<byte[], byte[]>(name, (int) (i % partitions), null, value));
                if (i == partitions - 1) {
                    producer.flush(); // Waits for the leaders.
                }
            }
            producer.flush();
            await(admin, records);
        }
    }

    /** Waits until the topic exists and has at least this many offsets. The caller limits the time. */
    long await(Admin admin, long offsets) throws Exception {
        while (!admin.listTopics().names().get().contains(name)) {
            Thread.sleep(POLL_MS);
        }
        while (true) {
            try {
                long size = size(admin);
                if (size >= offsets) {
                    return size;
                }
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof RetriableException)) {
                    throw e;
                }
            }
            Thread.sleep(POLL_MS);
        }
    }

    /** The sum of the end offsets. It includes transaction markers. */
    long size(Admin admin) throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        all().forEach(partition -> ends.put(partition, OffsetSpec.latest()));
        return admin.listOffsets(ends).all().get().values().stream()
                .mapToLong(end -> end.offset())
                .sum();
    }
}
