package io.ottla.benchmarks.rig;

import io.ottla.benchmarks.results.Results;
import io.ottla.benchmarks.results.Samples;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One benchmark under way: its options, its clusters and its figures. Closing it stops all processes and deletes their data. */
public final class Run implements AutoCloseable {
    public static final Path CHECKOUT =
            Path.of(System.getProperty("ottla.checkout", "")).toAbsolutePath();
    public static final Path CLASSES = CHECKOUT.resolve("benchmarks/target/classes");
    public static final Path LAUNCHER = CHECKOUT.resolve("ottla");
    public static final String OTTLA = "ottla";
    public static final String KAFKA = "kafka";

    /** The end of the name of a Kafka that gives Ottla's guarantee: it acknowledges only after an fsync. */
    public static final String WITH_FSYNC = "-fsync";

    static final long NEEDED_BYTES = 6L << 30;
    private static final int PORTS = 500;

    private final String name;
    private final Options options;
    private final Path folder;
    private final Path work;
    private final Samples samples = new Samples();
    private final Map<String, String> facts = new LinkedHashMap<>();
    private final Thread cleanUp = new Thread(this::stopAndDelete);
    private int usedPorts;

    /** Logs and traces go into {@code folder}. */
    public Run(String name, Options options, Path folder) throws IOException, InterruptedException {
        this.name = name;
        this.options = options;
        this.folder = Files.createDirectories(folder.resolve(name));
        requireFreeBytes(NEEDED_BYTES);
        work = Files.createTempDirectory(options.home, "work-");
        Runtime.getRuntime().addShutdownHook(cleanUp);
        System.err.println("== " + name);
        probeNoise();
    }

    // Options, each with the benchmark's default.

    public boolean isSmoke() {
        return options.smoke;
    }

    public int rounds(int usual) {
        return choose(options.rounds, 1, usual);
    }

    public Duration warmUp(int usualSeconds) {
        return Duration.ofSeconds(choose(options.warmUpSeconds, 1, usualSeconds));
    }

    public Duration sample(double usualSeconds) {
        return Duration.ofMillis((long) (1000 * choose(options.seconds, Math.min(2, usualSeconds / 5), usualSeconds)));
    }

    public int size(int usual, int forSmoke) {
        return choose(options.size, forSmoke, usual);
    }

    private <T> T choose(T given, T forSmoke, T usual) {
        return given != null ? given : options.smoke ? forSmoke : usual;
    }

    /** Those of a benchmark's workloads that {@code --only} names, or all. */
    public List<String> workloads(String... all) {
        List<String> chosen = Stream.of(all)
                .filter(one -> options.only.isEmpty() || options.only.contains(one))
                .toList();
        if (chosen.isEmpty()) {
            throw new Refusal("--only names no workload of " + name + "; use " + String.join(", ", all));
        }
        return chosen;
    }

    // Products.

    /** Names the product that ratios divide by, and returns the name. */
    public String comparedWith(String peer) {
        facts.put(Results.PEER, peer);
        return peer;
    }

    /** The peer broker, which ratios divide by: Apache Kafka, or another build. */
    public String peerBroker() {
        return comparedWith(options.hasOtherBuild() ? Results.OTHER_BUILD : KAFKA);
    }

    /** The peer broker and Ottla, in an order that reverses with each round. */
    public List<String> brokers(int round) {
        return round % 2 == 1 ? List.of(peerBroker(), OTTLA) : List.of(OTTLA, peerBroker());
    }

    /** The {@link #brokers} for a workload that writes. Kafka runs with its defaults, and with Ottla's guarantee. */
    public List<String> writingBrokers(int round) {
        List<String> all = new ArrayList<>(brokers(round));
        if (!options.hasOtherBuild()) {
            all.add(1, KAFKA + WITH_FSYNC);
        }
        return all;
    }

    public static boolean isKafka(String product) {
        return product.startsWith(KAFKA);
    }

    /** The launcher of this build, or of the other one. */
    public Path launcher(String product) {
        return product.equals(Results.OTHER_BUILD) && options.other != null ? options.other.resolve("ottla") : LAUNCHER;
    }

    /** Stopped nodes on empty folders. A product is Ottla unless its name begins with {@code kafka}. */
    public Cluster cluster(String product, int nodes, String... settings) throws IOException {
        int port = ports(Cluster.PORTS);
        Cluster.Place place = new Cluster.Place(work.resolve(product + "-" + port), folder, port);
        Cluster cluster;
        if (isKafka(product)) {
            cluster = new KafkaCluster(product, place, nodes, libraries("broker", options.kafkaVersion));
            facts.put(KAFKA, options.kafkaVersion);
            if (product.endsWith(WITH_FSYNC)) {
                cluster.with("log.flush.interval.messages=1");
            }
        } else {
            cluster = new OttlaCluster(product, place, nodes, launcher(product));
            if (product.equals(Results.OTHER_BUILD) && options.otherJit != null) {
                cluster.withVariable("OTTLA_JIT_OPTS", options.otherJit);
            }
        }
        return cluster.with(settings);
    }

    /** Stopped nodes that keep tiered topics in a new directory. Neither broker waits long before it copies and trims. */
    public Cluster tieredCluster(String product, int nodes) throws IOException {
        Cluster cluster = cluster(product, nodes, Cluster.SAMPLING)
                .with(
                        "remote.log.storage.system.enable=true",
                        "remote.log.manager.task.interval.ms=500",
                        "log.retention.check.interval.ms=500");
        Path store = cluster.store();
        if (!isKafka(product)) {
            return cluster.with("ottla.tier.url=" + store.toUri());
        }
        return cluster.with(
                "remote.log.storage.manager.class.name=org.apache.kafka.server.log.remote.storage.LocalTieredStorage",
                "remote.log.storage.manager.class.path="
                        + libraries("tiered", options.kafkaVersion).resolve("*"),
                "remote.log.metadata.manager.listener.name=PLAINTEXT",
                "rsm.config.dir=" + store,
                "rlmm.config.remote.log.metadata.topic.num.partitions=1",
                "rlmm.config.remote.log.metadata.topic.replication.factor=1",
                "rlmm.config.remote.log.metadata.topic.min.isr=1");
    }

    /**
     * The first of so many ports. They lie below those of outgoing connections: a client that retries a closed port of that range
     * connects to itself at last, and keeps the port from the node.
     */
    public int ports(int count) {
        usedPorts = usedPorts + count > PORTS ? count : usedPorts + count;
        return options.port + usedPorts - count;
    }

    /** The folder with the jars that {@code benchmarks/peers/NAME.xml} resolves to. Maven downloads them once. */
    public Path libraries(String peer, String version) throws IOException {
        Path jars = cache(peer + "-" + version);
        if (!Files.exists(jars.resolve(".complete"))) {
            Child.complete(
                    log("maven"),
                    "mvn",
                    "-q",
                    "-B",
                    "-f",
                    CHECKOUT.resolve("benchmarks/peers/" + peer + ".xml").toString(),
                    "-Dpeer.version=" + version,
                    "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies",
                    "-DincludeScope=runtime",
                    "-DoutputDirectory=" + jars);
            Files.createFile(jars.resolve(".complete"));
        }
        return jars;
    }

    // Files.

    public void requireFreeBytes(long bytes) throws IOException {
        if (Files.getFileStore(folder).getUsableSpace() < bytes) {
            throw new Refusal(options.home + " has less than " + (bytes >> 30) + " GiB free; choose another --home");
        }
    }

    /** A folder that later runs find again. */
    public Path cache(String child) throws IOException {
        return Files.createDirectories(options.home.resolve("lib").resolve(child));
    }

    /** A folder that is deleted with the run. */
    public Path work(String child) throws IOException {
        return Files.createDirectories(work.resolve(child));
    }

    /** A file that stays beside the results. */
    public Path log(String subject) {
        return folder.resolve(subject + ".log");
    }

    // Figures.

    public Samples.Recorder recorder(String product, String workload) {
        return samples.of(product, workload);
    }

    public Results results() throws IOException, InterruptedException {
        Child.killAll();
        probeNoise();
        Map<String, String> all = new LinkedHashMap<>();
        all.put("date", LocalDate.now().toString());
        all.put("machine", Machine.describe());
        all.put("options", options.recorded());
        System.getenv().forEach((key, value) -> all.put(key, key.matches("OTTLA_[A-Z_]*OPTS") ? value : ""));
        all.values().removeIf(String::isEmpty);
        all.putAll(facts);
        options.partial().ifPresent(reason -> all.put(Results.PARTIAL, reason));
        return samples.results(name, all);
    }

    /** Where nodes start or die during a workload, this is the only sample of the noise. */
    private void probeNoise() throws IOException, InterruptedException {
        recorder("machine", "idle").noise(Machine.awaitQuiet(Duration.ofSeconds(3)));
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(cleanUp);
        stopAndDelete();
    }

    private void stopAndDelete() {
        Child.killAll();
        try {
            Folders.delete(work);
        } catch (IOException | UncheckedIOException e) {
            System.err.println("cannot delete " + work + ": " + e.getMessage());
        }
    }
}
