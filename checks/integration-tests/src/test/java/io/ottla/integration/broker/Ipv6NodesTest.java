package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.ottla.server.Node;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.options.JoinOptions;
import io.ottla.server.options.NodeOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that reach each other by addresses of IPv6. */
@Tag("nodes")
@Tag("part:cluster")
class Ipv6NodesTest {
    private static final String LOOPBACK = "::1";

    @TempDir
    Path folder;

    @Test
    void twoNodesThatKnowEachOtherByIpv6AreOneCluster() throws Exception {
        assumeThat(hasIpv6()).as("this machine has ::1").isTrue();
        HostAndPort first = freeAddress();
        HostAndPort second = freeAddress();
        CompletableFuture<Node> other = CompletableFuture.supplyAsync(() -> start(second, first, second));
        try (Node node = start(first, first, second);
                Admin admin =
                        Admin.create(Map.of("bootstrap.servers", node.kafka().toString()))) {
            other.join();

            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 2)))
                    .all()
                    .get();

            assertThat(admin.describeCluster().nodes().get()).hasSize(2);
        } finally {
            other.thenAccept(Node::kill).join();
        }
    }

    private Node start(HostAndPort own, HostAndPort... all) {
        NodeOptions usual =
                NodeOptions.dev(folder.resolve("node-" + own.port())).onFreePorts();
        return Node.start(new NodeOptions(
                usual.mode(),
                usual.dataDir(),
                usual.kafka(),
                usual.http(),
                own,
                JoinOptions.together(List.of(all)),
                usual.settings()));
    }

    private static boolean hasIpv6() {
        try (ServerSocket socket = bound()) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private static ServerSocket bound() throws IOException {
        ServerSocket socket = new ServerSocket();
        socket.bind(new InetSocketAddress(InetAddress.getAllByName(LOOPBACK)[0], 0));
        return socket;
    }

    private static HostAndPort freeAddress() throws IOException {
        try (ServerSocket socket = bound()) {
            return new HostAndPort(LOOPBACK, socket.getLocalPort());
        }
    }
}
