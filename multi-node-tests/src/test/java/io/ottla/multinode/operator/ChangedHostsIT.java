package io.ottla.multinode.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.NodeAddresses;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.NodeView;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Place;
import io.ottla.multinode.harness.Requirement;
import io.ottla.multinode.harness.Site;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node comes back under its name and ports with another IP address, as a pod does. A hosts file stands in for the DNS. */
class ChangedHostsIT {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String OLD_IP = "127.0.0.2";
    private static final String NEW_IP = "127.0.0.3";

    private final Site one = Site.free();
    private final Site two = Site.free();

    @TempDir
    Path dir;

    @Test
    void aNodeWithANewIpAddressIsNotKeptWaitingByCachedNames() throws IOException {
        Requirement.require(canListen(NEW_IP), "no loopback addresses besides 127.0.0.1: add aliases up to " + NEW_IP);
        writeHosts(OLD_IP);
        try (OttlaProcess first = OttlaProcess.launch(settings("one.test", LOOPBACK, one));
                OttlaProcess second = OttlaProcess.start(settings("two.test", OLD_IP, two))) {
            first.awaitReady();
            assertThat(second.terminate()).isZero();

            writeHosts(NEW_IP);
            second.moveTo(at(NEW_IP, two));
            second.reconfigure(settings("two.test", NEW_IP, two));
            second.restart();

            // A waiting node says so every 10 s. With the JVM's own 30 s of caching it says so again and again.
            assertThat(second.log().lines().filter(line -> line.contains("no answer from")))
                    .hasSizeLessThan(2);
            for (OttlaProcess node : List.of(first, second)) {
                await().until(() -> NodeView.of(node.bootstrap()).brokers().equals(Set.of(1, 2)));
            }
            first.closeAndForget();
            second.closeAndForget();
        }
    }

    /** The first node begins the cluster, and so has the only vote. */
    private NodeSettings settings(String name, String ip, Site site) {
        return NodeSettings.named(name)
                .withEnvironment("OTTLA_OPTS", "-Djdk.net.hosts.file=" + dir.resolve("hosts"))
                .at(new Place(at(ip, site), List.of()))
                .inCluster(List.of(
                        "--akka", site.akka().replace(LOOPBACK, ip),
                        "--advertise", name,
                        "--join", one.akka().replace(LOOPBACK, "one.test")));
    }

    private static NodeAddresses at(String ip, Site site) {
        NodeAddresses ports = site.addresses();
        return new NodeAddresses(
                ports.kafka().replace(LOOPBACK, ip), ports.http().replace(LOOPBACK, ip));
    }

    private void writeHosts(String ipOfTwo) throws IOException {
        Path next = Files.write(
                dir.resolve("hosts.next"), List.of(LOOPBACK + " localhost one.test", ipOfTwo + " two.test"));
        Files.move(next, dir.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static boolean canListen(String ip) {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(ip))) {
            return socket.isBound();
        } catch (IOException noSuchAddress) {
            return false;
        }
    }
}
