package io.ottla.benchmarks.growth;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** Many partitions on one node, in topics of 100. */
public final class Scale {
    private static final int PARTITIONS_PER_TOPIC = 100;
    private static final int TOPICS_PER_REQUEST = 10;

    private final Cluster cluster;
    private final Clients clients;
    private final List<String> topics;

    Scale(Cluster cluster, int partitions) {
        this.cluster = cluster;
        clients = cluster.clients().with("request.timeout.ms=110000", "default.api.timeout.ms=300000");
        topics = IntStream.range(0, Math.max(1, partitions / PARTITIONS_PER_TOPIC))
                .mapToObj(number -> "scale-" + number)
                .toList();
    }

    /** Takes a node through a life with 10,000 partitions and half as many connections, and records what it holds after each step. */
    public static void measure(Run run) throws Exception {
        int partitions = run.size(10_000, 200);
        Cluster cluster = run.cluster(Run.OTTLA, 1).start();
        Scale scale = new Scale(cluster, partitions);
        scale.step(run, "create", scale::create);
        scale.step(run, "produce", scale::produce);
        scale.step(run, "describe", scale::describe);
        cluster.kill(1);
        scale.step(run, "restart-after-kill", scale::restart);
        scale.step(run, "produce-again", scale::produce);
        cluster.stop();
        scale.step(run, "restart", scale::restart);

        long filesBefore = cluster.broker().openFiles();
        AtomicReference<Connections> connections = new AtomicReference<>();
        scale.step(run, "connect", () -> connections.set(new Connections(cluster.port(1), partitions / 2)));
        scale.step(run, "disconnect", () -> {
            connections.get().close();
            TimeLimit.await("closed connections", () -> cluster.broker().openFiles() <= filesBefore + partitions / 20);
        });
    }

    /** The time from a clean stop until 10,000 partitions with a record each serve again. The products' restarts alternate. */
    public static void compareRestarts(Run run) throws Exception {
        Map<String, Scale> stopped = new HashMap<>();
        for (String product : run.brokers(1)) {
            Scale scale = new Scale(run.cluster(product, 1).start(), run.size(10_000, 200));
            scale.create();
            scale.produce();
            scale.cluster.stop();
            stopped.put(product, scale);
        }
        for (int round = 1; round <= run.rounds(3); round++) {
            for (String product : run.brokers(round)) {
                Scale scale = stopped.get(product);
                long start = System.nanoTime();
                scale.restart();
                run.recorder(product, "clean").add("ms", TimeLimit.msSince(start));
                run.recorder(product, "clean")
                        .add("cpu_s", scale.cluster.broker().cpuSeconds());
                scale.cluster.stop();
            }
        }
    }

    private void step(Run run, String name, TimeLimit.Step step) throws Exception {
        long start = System.nanoTime();
        step.run();
        Samples.Recorder recorder = run.recorder(Run.OTTLA, name);
        recorder.add("ms", TimeLimit.msSince(start));
        recorder.add("open_files", cluster.broker().openFiles());
        recorder.add("rss_MiB", cluster.broker().residentMiB());
    }

    List<String> topics() {
        return topics;
    }

    void create() throws Exception {
        create(
                clients,
                topics.stream()
                        .map(name -> new NewTopic(name, PARTITIONS_PER_TOPIC, (short) 1))
                        .toList(),
                TOPICS_PER_REQUEST);
    }

    /** Creates topics, so many in each request. */
    public static void create(Clients clients, List<NewTopic> all, int perRequest) throws Exception {
        try (Admin admin = clients.admin()) {
            for (int i = 0; i < all.size(); i += perRequest) {
                admin.createTopics(all.subList(i, Math.min(all.size(), i + perRequest)))
                        .all()
                        .get();
            }
        }
    }

    /** Writes a record to each partition. */
    void produce() throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = producer()) {
            List<Future<RecordMetadata>> sent = partitions()
                    .map(to ->
                            producer.send(new ProducerRecord<>(to.topic(), to.partition(), new byte[3], new byte[5])))
                    .toList();
            for (Future<RecordMetadata> one : sent) {
                one.get();
            }
        }
    }

    /** The first record for a topic waits for a metadata request, and the back-off spaces those. */
    KafkaProducer<byte[], byte[]> producer() {
        return clients.producer("linger.ms=5", "retry.backoff.ms=5");
    }

    private void describe() throws Exception {
        try (Admin admin = clients.admin()) {
            Clients.awaitInSync(admin, admin.listTopics().names().get());
        }
    }

    /** Starts the node, and waits until each partition tells its end offset, which it does only when its log is open. */
    void restart() throws Exception {
        cluster.start();
        try (Admin admin = clients.admin()) {
            admin.listOffsets(partitions()
                            .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest())))
                    .all()
                    .get();
        }
    }

    private Stream<TopicPartition> partitions() {
        return topics.stream()
                .flatMap(topic -> IntStream.range(0, PARTITIONS_PER_TOPIC)
                        .mapToObj(partition -> new TopicPartition(topic, partition)));
    }
}
