package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Has a broker compact a log: writes keyed records to a topic that is not compacted, then says that it is, and waits until what is superseded is gone.
 * Measures what the cleaner's thread used for it. The records are the same for every broker.
 */
public final class Compaction {
    private static final String TOPIC = "compaction";
    private static final int VALUE_BYTES = 1_000;
    private static final int SEGMENT_BYTES = 64 << 20;
    private static final int RECORDS_PER_KEY = 10;
    /** Kafka's thread is called kafka-log-cleaner-thread-0, Ottla's ottla-log-cleaner. */
    private static final String CLEANER = "-log-clean";

    private Compaction() {}

    public static void measure(Run run) throws Exception {
        for (int round = 1; round <= run.rounds(3); round++) {
            for (String product : run.brokers(round)) {
                try (Cluster cluster = run.cluster(
                        product,
                        1,
                        "log.cleaner.threads=1",
                        "log.cleaner.backoff.ms=500",
                        "log.cleaner.dedupe.buffer.size=134217728")) {
                    measure(cluster.start().broker(), run.size(400_000, 200_000), run.recorder(product, TOPIC));
                }
            }
        }
    }

    private static void measure(Broker broker, int records, Samples.Recorder recorder) throws Exception {
        try (Admin admin = broker.clients().admin()) {
            create(admin);
            produce(broker.clients(), records, Math.max(1, records / RECORDS_PER_KEY));
            long before = size(admin);
            long start = System.nanoTime();
            makeCompacted(admin);
            TimeLimit.await("the compaction of " + before + " bytes", () -> size(admin) <= before / 2);
            recorder.add("compacted_after_ms", TimeLimit.msSince(start));
            recorder.add("cleaner_cpu_s_per_GB", broker.threadSeconds(CLEANER) / (before / 1e9));
        }
    }

    private static void create(Admin admin) throws Exception {
        NewTopic topic = new NewTopic(TOPIC, 1, (short) 1)
                .configs(Map.of(
                        "segment.bytes", String.valueOf(SEGMENT_BYTES),
                        "file.delete.delay.ms", "0",
                        "min.cleanable.dirty.ratio", "0.01"));
        admin.createTopics(List.of(topic)).all().get();
    }

    private static void produce(Clients clients, int records, int keys) {
        Random random = new Random(1);
        byte[] value = new byte[VALUE_BYTES];
        try (KafkaProducer<byte[], byte[]> producer = clients.producer("acks=1", "linger.ms=5", "batch.size=65536")) {
            for (int i = 0; i < records; i++) {
                random.nextBytes(value);
                byte[] key = ("key-" + random.nextInt(keys)).getBytes(StandardCharsets.UTF_8);
                producer.send(new ProducerRecord<>(TOPIC, 0, key, value.clone()));
            }
        }
    }

    private static void makeCompacted(Admin admin) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private static long size(Admin admin) throws Exception {
        int broker = admin.describeCluster().nodes().get().iterator().next().id();
        return admin.describeLogDirs(List.of(broker)).allDescriptions().get().get(broker).values().stream()
                .mapToLong(directory -> directory
                        .replicaInfos()
                        .get(new TopicPartition(TOPIC, 0))
                        .size())
                .sum();
    }
}
