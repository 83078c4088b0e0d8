package io.ottla.testkit;

import io.ottla.testkit.node.NodeSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Ottla in a test's own JVM: real brokers on free ports of the loopback interface, with their data in a temporary folder that
 * {@link #close} removes.
 *
 * <pre>{@code
 * try (OttlaCluster cluster = OttlaCluster.builder().brokers(3).set("num.partitions", "3").start()) {
 *     var producer = new KafkaProducer<String, String>(Map.of("bootstrap.servers", cluster.bootstrapServers(), ...));
 * }
 * }</pre>
 *
 * <p>Brokers have the numbers 1, 2 and so on, which are their node ids too. A broker that was stopped or killed keeps its data
 * and its ports: clients find it again when it is started. Each broker has its own actor system and its own settings; what one
 * does not share with the others in production it does not share here.
 */
public final class OttlaCluster implements AutoCloseable {
    private static final Duration AWAIT_LIMIT = Duration.ofSeconds(30);

    private final Path folder;
    private final Map<String, String> settings;
    private final List<TestBroker> brokers;

    private OttlaCluster(Path folder, Builder description) {
        this.folder = folder;
        this.settings = Map.copyOf(description.settings);
        this.brokers = brokers(folder, description);
        try {
            startAll();
            if (!description.files.isEmpty()) {
                apply(description.files, Map.of());
            }
            description.topics.forEach(description.files.isEmpty() ? this::createTopic : this::ensureTopic);
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /** A cluster with all defaults: one broker. */
    public static OttlaCluster start() {
        return builder().start();
    }

    /** A cluster to be described. */
    public static Builder builder() {
        return new Builder();
    }

    /** What clients connect to, as {@code bootstrap.servers}: all brokers, running or not. */
    public String bootstrapServers() {
        return brokers.stream().map(TestBroker::kafka).collect(Collectors.joining(","));
    }

    /** Where one broker's Kafka port is. */
    public String bootstrapServers(int broker) {
        return broker(broker).kafka();
    }

    /** The {@code bootstrap.servers} of one of the {@code listeners}. {@link #bootstrapServers()} gives the first listener's. */
    public String listener(String name) {
        return brokers.stream().map(broker -> broker.listener(name)).collect(Collectors.joining(","));
    }

    /** Adds or replaces settings of a broker, from its next start on. */
    public void reconfigure(int broker, Map<String, String> changes) {
        broker(broker).reconfigure(changes);
    }

    /** Where the HTTP port of the first broker is, as {@code http://host:port}. */
    public String httpUrl() {
        return httpUrl(1);
    }

    /** Where the HTTP port of a broker is, as {@code http://host:port}. */
    public String httpUrl(int broker) {
        return broker(broker).http();
    }

    /** How many brokers there are, running or not. */
    public int size() {
        return brokers.size();
    }

    /** The settings all brokers were started with. */
    public Map<String, String> settings() {
        return settings;
    }

    /** Creates a topic, and returns when all its partitions serve. With 0 partitions it gets {@code num.partitions}. */
    public void createTopic(String name, int partitions) {
        clients().createTopic(name, partitions, false);
    }

    /**
     * Creates what YAML files describe, as {@code ottla dev --apply} does.
     *
     * @param files files, or folders that have them
     * @param variables values for {@code ${env:NAME}}, over those of the environment
     * @throws IllegalArgumentException with the file and line of what is refused
     */
    public void apply(List<Path> files, Map<String, String> variables) {
        Map<String, String> all = new HashMap<>(System.getenv());
        all.putAll(variables);
        brokers.stream()
                .filter(TestBroker::isRunning)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no broker runs"))
                .apply(files, all);
    }

    /** Sends one record of text, and returns when it is acknowledged. */
    public RecordMetadata send(String topic, @Nullable String key, @Nullable String value) {
        return send(List.of(new ProducerRecord<>(topic, key, value)), new StringSerializer(), new StringSerializer())
                .get(0);
    }

    /** Sends records in order, and returns when all are acknowledged. It closes the serializers, and does not configure them. */
    public <K, V> List<RecordMetadata> send(
            List<ProducerRecord<K, V>> records, Serializer<K> keys, Serializer<V> values) {
        return clients().send(records, keys, values);
    }

    /** Awaits records of text for 30 seconds; see {@link #awaitRecords(String, int, Duration, Deserializer, Deserializer)}. */
    public List<ConsumerRecord<String, String>> awaitRecords(String topic, int count) {
        return awaitRecords(topic, count, AWAIT_LIMIT, new StringDeserializer(), new StringDeserializer());
    }

    /**
     * Reads a topic's committed records from its beginning, without a group, until it has at least {@code count}. Each partition's
     * records are in order. It closes the deserializers, and does not configure them.
     *
     * @throws AssertionError if fewer have arrived within the limit
     */
    public <K, V> List<ConsumerRecord<K, V>> awaitRecords(
            String topic, int count, Duration limit, Deserializer<K> keys, Deserializer<V> values) {
        return clients().await(topic, count, limit, keys, values);
    }

    /** Whether a broker runs. */
    public boolean isRunning(int broker) {
        return broker(broker).isRunning();
    }

    /** Stops a broker cleanly: it hands over what it leads; its data stays. Does nothing if it is stopped. */
    public void stopBroker(int broker) {
        broker(broker).stop();
    }

    /** Stops a broker as a crash does. What it has written stays, as after {@code kill -9}. */
    public void killBroker(int broker) {
        broker(broker).kill();
    }

    /**
     * Starts a broker that was stopped or killed, on its data and its ports; it serves when this returns. Does nothing if it
     * runs. A broker serves once a majority runs: where fewer do, use {@link #startAll}, or call this on several threads.
     */
    public void startBroker(int broker) {
        broker(broker).start();
    }

    /** Starts all brokers that do not run, at the same time. When one cannot start, none does, and this throws why. */
    public void startAll() {
        together(TestBroker::start, () -> brokers.forEach(TestBroker::cancelStart));
    }

    /** Adds a broker with the next number, which joins the others. */
    public int addBroker() {
        int number = brokers.size() + 1;
        TestBroker added = newBroker(folder, number, settings, FreePorts.take(1).get(0), List.of(controlPort(1)));
        brokers.add(added);
        added.start();
        return number;
    }

    /** Ends everything and removes the data. */
    @Override
    public void close() {
        // The data is deleted, so a clean shutdown would gain nothing.
        together(TestBroker::close, () -> {});
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(OttlaCluster::delete);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + folder, e);
        }
    }

    /** Where other nodes reach a broker. */
    int controlPort(int broker) {
        return broker(broker).controlPort();
    }

    /** Creates a topic unless it exists. */
    void ensureTopic(String name, int partitions) {
        clients().createTopic(name, partitions, true);
    }

    private TestClients clients() {
        return new TestClients(bootstrapServers());
    }

    private TestBroker broker(int number) {
        if (number < 1 || number > brokers.size()) {
            throw new IllegalArgumentException(
                    "there is no broker " + number + "; they are numbered 1 to " + brokers.size());
        }
        return brokers.get(number - 1);
    }

    private void together(Consumer<TestBroker> work, Runnable afterFailure) {
        Parallel.run(
                brokers.stream()
                        .<Runnable>map(broker -> () -> work.accept(broker))
                        .toList(),
                afterFailure);
    }

    private static List<TestBroker> brokers(Path folder, Builder description) {
        int count = description.brokers;
        List<Integer> ports = FreePorts.take(count);

        List<TestBroker> result = new ArrayList<>();
        IntStream.rangeClosed(1, count).forEach(number -> {
            Map<String, String> settings = new HashMap<>(description.settings);
            settings.putAll(description.ownSettings.getOrDefault(number, Map.of()));
            result.add(newBroker(folder, number, settings, ports.get(number - 1), count == 1 ? List.of() : ports));
        });
        return result;
    }

    private static TestBroker newBroker(
            Path folder, int number, Map<String, String> settings, int controlPort, List<Integer> seeds) {
        Map<String, String> own = new HashMap<>(settings);
        own.putIfAbsent("node.id", String.valueOf(number));
        List<Integer> ports = FreePorts.take(2);
        return new TestBroker(
                number,
                new NodeSpec(folder.resolve("broker-" + number), own, seeds, ports.get(0), ports.get(1), controlPort));
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + file, e);
        }
    }

    /** Describes a cluster. */
    public static final class Builder {
        private final Map<String, String> settings = new HashMap<>();
        private final Map<Integer, Map<String, String>> ownSettings = new HashMap<>();
        private final Map<String, Integer> topics = new LinkedHashMap<>();
        private final List<Path> files = new ArrayList<>();
        private int brokers = 1;

        private Builder() {}

        /** How many brokers; the default is 1. */
        public Builder brokers(int count) {
            if (count < 1) {
                throw new IllegalArgumentException(count + " brokers are too few");
            }
            brokers = count;
            return this;
        }

        /** A setting of all brokers under its Kafka name, as in {@code server.properties}. */
        public Builder set(String name, String value) {
            settings.put(name, value);
            return this;
        }

        /** A setting of one broker, such as its {@code broker.rack}. */
        public Builder set(int broker, String name, String value) {
            ownSettings.computeIfAbsent(broker, _ -> new HashMap<>()).put(name, value);
            return this;
        }

        /** Settings of all brokers under their Kafka names. */
        public Builder settings(Map<String, String> more) {
            settings.putAll(more);
            return this;
        }

        /** A topic that exists when the cluster has started. With 0 partitions it gets {@code num.partitions}. */
        public Builder topic(String name, int partitions) {
            topics.put(name, partitions);
            return this;
        }

        /** A YAML file, or a folder of them, that is {@link OttlaCluster#apply applied} when the cluster has started. */
        public Builder apply(Path file) {
            files.add(file);
            return this;
        }

        /** A user with SCRAM-SHA-256 and SCRAM-SHA-512 credentials, as {@code ottla start --first-user} creates it. */
        public Builder firstUser(String name, String password) {
            return set(NodeSpec.FIRST_USER, name).set(NodeSpec.FIRST_PASSWORD, password);
        }

        /** Starts the cluster; all brokers serve when this returns. */
        public OttlaCluster start() {
            try {
                return new OttlaCluster(Files.createTempDirectory("ottla-test-"), this);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot make a temporary folder", e);
            }
        }
    }
}
