package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Percentiles;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import io.ottla.benchmarks.rig.WarmUp;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** One producer commits transactions of 100 records of 1 KiB over six partitions, one after another. */
public final class Transactions {
    private static final int RECORDS = 100;
    private static final int PARTITIONS = 6;

    private record Sample(List<Long> commits, double ms, CpuTimes used) {
        double cpuMsEach() {
            return 1000 * used.broker() / commits.size();
        }
    }

    private Transactions() {}

    public static void measure(Run run) throws Exception {
        for (String workload : run.workloads("one-node", "three-nodes")) {
            for (String product : run.writingBrokers(1)) {
                try (Cluster cluster = run.cluster(product, workload.equals("one-node") ? 1 : 3)
                        .start()) {
                    measure(run, cluster, run.recorder(product, workload));
                }
            }
        }
    }

    private static void measure(Run run, Cluster cluster, Samples.Recorder recorder) throws Exception {
        String topic = cluster.clients().create(Clients.topic("transactions", PARTITIONS, cluster.size()));
        Broker broker = cluster.broker();
        try (KafkaProducer<byte[], byte[]> producer =
                cluster.clients().producer("transactional.id=bench", "linger.ms=5", "batch.size=65536")) {
            producer.initTransactions();
            WarmUp.run(run, recorder, () -> {
                Sample sample = sample(run, broker, producer, topic);
                return new WarmUp.Cost(sample.cpuMsEach(), sample.used().compilerPercent());
            });
            for (int round = 1; round <= run.rounds(5); round++) {
                Sample sample = sample(run, broker, producer, topic);
                recorder.add("transactions_per_s", 1000 * sample.commits().size() / sample.ms());
                recorder.add("commit_p50_ms", Percentiles.of(sample.commits()).ms(50));
                recorder.add("commit_p99_ms", Percentiles.of(sample.commits()).ms(99));
                recorder.add("broker_cpu_ms_per_transaction", sample.cpuMsEach());
                recorder.noise(sample.used().othersPercent());
            }
        }
    }

    private static Sample sample(Run run, Broker broker, KafkaProducer<byte[], byte[]> producer, String topic)
            throws IOException {
        CpuTimes before = CpuTimes.read(broker, List.of(broker));
        long start = System.nanoTime();
        List<Long> commits = commitFor(run.sample(8), producer, topic);
        return new Sample(
                commits,
                TimeLimit.msSince(start),
                CpuTimes.read(broker, List.of(broker)).since(before));
    }

    /** Returns the nanoseconds of each commit. */
    private static List<Long> commitFor(Duration length, KafkaProducer<byte[], byte[]> producer, String topic) {
        byte[] value = new byte[1024];
        List<Long> commits = new ArrayList<>();
        long deadline = System.nanoTime() + length.toNanos();
        do {
            producer.beginTransaction();
            for (int record = 0; record < RECORDS; record++) {
                producer.send(new ProducerRecord<>(topic, record % PARTITIONS, null, value));
            }
            producer.flush();
            long start = System.nanoTime();
            producer.commitTransaction();
            commits.add(System.nanoTime() - start);
        } while (System.nanoTime() < deadline);
        return commits;
    }
}
