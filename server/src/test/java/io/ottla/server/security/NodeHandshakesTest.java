package io.ottla.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.BootstrapSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.server.certificates.CertificateAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeHandshakesTest {
    private static final int LIMIT = 20;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Config CONFIG = ConfigFactory.parseString("""
            akka.loglevel = OFF
            akka.actor.provider = remote
            akka.remote.artery { transport = tls-tcp, canonical.hostname = "127.0.0.1", canonical.port = 0 }
            akka.remote.artery.bind.bind-timeout = 60s
            """);

    @Test
    void countsSilentConnectionsAndNotTheProbesThatHaveGone(@TempDir Path folder) throws Exception {
        CertificateAuthority.openOrCreate(folder).issue(folder.resolve("node"), "node", List.of());
        RequestMetrics metrics = new RequestMetrics();
        NodeHandshakes handshakes = new NodeHandshakes(new ClusterTls(folder.resolve("node")), metrics, LIMIT);
        ActorSystem<Void> node = ActorSystem.create(
                Behaviors.empty(),
                "node",
                SSLEngineProviderSetup.create(system -> handshakes).and(BootstrapSetup.create(CONFIG)));
        List<Socket> silent = new ArrayList<>();
        try {
            for (int probe = 0; probe < 3 * LIMIT; probe++) {
                try (Socket socket = connect(node)) {
                    socket.shutdownOutput();
                    awaitEnd(socket);
                }
            }
            assertThat(metrics.refusedNodeConnections()).isZero();

            while (silent.size() < 3 * LIMIT) {
                silent.add(connect(node));
            }
            Awaitility.await().atMost(PATIENCE).until(() -> metrics.refusedNodeConnections() >= 2 * LIMIT);
            awaitEnd(silent.get(0));
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
            node.terminate();
        }
    }

    private static Socket connect(ActorSystem<?> node) throws IOException {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), node.address().getPort().orElseThrow());
        socket.setSoTimeout((int) PATIENCE.toMillis());
        return socket;
    }

    /** The node may close or reset the connection. */
    private static void awaitEnd(Socket socket) {
        Throwable failure = catchThrowable(() -> socket.getInputStream().readAllBytes());
        assertThat(failure instanceof SocketTimeoutException)
                .as("the node kept the connection")
                .isFalse();
    }
}
