package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.server.options.JoinOptions;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Absent is not empty (safety rule R9). */
@Tag("faults")
@Tag("part:broker")
class LostFoldersTest {
    private static final TopicPartition ORDERS = new TopicPartition(OperatedNodes.TOPIC, 0);

    private static final String FIRST_SEGMENT = "00000000000000000000.log";

    @TempDir
    Path root;

    @ParameterizedTest(name = "the whole folder: {0}")
    @ValueSource(booleans = {true, false})
    void theLastLeaderThatLostRecordsDoesNotCutTheOtherCopies(boolean wholeFolder) throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 3)) {
            nodes.start(1, 2, 3);
            nodes.fill(1, 1, 2, 3);
            nodes.awaitWhole(3, 100);
            nodes.stop(3, 2, 1);

            if (wholeFolder) {
                nodes.takeAway(folder(nodes, 1));
            } else {
                cut(folder(nodes, 1).resolve(FIRST_SEGMENT), 50_000);
            }
            nodes.start(1, 2, 3);

            // Whether the second node is still eligible depends on whether a controller saw it stop.
            if (nodes.partition().leader() == null) {

                electUncleanly(nodes);
            }
            nodes.awaitWhole(3, 100);
        }
    }

    /** Safety rule M13. The leadership passes to the node that returns last, while it is not fenced yet. */
    @Test
    void theNodeThatLostPowerAndReturnsLastDoesNotCutTheWholeCopies() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 3)) {
            nodes.start(1, 2, 3);
            nodes.fill(2, 1, 2, 3);
            nodes.awaitWhole(3, 100);
            IntStream.of(1, 2, 3).forEach(nodes::kill);
            cut(folder(nodes, 3).resolve(FIRST_SEGMENT), 50_000);
            Files.deleteIfExists(folder(nodes, 3).resolveSibling(".kafka_cleanshutdown"));
            Files.deleteIfExists(folder(nodes, 3).resolveSibling("recovery-point-offset-checkpoint"));

            nodes.start(1, 2);
            nodes.start(3);

            nodes.awaitWhole(3, 100);
        }
    }

    /** Safety rule R12. The crash sets the watermark back to a checkpoint from before the records. */
    @Test
    void aCrashedLeaderKeepsAsideWhatAnUncleanElectionCuts() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 3)) {
            nodes.start(1, 2, 3);
            nodes.awaitVoters(1, 2, 3);
            nodes.fill(1, 3, 2);
            nodes.awaitWhole(2, 100);
            nodes.stop(2);
            nodes.write();
            nodes.kill(3);
            Files.deleteIfExists(folder(nodes, 3).resolveSibling(".kafka_cleanshutdown"));
            Files.deleteIfExists(folder(nodes, 3).resolveSibling("replication-offset-checkpoint"));
            nodes.start(2);
            await().atMost(OperatedNodes.PATIENCE)
                    .ignoreExceptions()
                    .until(() -> nodes.partition().leader() == null);
            electUncleanly(nodes);

            nodes.start(3);

            nodes.awaitWhole(2, 100);
            try (Stream<Path> files = Files.walk(nodes.data(3))) {
                assertThat(files.filter(file -> file.getParent().toString().endsWith("-stray")))
                        .singleElement()
                        .matches(kept -> kept.endsWith("00000000000000000100.log")
                                && kept.toFile().length() > 100 * 1024);
            }
        }
    }

    @Test
    void theOnlyReplicaWaitsForItsSegmentsOrForAnUncleanElection() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 1)) {
            nodes.start(1);
            nodes.fill(1, 1);
            nodes.kill(1);

            Path saved = nodes.takeAway(folder(nodes, 1));
            nodes.start(1);
            assertThat(nodes.partition().leader()).isNull();

            nodes.stop(1);
            Files.move(saved, folder(nodes, 1));
            nodes.start(1);
            nodes.awaitWhole(1, 100);

            nodes.stop(1);
            Files.delete(folder(nodes, 1).resolve(FIRST_SEGMENT));
            nodes.start(1);
            assertThat(nodes.partition().leader()).isNull();
            electUncleanly(nodes);
            nodes.awaitWhole(1, 0);
        }
    }

    @Test
    void aNodeWhoseOnlyVolumeIsNotMountedIsRefusedUntilItIsBackOrReplaced() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 1)) {
            Path volume = root.resolve("volume");
            String logDir = volume.resolve("logs").toString();
            nodes.set(1, "log.dirs", logDir);
            nodes.start(1);
            nodes.fill(1, 1);
            nodes.stop(1);

            Path unmounted = nodes.takeAway(volume);
            Files.createDirectory(volume);
            Map<Path, Integer> before = OperatedNodes.contents(root);
            assertThatThrownBy(() -> nodes.start(1)).hasMessageContaining("--replaced-log-dir " + logDir);
            assertThat(OperatedNodes.contents(root)).isEqualTo(before);

            Files.move(unmounted, volume, StandardCopyOption.REPLACE_EXISTING);
            nodes.start(1);
            nodes.awaitWhole(1, 100);

            nodes.stop(1);
            nodes.takeAway(volume);
            nodes.set(1, "ottla.replaced.log.dirs", logDir + "/");
            nodes.start(1);
            assertThat(nodes.partition().leader()).isNull();
        }
    }

    @Test
    void oneOfTwoVolumesThatIsNotMountedStaysUntouchedAndItsReplicaReturnsWithIt() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 1)) {
            Path first = root.resolve("first");
            nodes.set(1, "log.dirs", first.toString());
            nodes.start(1);
            nodes.fill(1, 1);
            nodes.stop(1);

            Path unmounted = nodes.takeAway(first);
            Files.createDirectory(first);
            nodes.set(1, "log.dirs", first + "," + root.resolve("second"));
            nodes.start(1);
            assertThat(nodes.partition().leader()).isNull();
            nodes.stop(1);
            assertThat(first).isEmptyDirectory();

            Files.move(unmounted, first, StandardCopyOption.REPLACE_EXISTING);
            nodes.start(1);
            nodes.awaitWhole(1, 100);
        }
    }

    @Test
    void aVoterThatLostItsJournalCopiesItAndKeepsItsLogs() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 3)) {
            nodes.start(1, 2, 3);
            nodes.fill(1, 3);
            nodes.stop(3);
            nodes.takeAway(nodes.data(3).resolve("quorum"));

            JoinOptions join = nodes.options(3).join();
            nodes.change(3, own -> own.withJoin(JoinOptions.ALONE));
            assertThatThrownBy(() -> nodes.start(3)).hasMessageContaining("start with --join");
            nodes.change(3, own -> own.withJoin(join));
            String logDir = nodes.data(3).resolve("data").toString();
            nodes.set(3, "log.dirs", logDir + "," + root.resolve("unmounted"));
            assertThatThrownBy(() -> nodes.start(3)).hasMessageContaining("--replaced-log-dir");
            assertThat(nodes.data(3).resolve("quorum")).doesNotExist();

            nodes.set(3, "log.dirs", logDir);
            nodes.start(3);
            nodes.awaitWhole(1, 100);
            nodes.awaitVoters(1, 2, 3);
        }
    }

    @Test
    void theOnlyVoterWithoutItsJournalIsToldToRestoreIt() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 2)) {
            nodes.start(1, 2);
            int voter = nodes.quorum().voters().get(0).replicaId();
            nodes.stop(voter);
            Path journal = nodes.data(voter).resolve("quorum");
            nodes.takeAway(journal);

            assertThatThrownBy(() -> nodes.start(voter))
                    .hasMessageContaining("the only voter")
                    .hasMessageContaining("backup");
            assertThat(journal.resolve("promise")).doesNotExist();
        }
    }

    @Test
    void aTopicWhoseFilesAPowerFailureEmptiedBeforeTheirFirstFlushBeginsAnew() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 1)) {
            nodes.start(1);
            nodes.fill(1, 1);
            nodes.kill(1);

            cut(folder(nodes, 1).resolve("partition.metadata"), 0);
            cut(folder(nodes, 1).resolve(FIRST_SEGMENT), 0);
            Files.delete(folder(nodes, 1).resolveSibling(".kafka_cleanshutdown"));
            Files.delete(folder(nodes, 1).resolveSibling("recovery-point-offset-checkpoint"));
            nodes.start(1);

            nodes.awaitWhole(1, 0);
        }
    }

    @Test
    void aDirectoryThatWasGivenUpDoesNotBringItsOlderLogBack() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 1)) {
            nodes.set(1, "log.dirs", root.resolve("first").toString());
            nodes.start(1);
            nodes.fill(1, 1);
            nodes.stop(1);
            nodes.set(1, "log.dirs", root.resolve("second").toString());
            nodes.start(1);
            electUncleanly(nodes);
            nodes.awaitWhole(1, 0);
            nodes.stop(1);

            nodes.set(1, "log.dirs", root.resolve("first") + "," + root.resolve("second"));
            nodes.start(1);

            nodes.awaitWhole(1, 0);
        }
    }

    private static void cut(Path file, long bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(bytes);
        }
    }

    private static Path folder(OperatedNodes nodes, int id) {
        return nodes.data(id).resolve("data").resolve(ORDERS.toString());
    }

    private static void electUncleanly(OperatedNodes nodes) throws Exception {
        try (Admin admin = nodes.admin()) {
            admin.electLeaders(ElectionType.UNCLEAN, Set.of(ORDERS)).all().get();
        }
    }
}
