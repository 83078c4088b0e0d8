package io.ottla.server.cli.dev;

import io.ottla.server.ReadyLine;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.cli.command.Launcher;
import io.ottla.server.options.NodeFlags;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs a local cluster with one process per node, for trying out failures. It forwards the nodes' output and stops
 * them on shutdown.
 */
final class DevNodes {
    /** More would be no trial on one machine. */
    static final int NODES_MAX = 9;

    private static final HostAndPort KAFKA = new HostAndPort("127.0.0.1", 9092);
    private static final HostAndPort HTTP = new HostAndPort("127.0.0.1", 8080);
    private static final HostAndPort AKKA = new HostAndPort("127.0.0.1", 2551);
    private static final int HTTP_STEP = 100;
    /** Nodes that all leave at once wait for each other; what is killed then loses nothing, and recovers. */
    private static final Duration END_WITHIN = Duration.ofSeconds(5);

    private final PrintStream out;
    private final List<DevNode> nodes;
    private final Optional<DevSecurity> security;
    private final CountDownLatch ready;
    private final CountDownLatch ended;
    private volatile boolean ending;
    private volatile boolean failed;

    private DevNodes(PrintStream out, List<DevNode> nodes, Optional<DevSecurity> security) {
        this.security = security;
        this.out = out;
        this.nodes = nodes;
        this.ready = new CountDownLatch(nodes.size());
        this.ended = new CountDownLatch(nodes.size());
    }

    /**
     * Runs so many nodes until this process is told to end, or all of them have ended.
     *
     * @param flags addresses of the first node; the others have the ports that follow
     * @param setUp gets the first node's Kafka port and URL when all serve, and returns texts to print
     */
    static int run(
            int count,
            NodeFlags flags,
            Optional<DevSecurity> security,
            PrintStream out,
            BiFunction<HostAndPort, String, List<String>> setUp)
            throws InterruptedException {
        List<DevNode> nodes = describe(count, flags, security);
        if (security.isPresent()) {
            nodes.forEach(DevNode::requireFreePorts);
            security.get().createFiles();
        }
        return new DevNodes(out, nodes, security).run(setUp);
    }

    private static List<DevNode> describe(int count, NodeFlags flags, Optional<DevSecurity> security) {
        HostAndPort kafka = flags.kafka().orElse(KAFKA);
        HostAndPort http = flags.http().orElse(HTTP);
        HostAndPort akka = flags.akka().orElse(AKKA);
        Path data = flags.data().orElse(Path.of("ottla-data"));
        String join = IntStream.range(0, count)
                .mapToObj(i -> akka.withPort(akka.port() + i).toString())
                .collect(Collectors.joining(","));
        List<DevNode> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            nodes.add(new DevNode(
                    i + 1,
                    data.resolve("node-" + (i + 1)),
                    kafka.withPort(kafka.port() + i),
                    http.withPort(http.port() + i * HTTP_STEP),
                    akka.withPort(akka.port() + i),
                    join,
                    flags.set(),
                    security));
        }
        return nodes;
    }

    private int run(BiFunction<HostAndPort, String, List<String>> setUp) throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::endAll, "ottla-shutdown"));
        long begunNanos = System.nanoTime();
        for (DevNode node : nodes) {
            node.start(this::say, ready::countDown, exitCode -> ended(node, exitCode));
            say("node " + node.number() + ": pid " + node.pid() + ", data " + node.data() + ", Kafka at " + node.kafka()
                    + ", HTTP at " + url(node));
        }
        ready.await();
        if (!ending && nodes.stream().allMatch(DevNode::isAlive)) {
            setUp(setUp);
            sayReady(begunNanos);
        }
        ended.await();
        return ending ? 0 : 1;
    }

    private void setUp(BiFunction<HostAndPort, String, List<String>> work) {
        try {
            work.apply(nodes.get(0).kafka(), url(nodes.get(0))).forEach(this::say);
        } catch (RuntimeException e) {
            failed = true;
            throw e;
        }
    }

    private String url(DevNode node) {
        return (security.isPresent() ? "https://" : "http://") + node.http();
    }

    private void sayReady(long begunNanos) {
        String bootstrap = nodes.stream().map(node -> node.kafka().toString()).collect(Collectors.joining(","));
        say(String.format(
                Locale.ROOT,
                "Ottla is ready in %.1f s: %d nodes, Kafka at %s, HTTP at %s.%s Try: kill -9 %d; %s cluster describe"
                        + " --bootstrap %s",
                (System.nanoTime() - begunNanos) / 1e9,
                nodes.size(),
                bootstrap,
                url(nodes.get(0)),
                ReadyLine.CONSOLE,
                nodes.get(0).pid(),
                Launcher.name(),
                nodes.get(nodes.size() - 1).kafka()));
    }

    private void ended(DevNode node, int exitCode) {
        if (!ending) {
            say("node " + node.number() + " has ended with exit code " + exitCode
                    + ". Start it again in another shell: " + Launcher.command(node.arguments()));
        }
        ready.countDown();
        ended.countDown();
    }

    /** Ends this process too, with 0 as a single node does: it was told to end, and nothing is amiss. */
    private void endAll() {
        int exitCode = failed || ended.getCount() == 0 ? 1 : 0;
        ending = true;
        nodes.forEach(DevNode::end);
        try {
            if (!ended.await(END_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                nodes.forEach(DevNode::kill);
            }
        } catch (InterruptedException e) {
            nodes.forEach(DevNode::kill);
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(exitCode);
    }

    private synchronized void say(String line) {
        out.println(line);
        out.flush();
    }
}
