package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Percentiles;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.io.BufferedReader;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Three nodes in three racks replicate directly, and through a {@link SlowStore}. All writes have {@code acks=all}. */
public final class Zones {
    private static final int NODES = 3;
    private static final int PRODUCERS = 8;
    private static final int PACED_BYTES_A_SECOND = 20_000_000;
    private static final byte[] VALUE = new byte[1000];
    private static final Pattern SOCKET_BYTES = Pattern.compile("bytes_(?:sent|received):(\\d+)");

    private final Run run;
    private final Cluster cluster;
    private final String topic;
    private final int partitions;
    private final Queue<Long> ackNanos = new ConcurrentLinkedQueue<>();
    private final AtomicLong failed = new AtomicLong();

    private Zones(Run run, Cluster cluster, String topic, int partitions) {
        this.run = run;
        this.cluster = cluster;
        this.topic = topic;
        this.partitions = partitions;
    }

    public static void measure(Run run) throws Exception {
        try (SlowStore store = new SlowStore(run.ports(1));
                Cluster cluster = run.cluster(Run.OTTLA, NODES, Cluster.SAMPLING)
                        .with(store.settings())
                        .withRacks()
                        .start()) {
            for (String workload : run.workloads("1-partition", "12-partitions", "1000-partitions")) {
                for (String path : List.of(run.comparedWith("direct"), "store")) {
                    int partitions = Integer.parseInt(workload.replaceAll("\\D", ""));
                    NewTopic topic = Clients.topic(workload + "-" + path, partitions, NODES);
                    topic.configs().put("ottla.replication.path", path);
                    new Zones(run, cluster, cluster.clients().create(topic), partitions)
                            .sample(run.recorder(path, workload));
                    cluster.clients().delete(List.of(topic.name()));
                }
            }
        }
    }

    private void sample(Samples.Recorder recorder) throws Exception {
        List<KafkaProducer<byte[], byte[]>> producers = Stream.generate(() -> cluster.clients()
                        .producer("linger.ms=100", "batch.size=" + (partitions > 100 ? 16_384 : 1_000_000)))
                .limit(PRODUCERS)
                .toList();
        try {
            write(producers, run.warmUp(15));
            for (int round = 0; round < run.rounds(3); round++) {
                ackNanos.clear();
                double crossed = bytesBetweenNodes();
                double puts = metric("ottla_store_replication_requests_total{operation=\"put\"}");
                double gets = metric("ottla_store_replication_requests_total{operation=\"get\"}");
                double fallbacks = metric("ottla_store_replication_fallbacks_total");
                long begun = System.nanoTime();
                write(producers, run.sample(10));
                double seconds = TimeLimit.msSince(begun) / 1e3;
                double bytes = (double) ackNanos.size() * VALUE.length;
                recorder.add("MB_per_s", bytes / seconds / 1e6);
                recorder.add("bytes_between_racks_per_byte", (bytesBetweenNodes() - crossed) / bytes);
                if (partitions > 1) {
                    recorder.add("ack_p50_ms", Percentiles.of(ackNanos).ms(50));
                    recorder.add("ack_p99_ms", Percentiles.of(ackNanos).ms(99));
                }
                if (topic.endsWith("store")) {
                    recorder.add(
                            "writes_per_node_s",
                            (metric("ottla_store_replication_requests_total{operation=\"put\"}") - puts)
                                    / NODES
                                    / seconds);
                    recorder.add(
                            "reads_per_node_s",
                            (metric("ottla_store_replication_requests_total{operation=\"get\"}") - gets)
                                    / NODES
                                    / seconds);
                    recorder.add("fallbacks", metric("ottla_store_replication_fallbacks_total") - fallbacks);
                }
            }
        } finally {
            producers.forEach(KafkaProducer::close);
        }
        if (failed.get() > 0) {
            throw new IllegalStateException(failed + " writes to " + topic + " have failed");
        }
    }

    /** One partition gets as much as it takes. Several get a fixed rate, each from one producer. */
    private void write(List<KafkaProducer<byte[], byte[]>> producers, Duration length) {
        long begun = System.nanoTime();
        for (long number = 0; System.nanoTime() - begun < length.toNanos(); number++) {
            long dueNanos = begun + (long) (1e9 * number * VALUE.length / PACED_BYTES_A_SECOND);
            if (partitions > 1 && dueNanos > System.nanoTime()) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
            }
            int partition = (int) (number % partitions);
            int producer = (int) ((partitions > 1 ? partition : number) % PRODUCERS);
            producers.get(producer).send(new ProducerRecord<>(topic, partition, null, VALUE), (_, failure) -> {
                ackNanos.add(System.nanoTime() - dueNanos);
                failed.addAndGet(failure == null ? 0 : 1);
            });
        }
        producers.forEach(KafkaProducer::flush);
    }

    private double metric(String series) throws Exception {
        double sum = 0;
        for (int node = 1; node <= NODES; node++) {
            sum += Cluster.awaitHttp(cluster.http(node).resolve("/metrics"))
                    .lines()
                    .filter(line -> line.startsWith(series + " "))
                    .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                    .sum();
        }
        return sum;
    }

    /** What the nodes' own connections to the Kafka ports have carried in both directions, requests and headers included. */
    private double bytesBetweenNodes() throws Exception {
        String ports = "dport >= :" + cluster.port(1) + " and dport <= :" + cluster.port(NODES);
        Process sockets = new ProcessBuilder("ss", "-HOtinp", ports).start();
        try (BufferedReader lines = sockets.inputReader()) {
            return lines.lines()
                    .filter(line ->
                            !line.contains("pid=" + ProcessHandle.current().pid() + ","))
                    .flatMap(line -> SOCKET_BYTES.matcher(line).results())
                    .mapToDouble(found -> Double.parseDouble(found.group(1)))
                    .sum();
        }
    }
}
