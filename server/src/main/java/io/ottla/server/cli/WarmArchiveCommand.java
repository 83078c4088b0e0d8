package io.ottla.server.cli;

import io.ottla.server.Logging;
import io.ottla.server.Node;
import io.ottla.server.NodeOptions;
import io.ottla.server.address.HostAndPort;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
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
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;

/**
 * {@code ottla warm-archive}: runs a node, a cluster and the commands once, to load their classes for the launcher's
 * class data archive.
 */
@Command(name = "warm-archive", hidden = true, description = "Use everything once, for the launcher's class archive.")
final class WarmArchiveCommand implements Callable<Integer> {
    private static final String TOPIC = "warm";
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final int POLLS_MAX = 20;
    /** The launcher waits for this command, and under systemd the real node starts only after it. */
    private static final Duration LIMIT = Duration.ofMinutes(5);
    /** The time that an interrupted warm-up gets to delete its files. */
    private static final long CLEAN_UP_MS = 10_000;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path dir = Files.createTempDirectory("ottla-warm");
        return within(LIMIT, () -> useEverything(dir)) ? 0 : 1;
    }

    /** The result of the work, which runs on a daemon thread and is interrupted at the limit. */
    static boolean within(Duration limit, Callable<Boolean> work) throws InterruptedException {
        FutureTask<Boolean> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "ottla-warm-up");
        thread.setDaemon(true);
        thread.start();
        try {
            return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            task.cancel(true);
            thread.join(CLEAN_UP_MS);
            throw new CommandFailure("the warm-up did not end within " + limit.toSeconds() + " s", late);
        } catch (ExecutionException failed) {
            throw new CommandFailure("the warm-up failed: " + failed.getCause(), failed);
        }
    }

    private static boolean useEverything(Path dir) throws IOException {
        Logging logging = Logging.ofNode(false, false);
        try (Node node = Node.start(NodeOptions.dev(dir.resolve("data")).onFreePorts())) {
            logging.alsoTo(Files.createDirectories(dir.resolve("logs")), Long.MAX_VALUE);
            String bootstrap = node.kafka().toString();
            boolean allWorked = useCommands(bootstrap) && consumeInGroup(bootstrap);
            get(node.http(), "/health/ready");
            get(node.http(), "/metrics");
            return allWorked && useCluster(dir.resolve("cluster"));
        } finally {
            logging.stop();
            delete(dir);
        }
    }

    /** Two nodes that begin a cluster, with a topic that has a replica on each. */
    private static boolean useCluster(Path dir) {
        try (WarmCluster cluster = WarmCluster.start(dir, WarmCluster::freeAddresses)) {
            return runAll(
                    cluster.bootstrap(),
                    List.of(
                            List.of("topic", "create", TOPIC, "--replication-factor", "2"),
                            List.of("produce", TOPIC, "--key-separator", ":"),
                            List.of("cluster", "quorum")));
        }
    }

    /** Logging is off afterwards, as it is for commands. */
    private static boolean useCommands(String bootstrap) {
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
        return runAll(bootstrap, commands);
    }

    private static boolean runAll(String bootstrap, List<List<String>> commands) {
        boolean allWorked = true;
        for (List<String> command : commands) {
            String[] arguments = Stream.concat(command.stream(), Stream.of("--bootstrap", bootstrap))
                    .toArray(String[]::new);
            allWorked &= new OttlaCli(silent("key:value\n")).execute(arguments) == 0;
        }
        return allWorked;
    }

    private static Console silent(String input) {
        InputStream in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return new Console(in, nowhere, nowhere, false);
    }

    private static boolean consumeInGroup(String bootstrap) {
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
            return found;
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
