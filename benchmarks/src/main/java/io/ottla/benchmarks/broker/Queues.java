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
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Ten workers of a share group drain a backlog of 1 KiB records on one node, or follow a writer while their leader is killed. */
public final class Queues {
    private static final byte[] VALUE = new byte[1024];
    private static final int SAMPLES = 5;
    private static final int KEYS = 10_000;

    private record Drain(long records, double ms, CpuTimes used) {}

    private final Run run;
    private final Cluster cluster;
    private final Samples.Recorder recorder;

    private Queues(Run run, Cluster cluster, Samples.Recorder recorder) {
        this.run = run;
        this.cluster = cluster;
        this.recorder = recorder;
    }

    public static void measure(Run run) throws Exception {
        for (String workload : run.workloads("one-partition", "twelve-partitions", "kill", "keyed", "ordered")) {
            boolean kills = workload.equals("kill");
            for (int round = 1; round <= run.rounds(kills ? 3 : 1); round++) {
                for (String product : kills ? run.brokers(round) : run.writingBrokers(round)) {
                    if (workload.equals("ordered") && Run.isKafka(product)) {
                        continue;
                    }
                    try (Cluster cluster = run.cluster(product, kills ? 3 : 1, Cluster.SAMPLING)
                            .start()) {
                        Queues queues = new Queues(run, cluster, run.recorder(product, workload));
                        if (kills) {
                            queues.killLeader();
                        } else {
                            queues.drain(workload);
                        }
                    }
                }
            }
        }
    }

    private void drain(String workload) throws Exception {
        int partitions = workload.equals("one-partition") ? 1 : 12;
        boolean keyed = !workload.contains("partition");
        String topic = cluster.clients().create(Clients.topic("jobs", partitions, 1));
        List<TopicPartition> all = IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        int backlog = run.size(600_000, 6_000);
        try (QueueWorkers workers = new QueueWorkers(cluster.clients(), topic, workload.equals("ordered"));
                Admin admin = cluster.clients().admin();
                KafkaProducer<byte[], byte[]> producer =
                        cluster.clients().producer("linger.ms=5", "batch.size=65536")) {
            Callable<Drain> drain = () -> fillAndDrain(workers, producer, admin, all, backlog, keyed);
            WarmUp.run(run, recorder, () -> WarmUp.Cost.of(drain.call().used()));
            for (int sample = 0; sample < (run.isSmoke() ? 1 : SAMPLES); sample++) {
                Drain done = drain.call();
                recorder.add("records_per_s", 1000 * done.records() / done.ms());
                recorder.add("broker_cpu_us_per_record", 1e6 * done.used().broker() / done.records());
                recorder.noise(done.used().othersPercent());
                if (!done.used().isWarm()) {
                    recorder.notWarm();
                }
            }
        }
    }

    /** Only the drain is timed. Its records are deleted afterwards. */
    private Drain fillAndDrain(
            QueueWorkers workers,
            KafkaProducer<byte[], byte[]> producer,
            Admin admin,
            List<TopicPartition> partitions,
            int backlog,
            boolean keyed)
            throws Exception {
        workers.pause();
        long target = workers.delivered() + backlog;
        Random random = new Random(1);
        for (int record = 0; record < backlog; record++) {
            int number = keyed ? random.nextInt(KEYS) : record;
            TopicPartition partition = partitions.get(number % partitions.size());
            byte[] key = keyed ? ("customer-" + number).getBytes(StandardCharsets.UTF_8) : null;
            producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), key, VALUE));
        }
        producer.flush();
        Drain drain = drainUntil(workers, target);
        admin.deleteRecords(partitions.stream()
                        .collect(Collectors.toMap(
                                partition -> partition, partition -> RecordsToDelete.beforeOffset(-1))))
                .all()
                .get();
        return drain;
    }

    private Drain drainUntil(QueueWorkers workers, long target) throws Exception {
        Broker broker = cluster.broker();
        long records = target - workers.delivered();
        CpuTimes before = CpuTimes.read(broker, List.of(broker));
        long start = System.nanoTime();
        workers.resume();
        TimeLimit.await("the backlog's end", () -> workers.delivered() >= target);
        return new Drain(
                records,
                TimeLimit.msSince(start),
                CpuTimes.read(broker, List.of(broker)).since(before));
    }

    /** The leader is not the controller, as in the workload "kill" of the benchmark "failover". */
    private void killLeader() throws Exception {
        int controller;
        try (Admin admin = cluster.clients().admin()) {
            controller = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        }
        int victim = controller % 3 + 1;
        String topic = cluster.clients()
                .create(new NewTopic("jobs", Map.of(0, List.of(victim, victim % 3 + 1, controller)))
                        .configs(Map.of("min.insync.replicas", "2")));
        try (QueueWorkers workers = new QueueWorkers(cluster.clients(), topic, false);
                NumberedWriter writer = new NumberedWriter(cluster.clients(), topic)) {
            Thread.sleep(run.sample(10).toMillis());
            TimeLimit.await("deliveries", () -> workers.delivered() > 0);
            workers.takeLongestGapMs();
            cluster.kill(victim);
            Thread.sleep(run.sample(1).toMillis());
            long delivered = workers.delivered();
            TimeLimit.await("deliveries after the kill", () -> workers.delivered() > delivered);
            writer.finishAfter(2);
            recorder.add("longest_delivery_gap_ms", workers.takeLongestGapMs());
        }
    }
}
