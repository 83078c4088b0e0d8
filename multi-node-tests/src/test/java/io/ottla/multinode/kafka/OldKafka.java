package io.ottla.multinode.kafka;

import static java.util.Map.entry;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.harness.Requirement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/** One broker of an old Apache Kafka release with its ZooKeeper, both on loopback. */
public record OldKafka(String bootstrap, PeerProcess broker) {
    /** Starts both and waits for the broker. The first use of a version fetches its jars with Maven. */
    public static OldKafka start(Peers peers, String version) {
        String peer = resolve(version);
        List<String> addresses = FreePorts.addresses(2);
        startZooKeeper(peers, peer, addresses.get(1));
        Path dir = peers.folder(peer);
        Path file = dir.resolve("server.properties");
        PropertiesFile.write(
                file,
                Map.ofEntries(
                        entry("broker.id", "1"),
                        entry("listeners", "PLAINTEXT://" + addresses.get(0)),
                        entry("log.dirs", dir.resolve("data").toString()),
                        entry("zookeeper.connect", addresses.get(1)),
                        entry("zookeeper.connection.timeout.ms", "60000"),
                        entry("zookeeper.session.timeout.ms", "60000"),
                        // The default would take half of a peer's heap.
                        entry("log.cleaner.dedupe.buffer.size", "4194304"),
                        entry("offsets.topic.num.partitions", "1"),
                        entry("offsets.topic.replication.factor", "1"),
                        entry("transaction.state.log.min.isr", "1"),
                        entry("transaction.state.log.num.partitions", "1"),
                        entry("transaction.state.log.replication.factor", "1"),
                        entry("transaction.abort.timed.out.transaction.cleanup.interval.ms", "1000"),
                        entry("group.initial.rebalance.delay.ms", "0")));
        PeerProcess process = peers.start(dir, peer, "kafka.Kafka", file.toString());
        ApacheKafka.awaitAnswer(addresses.get(0));
        return new OldKafka(addresses.get(0), process);
    }

    /** Creates a topic of one partition with ten records in message format v1. */
    public void createV1Topic(String topic) {
        JavaClients.createTopic(bootstrap, topic, 1, Map.of("message.format.version", "0.10.2"));
        try (var producer = JavaClients.producer(bootstrap, Map.of("enable.idempotence", false))) {
            for (int i = 0; i < 10; i++) {
                JavaClients.get(producer.send(new ProducerRecord<>(topic, "old-" + i)));
            }
        }
    }

    private static void startZooKeeper(Peers peers, String peer, String address) {
        Path dir = peers.folder("zookeeper");
        Path file = dir.resolve("zoo.cfg");
        String[] hostAndPort = address.split(":");
        PropertiesFile.write(
                file,
                Map.ofEntries(
                        entry("dataDir", dir.resolve("data").toString()),
                        entry("clientPortAddress", hostAndPort[0]),
                        entry("clientPort", hostAndPort[1]),
                        entry("admin.enableServer", "false"),
                        entry("forceSync", "no")));
        peers.start(dir, peer, "org.apache.zookeeper.server.ZooKeeperServerMain", file.toString());
    }

    /** Returns the peer's name. A file lock keeps two test JVMs from fetching at once. */
    private static String resolve(String version) {
        String peer = "kafka-" + version;
        Path pom = Build.peerSources().resolve("old-kafka/pom.xml");
        Path jars = Build.peerJars(peer);
        Path resolved = jars.resolve(".resolved");
        try (FileChannel lockFile = FileChannel.open(
                Files.createDirectories(jars).resolveSibling("old-kafka.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            var unused = lockFile.lock();
            if (!Files.exists(resolved) || Files.mismatch(pom, resolved) >= 0) {
                Folders.delete(Files.createDirectories(jars));
                fetch(pom, version, jars);
                Files.copy(pom, resolved);
            }
            return peer;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot prepare " + jars, e);
        }
    }

    private static void fetch(Path pom, String version, Path jars) {
        ClientProcess.Result result = ClientProcess.command(
                        "mvn",
                        "-B",
                        "-q",
                        "-f",
                        pom.toString(),
                        "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies",
                        "-Dkafka.version=" + version,
                        "-DincludeScope=runtime",
                        "-DoutputDirectory=" + jars)
                .within(Duration.ofMinutes(5))
                .run();
        Requirement.require(result.exitCode() == 0, "cannot fetch Kafka " + version + ": " + result.story());
    }
}
