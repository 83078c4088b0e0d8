package io.ottla.actors.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import io.ottla.actors.controller.BrokerLink;
import io.ottla.actors.node.NodeConfig;
import io.ottla.actors.remote.NodeActors;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** It relies on Akka's internals, so a new version of Akka must pass this. */
@Tag("nodes")
@Tag("part:cluster")
class ArteryConnectionsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final List<ActorTestKit> nodes = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        nodes.forEach(ActorTestKit::shutdownTestKit);
    }

    @Test
    void connectionsToASilentPeerEndAndNewOnesAreMade() throws Exception {
        ActorTestKit node = node();
        try (ServerSocket peer = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            peer.setSoTimeout((int) PATIENCE.toMillis());
            Address address = new Address("akka", NodeActors.SYSTEM_NAME, "127.0.0.1", peer.getLocalPort());
            node.system().classicSystem().actorSelection(address + "/user/any").tell(new BrokerLink.Seen(true), null);
            try (Socket control = peer.accept()) {
                ArteryConnections.replace(node.system(), address);

                awaitEnd(control);
                peer.accept().close();
            }
        }
    }

    @Test
    void messagesGoOnAfterManyReplacements() throws Exception {
        ActorTestKit sender = node();
        ActorTestKit receiver = node();
        TestProbe<BrokerLink.Seen> inbox = receiver.createTestProbe();
        ActorRef<BrokerLink.Seen> remote = ActorRefResolver.get(sender.system())
                .resolveActorRef(ActorRefResolver.get(receiver.system()).toSerializationFormat(inbox.ref()));

        // Akka ends a system whose streams fail more than five times in five seconds.
        for (int round = 0; round < 8; round++) {
            BrokerLink.Seen message = new BrokerLink.Seen(round % 2 == 0);
            await().atMost(PATIENCE).pollInSameThread().ignoreExceptions().untilAsserted(() -> {
                remote.tell(message);
                inbox.expectMessage(Duration.ofMillis(200), message);
            });
            ArteryConnections.replace(sender.system(), receiver.system().address());
        }

        assertThat(sender.system().getWhenTerminated()).isNotDone();
    }

    private static void awaitEnd(Socket socket) throws IOException {
        socket.setSoTimeout((int) PATIENCE.toMillis());
        try {
            socket.getInputStream().readAllBytes();
        } catch (SocketException reset) {
            assertThat(reset).hasMessageContaining("reset");
        }
    }

    private ActorTestKit node() {
        Path own = folder.resolve("node-" + nodes.size());
        nodes.add(ActorTestKit.create(NodeActors.SYSTEM_NAME, NodeConfig.of("127.0.0.1", 0, own, 1)));
        return nodes.get(nodes.size() - 1);
    }
}
