package io.ottla.server.cli;

import io.ottla.server.Node;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.output.Console;
import io.ottla.server.logging.Logging;
import io.ottla.server.options.NodeOptions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code ottla warm-archive}: runs a node, a cluster and the commands once, to load their classes for the launcher's
 * class data archive.
 */
@Command(name = "warm-archive", hidden = true, description = "Use everything once, for the launcher's class archive.")
final class WarmArchiveCommand implements Callable<Integer> {
    private static final String TOPIC = "warm";
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final int POLLS_MAX = 20;
    /** The time that an interrupted warm-up gets to delete its files. */
    private static final long CLEAN_UP_MS = 10_000;

    /** A warm-up that loads no class for so many seconds stands still. A starved one is slow, but keeps loading. */
    private static final int STILL_SECONDS_MAX = 600;

    /** The default suits a launcher that waits: under systemd the real node starts only after this command. */
    @Option(names = "--limit-seconds", defaultValue = "300", description = "Give up after this time.")
    long limitSeconds;

    /** Work that ends when its thread is interrupted. */
    interface Work {
        void run() throws IOException, InterruptedException;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path dir = Files.createTempDirectory("ottla-warm");
        LongSupplier loaded = ManagementFactory.getClassLoadingMXBean()::getTotalLoadedClassCount;
        within(Duration.ofSeconds(limitSeconds), STILL_SECONDS_MAX, loaded, () -> useEverything(dir));
        return 0;
    }

    /** Runs the work on a daemon thread. Interrupts it at the limit, or once its progress has not changed for so many seconds. */
    static void within(Duration limit, int stillSecondsMax, LongSupplier progress, Work work)
            throws InterruptedException {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            work.run();
            return true;
        });
        Thread thread = new Thread(task, "ottla-warm-up");
        thread.setDaemon(true);
        thread.start();
        long last = progress.getAsLong();
        int stillSeconds = 0;
        for (long seconds = 0; seconds < limit.toSeconds() && stillSeconds < stillSecondsMax; seconds++) {
            if (endsWithinASecond(task)) {
                return;
            }
            long now = progress.getAsLong();
            stillSeconds = now == last ? stillSeconds + 1 : 0;
            last = now;
        }
        task.cancel(true);
        thread.join(CLEAN_UP_MS);
        throw new CommandFailure(
                stillSeconds < stillSecondsMax
                        ? "the warm-up did not end within " + limit.toSeconds() + " s"
                        : "the warm-up made no progress for " + stillSeconds + " s");
    }

    private static boolean endsWithinASecond(FutureTask<Boolean> task) throws InterruptedException {
        try {
            return task.get(1, TimeUnit.SECONDS);
        } catch (TimeoutException running) {
            return false;
        } catch (ExecutionException failed) {
            throw new CommandFailure("the warm-up failed: " + FailureMessages.of(failed), failed);
        }
    }

    private static void useEverything(Path dir) throws IOException, InterruptedException {
        Logging logging = Logging.ofNode(false, false);
        try (Node node = Node.start(NodeOptions.dev(dir.resolve("data")).onFreePorts())) {
            logging.alsoTo(Files.createDirectories(dir.resolve("logs")), Long.MAX_VALUE);
            String bootstrap = node.kafka().toString();
            useCommands(bootstrap);
            consumeInGroup(bootstrap);
            get(node.http(), "/health/ready");
            get(node.http(), "/metrics");
            useCluster(dir.resolve("cluster"));
        } finally {
            logging.stop();
            delete(dir);
        }
    }

    /** Two nodes that begin a cluster, with a topic that has a replica on each. */
    private static void useCluster(Path dir) throws InterruptedException {
        try (WarmCluster cluster = WarmCluster.start(dir, WarmCluster::freeAddresses, Node::start)) {
            runAll(
                    cluster.bootstrap(),
                    List.of(
                            List.of("topic", "create", TOPIC, "--replication-factor", "2"),
                            List.of("produce", TOPIC, "--key-separator", ":"),
                            List.of("cluster", "quorum")));
        }
    }

    /** Logging is off afterwards, as it is for commands. */
    private static void useCommands(String bootstrap) {
        List<List<String>> commands = List.of(
                List.of("topic", "create", TOPIC, "--partitions", "3"),
                List.of("produce", TOPIC, "--key-separator", ":"),
                List.of("produce", TOPIC, "--compression", "lz4"),
                List.of("tail", TOPIC),
                List.of("tail", TOPIC, "--from", "beginning", "--json"),
                List.of("topic", "list"),
                List.of("topic", "describe", TOPIC),
                List.of("group", "list"),
                List.of("cluster", "describe"));
        runAll(bootstrap, commands);
    }

    /** Fails with the message of the first command that fails. */
    static void runAll(String bootstrap, List<List<String>> commands) {
        for (List<String> command : commands) {
            String[] arguments = Stream.concat(command.stream(), Stream.of("--bootstrap", bootstrap))
                    .toArray(String[]::new);
            ByteArrayOutputStream errors = new ByteArrayOutputStream();
            if (new OttlaCli(console(errors)).execute(arguments) != 0) {
                throw new CommandFailure("'" + String.join(" ", command) + "' said: "
                        + errors.toString(StandardCharsets.UTF_8).strip());
            }
        }
    }

    private static Console console(OutputStream errors) {
        InputStream in = new ByteArrayInputStream("key:value\n".getBytes(StandardCharsets.UTF_8));
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return new Console(in, nowhere, new PrintStream(errors, true, StandardCharsets.UTF_8), false);
    }

    private static void consumeInGroup(String bootstrap) {
        Map<String, Object> settings = Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap,
                ConsumerConfig.GROUP_ID_CONFIG, TOPIC,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            boolean found = false;
            for (int i = 0; i < POLLS_MAX && !found; i++) {
                found = !consumer.poll(POLL).isEmpty();
            }
            consumer.commitSync();
            if (!found) {
                throw new CommandFailure("the consumer got no record in " + POLLS_MAX + " polls");
            }
        }
    }

    private static void get(HostAndPort http, String path) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create("http://" + http + path).toURL().openConnection();
        int status = connection.getResponseCode();
        LoggerFactory.getLogger(WarmArchiveCommand.class).info("{} answers {}", path, status);
        connection.disconnect();
    }

    private static void delete(Path dir) throws IOException {
        List<Path> deepestFirst;
        try (Stream<Path> files = Files.walk(dir)) {
            deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path file : deepestFirst) {
            Files.deleteIfExists(file);
        }
    }
}
