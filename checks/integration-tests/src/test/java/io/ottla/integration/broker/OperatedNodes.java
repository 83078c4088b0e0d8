package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.server.Node;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.JoinOptions;
import io.ottla.server.options.NodeOptions;
import io.ottla.testkit.TestkitInternals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Nodes in this JVM whose folders and addresses a test changes between starts, as an operator does. */
final class OperatedNodes implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(60);
    static final String TOPIC = "orders";

    private final Path root;
    private final Map<Integer, NodeOptions> options = new TreeMap<>();
    private final Map<Integer, Node> running = new ConcurrentSkipListMap<>();

    /** So many nodes that begin a cluster together; none runs yet. */
    OperatedNodes(Path root, int count) {
        this.root = root;
        for (int id = 1; id <= count; id++) {
            options.put(id, NodeOptions.dev(data(id)).withSettings(Map.of("node.id", String.valueOf(id))));
        }
        moveAll();
    }

    /** Gives all nodes new ports, which they name in {@code --join}. */
    void moveAll() {
        List.copyOf(options.keySet()).forEach(this::move);
        List<HostAndPort> all = options.values().stream().map(NodeOptions::akka).toList();
        options.replaceAll((id, own) -> own.withJoin(JoinOptions.together(all)));
    }

    /** Gives one node new ports. It joins through the other nodes. */
    void move(int id) {
        List<HostAndPort> ports = TestkitInternals.freePorts(3);
        List<HostAndPort> others = options.keySet().stream()
                .filter(other -> other != id)
                .map(other -> options(other).akka())
                .toList();
        change(
                id,
                own -> own.withPorts(
                                ports.get(0).port(),
                                ports.get(1).port(),
                                ports.get(2).port())
                        .withJoin(JoinOptions.together(others)));
    }

    /** Each of two nodes gets the other's ports. */
    void swap(int one, int other) {
        NodeOptions first = options(one);
        takePorts(one, options(other));
        takePorts(other, first);
    }

    void takePorts(int id, NodeOptions of) {
        change(
                id,
                own -> own.withPorts(
                        of.kafka().port(), of.http().port(), of.akka().port()));
    }

    void change(int id, UnaryOperator<NodeOptions> change) {
        options.put(id, change.apply(options(id)));
    }

    void set(int id, String name, String value) {
        Map<String, String> settings = new HashMap<>(options(id).settings());
        settings.put(name, value);
        change(id, own -> own.withSettings(settings));
    }

    NodeOptions options(int id) {
        return options.get(id);
    }

    Path data(int id) {
        return root.resolve("node-" + id);
    }

    /** Starts these nodes side by side, and throws the first refusal. */
    void start(int... ids) {
        List<CompletableFuture<Void>> starts = IntStream.of(ids)
                .mapToObj(id -> CompletableFuture.runAsync(
                        () -> running.put(id, Node.start(options(id))), start -> new Thread(start).start()))
                .toList();
        try {
            starts.forEach(start ->
                    start.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join());
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof StartFailure refusal ? refusal : failure;
        }
    }

    /** Stops these nodes cleanly, one after the other. */
    void stop(int... ids) {
        IntStream.of(ids).forEach(id -> running.remove(id).close());
    }

    void kill(int id) {
        running.remove(id).kill();
    }

    /** A client of the nodes that run now. */
    Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", bootstrap()));
    }

    /** Creates {@link #TOPIC} with one partition on these nodes, and writes 100 records of 1 KiB. */
    void fill(int minInSync, Integer... replicas) throws Exception {
        try (Admin admin = admin()) {
            NewTopic topic = new NewTopic(TOPIC, Map.of(0, List.of(replicas)))
                    .configs(Map.of("min.insync.replicas", String.valueOf(minInSync)));
            admin.createTopics(List.of(topic)).all().get();
        }
        write();
    }

    /** Writes 100 records of 1 KiB to {@link #TOPIC}. */
    void write() throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap());
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            List<Future<RecordMetadata>> sent = IntStream.range(0, 100)
                    .mapToObj(number -> producer.send(new ProducerRecord<>(TOPIC, new byte[1024])))
                    .toList();
            for (Future<RecordMetadata> one : sent) {
                one.get();
            }
        }
    }

    /** The partition of {@link #TOPIC}. */
    TopicPartitionInfo partition() throws Exception {
        try (Admin admin = admin()) {
            return admin.describeTopics(List.of(TOPIC))
                    .allTopicNames()
                    .get()
                    .get(TOPIC)
                    .partitions()
                    .get(0);
        }
    }

    /** Waits until so many replicas of {@link #TOPIC} are in sync and its end offset is this one. */
    void awaitWhole(int inSync, long endOffset) {
        TopicPartition first = new TopicPartition(TOPIC, 0);
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
            assertThat(partition().isr()).hasSize(inSync);
            try (Admin admin = admin()) {
                var ends = admin.listOffsets(Map.of(first, OffsetSpec.latest()))
                        .all()
                        .get();
                assertThat(ends.get(first).offset()).isEqualTo(endOffset);
            }
        });
    }

    QuorumInfo quorum() throws Exception {
        try (Admin admin = admin()) {
            return admin.describeMetadataQuorum().quorumInfo().get();
        }
    }

    /** Waits until exactly these nodes vote, each with a copy of the journal. */
    void awaitVoters(Integer... ids) {
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(quorum().voters())
                        .allMatch(voter -> voter.logEndOffset() > 0)
                        .extracting(QuorumInfo.ReplicaState::replicaId)
                        .containsExactlyInAnyOrder(ids));
    }

    /** Moves a folder out of the nodes' sight, and returns where it is. */
    Path takeAway(Path folder) throws IOException {
        return Files.move(folder, Files.createTempDirectory(root, "away").resolve("folder"));
    }

    /** The bytes of every file below a folder, by their hash codes. */
    static Map<Path, Integer> contents(Path folder) throws IOException {
        Map<Path, Integer> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                contents.put(file, Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    String bootstrap() {
        return running.values().stream().map(node -> node.kafka().toString()).collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        running.values().forEach(Node::kill);
    }
}
