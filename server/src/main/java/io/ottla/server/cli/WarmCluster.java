package io.ottla.server.cli;

import io.ottla.server.Node;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.options.JoinOptions;
import io.ottla.server.options.NodeOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;

/** The throw-away cluster of {@link WarmArchiveCommand}: two nodes in this process. */
final class WarmCluster implements AutoCloseable {
    /** A port can be taken after it was found free. Each attempt has new ports. */
    static final int ATTEMPTS_MAX = 3;

    private final List<Node> nodes;

    private WarmCluster(List<Node> nodes) {
        this.nodes = nodes;
    }

    /**
     * Starts a node at each of the supplied addresses.
     *
     * @throws CommandFailure with the first failure of the last attempt
     */
    static WarmCluster start(Path dir, Supplier<List<HostAndPort>> addresses, Function<NodeOptions, Node> starter)
            throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return startAll(dir.resolve("attempt-" + attempt), addresses.get(), starter);
            } catch (ExecutionException failed) {
                if (attempt == ATTEMPTS_MAX) {
                    throw new CommandFailure("its cluster did not start: " + FailureMessages.of(failed), failed);
                }
            }
        }
    }

    /** Two loopback addresses that were free a moment ago. */
    static List<HostAndPort> freeAddresses() {
        try (ServerSocket first = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket second = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return List.of(
                    new HostAndPort("127.0.0.1", first.getLocalPort()),
                    new HostAndPort("127.0.0.1", second.getLocalPort()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A node waits for the other without end. So the first failure interrupts the other start. */
    private static WarmCluster startAll(Path dir, List<HostAndPort> addresses, Function<NodeOptions, Node> starter)
            throws ExecutionException, InterruptedException {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<CompletableFuture<Node>> starts = addresses.stream()
                .map(address -> NodeOptions.dev(dir.resolve(Integer.toString(address.port())))
                        .withPorts(0, 0, address.port())
                        .withJoin(JoinOptions.together(addresses)))
                .map(options -> CompletableFuture.supplyAsync(() -> starter.apply(options), threads))
                .toList();
        try {
            // Either start may be the one that fails, so this waits for whichever ends first.
            CompletableFuture.anyOf(starts.toArray(CompletableFuture<?>[]::new)).get();
            List<Node> nodes = new ArrayList<>();
            for (CompletableFuture<Node> start : starts) {
                nodes.add(start.get());
            }
            return new WarmCluster(nodes);
        } catch (ExecutionException | InterruptedException failed) {
            threads.shutdownNow();
            starts.forEach(start ->
                    start.thenAccept(Node::kill).exceptionally(ended -> null).join());
            throw failed;
        } finally {
            threads.shutdown();
        }
    }

    /** The Kafka address of the first node. */
    String bootstrap() {
        return nodes.get(0).kafka().toString();
    }

    @Override
    public void close() {
        nodes.forEach(Node::close);
    }
}
