package io.ottla.benchmarks.growth;

import io.ottla.benchmarks.broker.GroupLoad;
import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** How the CPU and memory of one node grow with its partitions, connections and groups. */
public final class Growth {
    private static final int OPERATIONS_PER_SECOND = 2_000;
    private static final int HEARTBEAT_MS = 5_000;

    private interface Operation {
        void run(int target) throws Exception;
    }

    private final Broker broker;
    private final int count;
    private final Duration length;
    private final Samples.Recorder recorder;
    private int next;

    private Growth(Run run, Cluster cluster, String workload) {
        broker = cluster.broker();
        count = size(workload);
        length = run.sample(3);
        recorder = run.recorder(Run.OTTLA, workload);
    }

    public static void partitions(Run run) throws Exception {
        for (String workload : sizes(run, "partitions-100", "partitions-2000", "partitions-20000")) {
            try (Cluster cluster = run.cluster(Run.OTTLA, 1, Cluster.SAMPLING).start()) {
                Scale scale = new Scale(cluster, size(workload));
                Growth growth = new Growth(run, cluster, workload);
                growth.produce(scale);
                cluster.kill(1);
                long start = System.nanoTime();
                scale.restart();
                growth.recorder.add("restart_ms", TimeLimit.msSince(start));
            }
        }
    }

    private void produce(Scale scale) throws Exception {
        scale.create();
        scale.produce();
        List<String> topics = scale.topics();
        byte[] value = new byte[1024];
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (KafkaProducer<byte[], byte[]> producer = scale.producer()) {
            topics.forEach(producer::partitionsFor);
            measure(target -> sent.add(producer.send(
                    new ProducerRecord<>(topics.get(target % topics.size()), target / topics.size(), null, value))));
        }
        for (Future<RecordMetadata> one : sent) {
            one.get();
        }
    }

    public static void connections(Run run) throws Exception {
        Cluster cluster = run.cluster(Run.OTTLA, 1).start();
        for (String workload :
                sizes(run, "connections-10", "connections-100", "connections-1000", "connections-10000")) {
            try (Connections connections = new Connections(cluster.port(1), size(workload))) {
                new Growth(run, cluster, workload).measure(connections::ask);
            }
        }
    }

    public static void groups(Run run) throws Exception {
        for (String workload : sizes(run, "groups-10", "groups-1000", "groups-10000")) {
            try (Cluster cluster = run.cluster(Run.OTTLA, 1, "group.consumer.heartbeat.interval.ms=" + HEARTBEAT_MS)
                    .start()) {
                GroupLoad.measure(
                        cluster.broker(),
                        size(workload),
                        1,
                        Duration.ofMillis(HEARTBEAT_MS),
                        run.recorder(Run.OTTLA, workload));
            }
        }
    }

    private static List<String> sizes(Run run, String... all) {
        return run.workloads(run.isSmoke() ? Arrays.copyOf(all, 2) : all);
    }

    private static int size(String workload) {
        return Integer.parseInt(workload.substring(workload.lastIndexOf('-') + 1));
    }

    private void measure(Operation operation) throws Exception {
        pace(operation);
        double loaded = cpuPercent(operation);
        Thread.sleep(500);
        recorder.add("idle_cpu_pct", cpuPercent(target -> {}));
        recorder.add("loaded_cpu_pct", loaded);
        recorder.add("rss_MiB", broker.residentMiB());
    }

    /** Percent of one core without JIT compilation. A node that cannot keep the rate is charged for all operations. */
    private double cpuPercent(Operation operation) throws Exception {
        CpuTimes before = CpuTimes.read(broker, List.of(broker));
        pace(operation);
        CpuTimes used = CpuTimes.read(broker, List.of(broker)).since(before);
        recorder.noise(used.othersPercent());
        return 100_000 * used.withoutCompiler() / length.toMillis();
    }

    private void pace(Operation operation) throws Exception {
        long start = System.nanoTime();
        for (int i = 0; i < length.toMillis() * OPERATIONS_PER_SECOND / 1000; i++) {
            TimeUnit.NANOSECONDS.sleep(start + i * 1_000_000_000L / OPERATIONS_PER_SECOND - System.nanoTime());
            operation.run(next++ % count);
        }
    }
}
