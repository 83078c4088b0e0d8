package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Machine;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import io.ottla.benchmarks.rig.WarmUp;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads a topic that lies in a directory store, and gives such a topic another replica. Records have 1 KiB. */
public final class Tiered {
    private static final int SEGMENT_MIB = 64;
    private static final int TAIL_MIB = 48;
    private static final int SAMPLES = 5;

    /** Smaller than the topic, so that no read finds the chunks of the read before. */
    private static final String CACHE = "ottla.tier.cache.bytes=" + (128 << 20);

    private final Run run;
    private final Cluster cluster;

    private Tiered(Run run, Cluster cluster) {
        this.run = run;
        this.cluster = cluster;
    }

    public static void measure(Run run) throws Exception {
        int mebibytes = run.size(1024, 256);
        for (String workload : run.workloads("cold-read", "new-replica")) {
            boolean reads = workload.equals("cold-read");
            for (String product : run.brokers(1)) {
                try (Cluster cluster =
                        run.tieredCluster(product, reads ? 1 : 3).with(CACHE).start()) {
                    if (Run.isKafka(product)) {
                        // Kafka copies nothing for two minutes if a topic is older than its metadata topic.
                        Thread.sleep(5_000);
                    } else {
                        // A node looks for the store before it is ready.
                        cluster.startParts();
                    }
                    Tiered tiered = new Tiered(run, cluster);
                    if (reads) {
                        tiered.coldReads(mebibytes, run.recorder(product, workload));
                    } else {
                        tiered.newReplicas(mebibytes, run.recorder(product, workload));
                    }
                }
            }
        }
    }

    private void coldReads(int mebibytes, Samples.Recorder recorder) throws Exception {
        TopicPartition cold = fill("cold", mebibytes, true);
        TopicPartition local = fill("local", mebibytes, false);
        // The end of a tiered topic is local.
        long records = 1024L * (mebibytes - SEGMENT_MIB);
        String tail = cluster.clients().create(Clients.topic("tail", 1, 1));
        Machine.sync();
        try (LatencyProbe reader = new LatencyProbe(cluster.clients(), tail)) {
            WarmUp.run(
                    run,
                    recorder,
                    () -> WarmUp.Cost.of(cluster.broker(), () -> reader.p99During(() -> read(cold, records))));
            for (int sample = 0; sample < run.rounds(SAMPLES); sample++) {
                timeRead(cold, records, recorder);
                double quiet = reader.p99During(() -> {
                    Thread.sleep(run.sample(3).toMillis());
                    return 0;
                });
                double besideCold = reader.p99During(() -> read(cold, records) + read(cold, records));
                double besideLocal = reader.p99During(() -> read(local, records) + read(local, records));
                recorder.add("tail_p99_ms", quiet);
                recorder.add("tail_p99_beside_cold_read_ms", besideCold);
                recorder.add("tail_p99_beside_local_read_ms", besideLocal);
                recorder.add("tail_p99_factor", besideCold / quiet);
            }
        }
    }

    private void timeRead(TopicPartition partition, long records, Samples.Recorder recorder) throws IOException {
        Broker broker = cluster.broker();
        CpuTimes before = CpuTimes.read(broker, List.of(broker));
        long start = System.nanoTime();
        long read = read(partition, records);
        double ms = TimeLimit.msSince(start);
        CpuTimes used = CpuTimes.read(broker, List.of(broker)).since(before);
        recorder.add("records_per_s", 1000 * read / ms);
        recorder.add("broker_cpu_s_per_GB", used.broker() / (read * 1024 / 1e9));
        recorder.noise(used.othersPercent());
        if (!used.isWarm()) {
            recorder.notWarm();
        }
    }

    /** Reads at least so many records from the start with a new consumer, and returns how many. */
    private long read(TopicPartition partition, long records) {
        try (KafkaConsumer<byte[], byte[]> consumer = cluster.clients().consumer()) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0L);
            long read = 0;
            while (read < records) {
                int count = consumer.poll(Duration.ofSeconds(60)).count();
                if (count == 0) {
                    throw new IllegalStateException("no record from " + partition + " within 60 s");
                }
                read += count;
            }
            return read;
        }
    }

    /** Both topics have the same local tail. The larger one has eight times the records. */
    private void newReplicas(int mebibytes, Samples.Recorder recorder) throws Exception {
        TopicPartition small = fill("small", mebibytes / 4, true);
        TopicPartition large = fill("large", mebibytes * 2, true);
        Machine.sync();
        timeNewReplica(small);
        timeNewReplica(large);
        for (int sample = 0; sample < run.rounds(SAMPLES); sample++) {
            double ofSmall = timeNewReplica(small);
            double ofLarge = timeNewReplica(large);
            recorder.add("small_in_sync_ms", ofSmall);
            recorder.add("large_in_sync_ms", ofLarge);
            recorder.add("in_sync_factor", ofLarge / ofSmall);
        }
    }

    private double timeNewReplica(TopicPartition partition) throws Exception {
        try (Admin admin = cluster.clients().admin()) {
            long start = System.nanoTime();
            reassign(admin, partition, List.of(1, 2));
            double ms = TimeLimit.msSince(start);
            reassign(admin, partition, List.of(1));
            TimeLimit.await(
                    "the deletion of the replica of " + partition,
                    () -> admin.describeLogDirs(List.of(2)).allDescriptions().get().get(2).values().stream()
                            .noneMatch(directory -> directory.replicaInfos().containsKey(partition)));
            return ms;
        }
    }

    private static void reassign(Admin admin, TopicPartition partition, List<Integer> replicas) throws Exception {
        admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
                .all()
                .get();
        TimeLimit.await(
                "the replicas " + replicas + " of " + partition,
                () -> admin.describeTopics(List.of(partition.topic()))
                                .allTopicNames()
                                .get()
                                .get(partition.topic())
                                .partitions()
                                .get(0)
                                .isr()
                                .size()
                        == replicas.size());
    }

    /** Writes a topic of one partition on node 1. A tiered one then has only its last segment on disk, filled up to the tail's size. */
    private TopicPartition fill(String name, int mebibytes, boolean tiered) throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of("segment.bytes", String.valueOf(SEGMENT_MIB << 20)));
        if (tiered) {
            settings.putAll(Map.of("remote.storage.enable", "true", "local.retention.bytes", String.valueOf(1 << 20)));
        }
        TopicPartition partition = new TopicPartition(
                cluster.clients().create(new NewTopic(name, Map.of(0, List.of(1))).configs(settings)), 0);
        byte[] value = new byte[1024];
        new Random(1).nextBytes(value);
        try (KafkaProducer<byte[], byte[]> producer = cluster.clients().producer("linger.ms=5", "batch.size=65536");
                Admin admin = cluster.clients().admin()) {
            long records = 1024L * mebibytes;
            write(producer, name, value, records);
            if (tiered) {
                TimeLimit.await(
                        "the trimming of " + name, () -> records - localStart(admin, partition) <= 1024L * SEGMENT_MIB);
                write(producer, name, value, 1024L * TAIL_MIB - (records - localStart(admin, partition)));
            }
        }
        return partition;
    }

    private static void write(KafkaProducer<byte[], byte[]> producer, String topic, byte[] value, long records) {
        for (long record = 0; record < records; record++) {
            producer.send(new ProducerRecord<>(topic, value));
        }
        producer.flush();
    }

    private static long localStart(Admin admin, TopicPartition partition) throws Exception {
        return admin.listOffsets(Map.of(partition, OffsetSpec.earliestLocal()))
                .partitionResult(partition)
                .get()
                .offset();
    }
}
