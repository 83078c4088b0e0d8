package io.ottla.multinode.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.NodeAddresses;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.NodeView;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Place;
import io.ottla.multinode.harness.Requirement;
import io.ottla.multinode.harness.Site;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Names appear late and change their IP addresses, as those of pods do. A hosts file stands in for the DNS. */
@Tag("faults")
@Tag("part:cluster")
class ChangedHostsIT {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String OLD_IP = "127.0.0.2";
    private static final String NEW_IP = "127.0.0.3";

    private final Site one = Site.free();
    private final Site two = Site.free();

    @TempDir
    Path dir;

    @Test
    void aNodeIsNotReadyBeforeItsOwnNameResolves() throws IOException {
        writeHosts(List.of());
        try (OttlaProcess node = OttlaProcess.start(settings("one.test", LOOPBACK, one))) {
            assertThat(node.readiness().status()).isEqualTo(503);
            assertThat(node.readiness().body()).contains("one.test does not resolve");

            writeHosts(List.of(LOOPBACK + " one.test"));

            node.awaitHealth("ready", 200);
            try (InputStream topics = URI.create("http://" + node.addresses().http() + "/topics")
                    .toURL()
                    .openConnection(Proxy.NO_PROXY)
                    .getInputStream()) {
                assertThat(topics).hasContent("[]");
            }
            node.closeAndForget();
        }
    }

    /** Node 3 gets the address of node 2, while the name of node 2 still leads there. Then node 2 gets the other address. */
    @Test
    @Tag("long")
    void aNodeAtTheFormerAddressOfAnotherIsNotTakenForIt() throws IOException {
        Requirement.require(canListen(NEW_IP), "no loopback addresses besides 127.0.0.1: add aliases up to " + NEW_IP);
        writeHosts(OLD_IP, NEW_IP);
        try (OttlaProcess first = OttlaProcess.launch(settings("one.test", LOOPBACK, one));
                OttlaProcess second = OttlaProcess.start(settings("two.test", OLD_IP, two));
                OttlaProcess third = OttlaProcess.start(settings("three.test", NEW_IP, two))) {
            ottla("topic", "create", "orders", "--partitions", "3", "--replication-factor", "3")
                    .output();
            ottla("produce", "orders").input("a\nb\nc\n").output();
            await().until(() -> second.health("stoppable") == 200);
            second.kill9();
            await().until(() -> inSync(first).equals(Set.of(Set.of(1, 3))));
            third.kill9();

            writeHosts(OLD_IP, OLD_IP);
            move(third, "three.test", OLD_IP);

            await().until(() -> inSync(third).equals(Set.of(Set.of(1, 3))));
            ottla("produce", "orders").input("d\ne\nf\n").output();
            assertThat(NodeView.of(first.bootstrap()).brokers()).containsExactlyInAnyOrder(1, 3);

            writeHosts(NEW_IP, OLD_IP);
            move(second, "two.test", NEW_IP);

            await().until(() -> inSync(second).equals(Set.of(Set.of(1, 2, 3))));
            assertThat(ottla("tail", "orders").output().lines())
                    .containsExactlyInAnyOrder("a", "b", "c", "d", "e", "f");
            Stream.of(first, second, third).forEach(OttlaProcess::closeAndForget);
        }
    }

    @Test
    void aNodeWithANewIpAddressIsNotKeptWaitingByCachedNames() throws IOException {
        Requirement.require(canListen(NEW_IP), "no loopback addresses besides 127.0.0.1: add aliases up to " + NEW_IP);
        writeHosts(OLD_IP);
        try (OttlaProcess first = OttlaProcess.launch(settings("one.test", LOOPBACK, one));
                OttlaProcess second = OttlaProcess.start(settings("two.test", OLD_IP, two))) {
            first.awaitReady();
            assertThat(second.terminate()).isZero();

            writeHosts(NEW_IP);
            move(second, "two.test", NEW_IP);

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

    private void move(OttlaProcess node, String name, String ip) {
        node.moveTo(at(ip, two));
        node.reconfigure(settings(name, ip, two));
        node.restart();
    }

    private ClientProcess ottla(String... words) {
        return Ottla.at(one.addresses().kafka(), words).environment("OTTLA_OPTS", hostsOption());
    }

    /** The different ISRs of the topic's partitions. */
    private static Set<Set<Integer>> inSync(OttlaProcess node) {
        return NodeView.of(node.bootstrap()).partitions().entrySet().stream()
                .filter(partition -> partition.getKey().topic().equals("orders"))
                .map(partition -> partition.getValue().inSync())
                .collect(Collectors.toSet());
    }

    private String hostsOption() {
        return "-Djdk.net.hosts.file=" + dir.resolve("hosts");
    }

    /** The first node begins the cluster, and so has the only vote. */
    private NodeSettings settings(String name, String ip, Site site) {
        return NodeSettings.named(name)
                .withEnvironment("OTTLA_OPTS", hostsOption())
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
        writeHosts(List.of(LOOPBACK + " one.test", ipOfTwo + " two.test"));
    }

    private void writeHosts(String ipOfTwo, String ipOfThree) throws IOException {
        writeHosts(List.of(LOOPBACK + " one.test", ipOfTwo + " two.test", ipOfThree + " three.test"));
    }

    private void writeHosts(List<String> lines) throws IOException {
        Path next = Files.writeString(dir.resolve("hosts.next"), LOOPBACK + " localhost\n" + String.join("\n", lines));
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
