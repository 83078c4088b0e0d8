package io.ottla.benchmarks.growth;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Machine;
import io.ottla.benchmarks.rig.Percentiles;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * A fourth node takes its share of 300 partitions under load. It runs from the beginning with its directory cordoned, because the start
 * of a JVM on the same cores would be measured otherwise.
 */
public final class FourthNode {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 300;
    private static final int NODES = 4;
    private static final int RECORDS_PER_SECOND = 500;
    private static final byte[] RECORD = new byte[1024];
    private static final ConfigResource FOURTH = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(NODES));

    private final Admin admin;
    private final KafkaProducer<byte[], byte[]> producer;
    private final AtomicInteger failed = new AtomicInteger();
    private volatile Queue<Long> latencies = new ConcurrentLinkedQueue<>();
    private volatile boolean over;

    private FourthNode(Admin admin, KafkaProducer<byte[], byte[]> producer) {
        this.admin = admin;
        this.producer = producer;
    }

    /** Has no peer: Kafka does not balance. */
    public static void measure(Run run) throws Exception {
        try (Cluster cluster = run.cluster(Run.OTTLA, NODES, "ottla.balance.settle.ms=0")
                        .start();
                Admin admin = cluster.clients().admin();
                KafkaProducer<byte[], byte[]> producer = cluster.clients().producer("linger.ms=1")) {
            FourthNode growth = new FourthNode(admin, producer);
            growth.cordon("*");
            cluster.clients().create(Clients.topic(TOPIC, PARTITIONS, 3));
            growth.fill(cluster, run.size(1_000, 10));
            Thread load = new Thread(growth::write, "load");
            load.start();
            try {
                growth.observe(run, run.recorder(Run.OTTLA, "three-to-four"));
            } finally {
                growth.over = true;
                load.join();
            }
        }
    }

    private void fill(Cluster cluster, int mebibytes) throws Exception {
        try (KafkaProducer<byte[], byte[]> bulk = cluster.clients().producer("linger.ms=50", "batch.size=65536")) {
            for (int record = 0; record < mebibytes * 1024; record++) {
                bulk.send(new ProducerRecord<>(TOPIC, record / 60 % PARTITIONS, null, RECORD));
            }
        }
        Machine.sync();
    }

    private void observe(Run run, Samples.Recorder recorder) throws Exception {
        Thread.sleep(run.warmUp(90).toMillis());
        endPhase();
        Thread.sleep(run.warmUp(90).toMillis() / 3);
        double quietMs = endPhase().ms(99);

        List<TopicPartitionInfo> before = partitions();
        long began = System.nanoTime();
        cordon("");
        while (!isBalanced(partitions())) {
            if (TimeLimit.msSince(began) > 1_800_000) {
                throw new IllegalStateException("the cluster is not balanced after half an hour");
            }
            Thread.sleep(1_000);
        }
        double movingMs = endPhase().ms(99);
        recorder.add("balanced_after_s", TimeLimit.msSince(began) / 1_000);
        recorder.add("quiet_p99_ms", quietMs);
        recorder.add("moving_p99_ms", movingMs);
        recorder.add("p99_factor", movingMs / quietMs);
        List<TopicPartitionInfo> balanced = partitions();
        recorder.add("moved_pct", 100.0 * moved(before, balanced) / (3 * PARTITIONS));

        long later = 0;
        for (long second = run.sample(600).toSeconds(); second > 0; second--) {
            Thread.sleep(1_000);
            later = Math.max(later, moved(balanced, partitions()));
        }
        producer.flush();
        recorder.add("later_moves", later);
        recorder.add("failed_writes", failed.get());
    }

    /** Latency counts from when a record was due until its acknowledgement. */
    private void write() {
        long began = System.nanoTime();
        for (long record = 0; !over; record++) {
            long due = began + record * 1_000_000_000 / RECORDS_PER_SECOND;
            LockSupport.parkNanos(due - System.nanoTime());
            Queue<Long> phase = latencies;
            producer.send(new ProducerRecord<>(TOPIC, (int) (record % PARTITIONS), null, RECORD), (sent, failure) -> {
                phase.add(System.nanoTime() - due);
                failed.addAndGet(failure == null ? 0 : 1);
            });
        }
    }

    private Percentiles endPhase() {
        Queue<Long> ended = latencies;
        latencies = new ConcurrentLinkedQueue<>();
        producer.flush();
        return Percentiles.of(ended);
    }

    private void cordon(String directories) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry("cordoned.log.dirs", directories), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(FOURTH, List.of(change))).all().get();
    }

    private List<TopicPartitionInfo> partitions() throws Exception {
        return admin.describeTopics(List.of(TOPIC))
                .allTopicNames()
                .get()
                .get(TOPIC)
                .partitions();
    }

    private static boolean isBalanced(List<TopicPartitionInfo> partitions) {
        return partitions.stream().allMatch(partition -> partition.replicas().size() == 3)
                && IntStream.rangeClosed(1, NODES).allMatch(node -> isShare(partitions, node));
    }

    private static boolean isShare(List<TopicPartitionInfo> partitions, int node) {
        long replicas =
                partitions.stream().filter(one -> ids(one).contains(node)).count();
        long leaders = partitions.stream()
                .filter(one -> one.leader() != null && one.leader().id() == node)
                .count();
        return replicas == 3 * PARTITIONS / NODES && leaders == PARTITIONS / NODES;
    }

    /** How many replicas are on a broker that did not have them. */
    private static long moved(List<TopicPartitionInfo> before, List<TopicPartitionInfo> after) {
        return after.stream()
                .flatMap(one -> ids(one).stream()
                        .filter(id -> !ids(before.get(one.partition())).contains(id)))
                .count();
    }

    private static List<Integer> ids(TopicPartitionInfo partition) {
        return partition.replicas().stream().map(Node::id).toList();
    }
}
