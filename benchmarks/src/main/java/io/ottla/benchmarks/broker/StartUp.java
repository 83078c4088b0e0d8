package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Machine;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;

/** Times a broker's start on empty folders. The clients are already retrying by then, so their own start does not count. */
public final class StartUp {
    private static final TopicPartition PARTITION = new TopicPartition("first", 0);
    private static final Duration POLL = Duration.ofMillis(50);

    private StartUp() {}

    /** The new node's first load is measured too. */
    public static void oneNode(Run run) throws Exception {
        measure(run, 1, run.workloads("start", "produce-1KiB").contains("produce-1KiB"));
    }

    public static void threeNodes(Run run) throws Exception {
        measure(run, 3, false);
    }

    private static void measure(Run run, int nodes, boolean withLoad) throws Exception {
        for (int round = 1; round <= run.rounds(3); round++) {
            for (String product : run.brokers(round)) {
                try (Cluster cluster =
                        run.cluster(product, nodes, Cluster.SAMPLING).prepare()) {
                    Samples.Recorder recorder = run.recorder(product, "start");
                    recorder.noise(Machine.awaitQuiet(Duration.ofSeconds(2)));
                    roundTrip(cluster).forEach(recorder::add);
                    Thread.sleep(1_000);
                    recorder.add("rss_MiB", cluster.broker().residentMiB());
                    if (withLoad) {
                        new Comparison(run, run.sample(2.5), List.of(cluster.broker())).cold("produce-1KiB");
                    }
                }
            }
        }
    }

    /** Launches the nodes, and returns the milliseconds until each step of a first record's way. */
    static Map<String, Double> roundTrip(Cluster cluster) throws Exception {
        Clients eager = cluster.clients()
                .with(
                        "reconnect.backoff.ms=10",
                        "reconnect.backoff.max.ms=20",
                        "retry.backoff.ms=10",
                        "retry.backoff.max.ms=20");
        Map<String, Double> times = new LinkedHashMap<>();
        try (Admin admin = eager.admin();
                KafkaProducer<byte[], byte[]> producer = eager.producer("linger.ms=0", "max.block.ms=120000");
                KafkaConsumer<byte[], byte[]> reader = eager.consumer();
                KafkaConsumer<byte[], byte[]> member = eager.consumer("auto.offset.reset=earliest", "group.id=first")) {
            long start = System.nanoTime();
            cluster.launch();
            Cluster.awaitPort(cluster.port(1));
            times.put("port_open_ms", TimeLimit.msSince(start));

            List<NewTopic> topic = List.of(new NewTopic(PARTITION.topic(), 1, (short) cluster.size()));
            TimeLimit.await("a topic", () -> succeeds(admin.createTopics(topic).all()));
            TimeLimit.await(
                    "a write",
                    () -> succeeds(producer.send(new ProducerRecord<>(PARTITION.topic(), 0, null, new byte[16]))));
            times.put("produce_ms", TimeLimit.msSince(start));

            reader.assign(List.of(PARTITION));
            reader.seek(PARTITION, 0);
            TimeLimit.await("a read", () -> !reader.poll(POLL).isEmpty());
            times.put("roundtrip_ms", TimeLimit.msSince(start));

            member.subscribe(List.of(PARTITION.topic()));
            TimeLimit.await("a group", () -> !member.poll(POLL).isEmpty());
            member.commitSync();
            times.put("group_roundtrip_ms", TimeLimit.msSince(start));
        }
        return times;
    }

    private static boolean succeeds(Future<?> call) throws InterruptedException {
        try {
            call.get();
            return true;
        } catch (ExecutionException refused) {
            return refused.getCause() instanceof TopicExistsException;
        }
    }
}
