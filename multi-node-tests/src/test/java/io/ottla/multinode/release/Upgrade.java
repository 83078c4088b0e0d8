package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import io.ottla.multinode.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;

/**
 * An operator's steps on three nodes that {@code release} has begun.
 *
 * @param afterStep checks a node that has started, or has got a new level
 */
record Upgrade(ClusterOfProcesses cluster, Workload workload, Version release, Consumer<OttlaProcess> afterStep) {
    private static final String LEVEL = "ottla.version";
    private static final String TOPIC = "upgrade";
    private static final long RECORDS = Form.of(100, 300);
    private static final int RECORDS_PER_SECOND = Form.of(150, 2_000);

    /**
     * A release learns the level only from the cluster. By then it has written its own log, taken the mark of the clean
     * shutdown and joined the journal's quorum.
     */
    private static final Pattern WRITTEN_BEFORE_THE_REFUSAL = Pattern.compile(
            "logs/.*|data/broker-epoch|quorum/(members\\.json|journal\\.log|promise|known-voters|snapshot-.*)");

    /** All steps, on a cluster with users, a link, a tiered topic, pins and queues. */
    static void withEveryPart(Version release, Path store) throws IOException {
        NodeSettings old = QueueData.enable(settings(release));
        try (OttlaProcess source = OttlaProcess.start(old.renamed("upgrade-source"));
                ClusterOfProcesses cluster =
                        ClusterOfProcesses.start(3, TierData.enable(SecurityData.enable(old), store))) {
            ReleaseData data = ReleaseData.write(cluster.node(1), 3);
            SecurityData.write(cluster.node(1));
            LinkData link = LinkData.write(cluster.node(1), source.bootstrap());
            TierData tier = TierData.write(cluster.node(1), 3);
            PinData.write(cluster.node(1));
            QueueData.write(cluster.node(1), 3);
            SteadyQueue queue = SteadyQueue.create(cluster.node(1), 3);
            try (Workload workload = load(cluster)) {
                Upgrade upgrade = new Upgrade(cluster, workload, release, queue::doOneJob);
                upgrade.rollForthBackAndForth();
                upgrade.raise();
                upgrade.assertTheReleaseIsRefused(3);
                workload.finish();
            }
            data.assertWhole(cluster.node(2));
            link.assertWhole(cluster.node(2));
            tier.assertWhole(cluster.node(2));
            PinData.assertWhole(cluster.node(2));
            QueueData.assertWhole(cluster.node(2));
            SecurityData.assertWhole(cluster.node(3));
            cluster.closeAndForget();
            source.closeAndForget();
        }
    }

    static Workload load(ClusterOfProcesses cluster) {
        return Workload.replicated(cluster, TOPIC, 3, new Workload.Traffic(cluster.bootstrap(), RECORDS_PER_SECOND));
    }

    static NodeSettings settings(Version release) {
        return ReleaseData.enable(NodeSettings.named("upgrade").running(release))
                .with("default.replication.factor", "3");
    }

    void rollForthBackAndForth() {
        List<Integer> rolledBack = Form.of(List.of(1), List.of(1, 2, 3));
        workload.awaitProgress(RECORDS);
        roll(Version.TODAY, List.of(1, 2, 3));
        assertThat(level()).isEqualTo(release.level());

        roll(release, rolledBack.subList(0, 1));
        assertThatThrownBy(() -> setLevel(release.level() + 1, FeatureUpdate.UpgradeType.UPGRADE))
                .hasStackTraceContaining(LEVEL);
        roll(release, rolledBack.subList(1, rolledBack.size()));

        roll(Version.TODAY, rolledBack);
        assertThat(level()).isEqualTo(release.level());
    }

    void raise() {
        int level = Version.TODAY.level();
        // The controller learns a restarted node's version from its first heartbeat.
        await().atMost(ClusterOfProcesses.WITHIN)
                .ignoreExceptionsInstanceOf(InvalidUpdateVersionException.class)
                .untilAsserted(() -> setLevel(level, FeatureUpdate.UpgradeType.UPGRADE));
        await().atMost(ClusterOfProcesses.WITHIN).until(() -> level() == level);
        assertThatThrownBy(() -> setLevel(level - 1, FeatureUpdate.UpgradeType.UNSAFE_DOWNGRADE))
                .hasStackTraceContaining(LEVEL);
        workload.awaitProgress(RECORDS);
        cluster.nodes().forEach(afterStep);
    }

    /** The node ends with a clear message and unchanged partitions, and today's build goes on with its folder. */
    void assertTheReleaseIsRefused(int number) throws IOException {
        OttlaProcess node = stop(number);
        Map<Path, Integer> before = contents(node.data());
        node.switchTo(release);
        node.relaunch();
        await().atMost(ClusterOfProcesses.WITHIN).until(() -> !node.isAlive());

        assertThat(node.terminate()).as("exit code").isNotZero();
        assertThat(node.log().lines())
                .last()
                .asString()
                .contains("level " + Version.TODAY.level(), "newer version", "start this node with");
        Map<Path, Integer> after = contents(node.data());
        assertThat(Stream.concat(before.keySet().stream(), after.keySet().stream())
                        .distinct())
                .as("files that the refused node has changed")
                .filteredOn(file -> !Objects.equals(before.get(file), after.get(file)))
                .isEmpty();
        start(node, Version.TODAY);
    }

    private void roll(Version version, List<Integer> nodes) {
        nodes.forEach(number -> start(stop(number), version));
    }

    private OttlaProcess stop(int number) {
        List.of(TOPIC, "__consumer_offsets", "__transaction_state").forEach(cluster::awaitAllInSync);
        OttlaProcess node = cluster.node(number);
        assertThat(node.terminate()).isZero();
        assertThat(node.log()).doesNotContain("knows no message", "cannot be read");
        return node;
    }

    private void start(OttlaProcess node, Version version) {
        node.switchTo(version);
        node.restart();
        cluster.awaitAgreement(1, 2, 3);
        workload.awaitProgress(RECORDS);
        afterStep.accept(node);
    }

    private int level() {
        try (Admin admin = JavaClients.admin(cluster.bootstrap())) {
            return JavaClients.level(admin);
        }
    }

    private void setLevel(int level, FeatureUpdate.UpgradeType type) {
        try (Admin admin = JavaClients.admin(cluster.bootstrap())) {
            JavaClients.get(admin.updateFeatures(
                            Map.of(LEVEL, new FeatureUpdate((short) level, type)), new UpdateFeaturesOptions())
                    .all());
        }
    }

    /** A hash of each file in a data folder that a refused node must leave alone. */
    private static Map<Path, Integer> contents(Path data) throws IOException {
        Map<Path, Integer> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(data)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                if (!WRITTEN_BEFORE_THE_REFUSAL
                        .matcher(data.relativize(file).toString())
                        .matches()) {
                    contents.put(data.relativize(file), hash(file));
                }
            }
        }
        return contents;
    }

    /** A release writes the same offsets again. It takes the line of the checksum for one of them, and changes its form. */
    private static int hash(Path file) throws IOException {
        if (!file.toString().endsWith("-offset-checkpoint")) {
            return Arrays.hashCode(Files.readAllBytes(file));
        }
        return Files.readAllLines(file).stream()
                .filter(line -> !line.startsWith("#crc32c "))
                .toList()
                .hashCode();
    }
}
