package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import io.ottla.benchmarks.rig.WarmUp;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Writes keyed records to a topic, switches its compaction on, and waits until all sealed segments are compacted. The records are the
 * same for every broker.
 */
public final class Compaction {
    private static final String WORKLOAD = "compaction";
    private static final int POLL_MS = 20;
    private static final int VALUE_BYTES = 1_000;
    private static final int SEGMENT_BYTES = 64 << 20;
    private static final int RECORDS_PER_KEY = 10;
    /** Kafka's thread is called kafka-log-cleaner-thread-0, Ottla's ottla-log-cleaner. */
    private static final String CLEANER = "-log-clean";

    private record Sample(double ms, double cleanerSecondsPerGb, CpuTimes used) {}

    private Compaction() {}

    public static void measure(Run run) throws Exception {
        int records = run.size(400_000, 200_000);
        for (String product : run.brokers(1)) {
            try (Cluster cluster = run.cluster(product, 1, Cluster.SAMPLING)
                    .with(
                            "log.cleaner.threads=1",
                            "log.cleaner.backoff.ms=100",
                            "log.cleaner.dedupe.buffer.size=134217728")
                    .start()) {
                Samples.Recorder recorder = run.recorder(product, WORKLOAD);
                WarmUp.run(run, recorder, () -> {
                    Sample sample = sample(cluster.broker(), records);
                    return new WarmUp.Cost(
                            sample.cleanerSecondsPerGb(), sample.used().compilerPercent());
                });
                for (int round = 1; round <= run.rounds(3); round++) {
                    Sample sample = sample(cluster.broker(), records);
                    recorder.add("compacted_after_ms", sample.ms());
                    recorder.add("cleaner_cpu_s_per_GB", sample.cleanerSecondsPerGb());
                    recorder.noise(sample.used().othersPercent());
                }
            }
        }
    }

    private static Sample sample(Broker broker, int records) throws Exception {
        String topic = WORKLOAD + "-" + UUID.randomUUID();
        try (Admin admin = broker.clients().admin()) {
            create(admin, topic);
            produce(broker.clients(), topic, records);
            long bytes = size(admin, topic);
            long compactedBytes = bytes / RECORDS_PER_KEY * 11 / 10 + bytes % SEGMENT_BYTES;
            double cleanerBefore = broker.threadSeconds(CLEANER);
            CpuTimes before = CpuTimes.read(broker, List.of(broker));
            long start = System.nanoTime();
            makeCompacted(admin, topic);
            TimeLimit.await("the compaction of " + bytes + " bytes", () -> {
                Thread.sleep(POLL_MS);
                return size(admin, topic) <= compactedBytes;
            });
            Sample sample = new Sample(
                    TimeLimit.msSince(start),
                    (broker.threadSeconds(CLEANER) - cleanerBefore) / (bytes / 1e9),
                    CpuTimes.read(broker, List.of(broker)).since(before));
            broker.clients().delete(List.of(topic));
            return sample;
        }
    }

    private static void create(Admin admin, String name) throws Exception {
        NewTopic topic = new NewTopic(name, 1, (short) 1)
                .configs(Map.of(
                        "segment.bytes", String.valueOf(SEGMENT_BYTES),
                        "file.delete.delay.ms", "0",
                        "min.cleanable.dirty.ratio", "0.01"));
        admin.createTopics(List.of(topic)).all().get();
    }

    private static void produce(Clients clients, String topic, int records) {
        int keys = Math.max(1, records / RECORDS_PER_KEY);
        Random random = new Random(1);
        byte[] value = new byte[VALUE_BYTES];
        try (KafkaProducer<byte[], byte[]> producer = clients.producer("acks=1", "linger.ms=5", "batch.size=65536")) {
            for (int i = 0; i < records; i++) {
                random.nextBytes(value);
                byte[] key = ("key-" + random.nextInt(keys)).getBytes(StandardCharsets.UTF_8);
                producer.send(new ProducerRecord<>(topic, 0, key, value.clone()));
            }
        }
    }

    private static void makeCompacted(Admin admin, String topic) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private static long size(Admin admin, String topic) throws Exception {
        int broker = admin.describeCluster().nodes().get().iterator().next().id();
        return admin.describeLogDirs(List.of(broker)).allDescriptions().get().get(broker).values().stream()
                .mapToLong(directory -> directory
                        .replicaInfos()
                        .get(new TopicPartition(topic, 0))
                        .size())
                .sum();
    }
}
