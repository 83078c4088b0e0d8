package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.FaultyDisk;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeView;
import io.ottla.multinode.harness.OttlaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.PreferredLeaderNotAvailableException;

/** A node's disk hangs, fails, fills up or is slow, while the node runs on (safety rules M11, R7). */
final class DiskActs {
    private static final String STALLED = "stalled_directory";
    private static final String FAILED = "log_directory";
    private static final Duration SLOW_FOR = Duration.ofSeconds(30);

    private final Scene scene;
    private final int victim;
    private final OttlaProcess node;
    private final FaultyDisk disk;

    private DiskActs(Scene scene, int victim) {
        this.scene = scene;
        this.victim = victim;
        this.node = scene.node(victim);
        this.disk = scene.stage().disk(victim);
    }

    /** Writes to one log directory hang. The node gives up what lies there, and takes it back by itself. */
    static Fault hangLogDir(Scene scene, int victim) {
        DiskActs act = new DiskActs(scene, victim);
        Path logDir = act.busyLogDir();
        act.fail(logDir, FaultyDisk.Fault.WRITES_HANG);
        return new Fault(() -> act.awaitGivesWay(logDir, STALLED), act.disk::repair);
    }

    /** All of {@code DATA} hangs: the log directories, the journal and the node's own log. */
    static Fault hangData(Scene scene, int victim) {
        DiskActs act = new DiskActs(scene, victim);
        boolean allAreBusy = act.makeAllLogDirsBusy();
        act.fail(act.node.data(), FaultyDisk.Fault.WRITES_HANG, FaultyDisk.Fault.READS_HANG);
        return new Fault(
                () -> {
                    act.awaitGivesWay(act.node.data(), STALLED);
                    if (allAreBusy) {
                        scene.awaitUnready(victim);
                    }
                },
                act.disk::repair);
    }

    /** Reads of one sealed segment hang. The node answers other requests, and the consumer gets the records elsewhere. */
    static void hangSegment(Scene scene, int victim) {
        new DiskActs(scene, victim).readThrough(FaultyDisk.Fault.READS_HANG, STALLED);
    }

    /** Reads of one sealed segment fail, on a disk that works otherwise. */
    static void failSegment(Scene scene, int victim) {
        new DiskActs(scene, victim).readThrough(FaultyDisk.Fault.READS_FAIL, "damaged_replica|offline_replica");
    }

    static Fault failWrites(Scene scene, int victim) {
        return new DiskActs(scene, victim).failLogDir(FaultyDisk.Fault.WRITES_FAIL);
    }

    static Fault failReads(Scene scene, int victim) {
        return new DiskActs(scene, victim).failLogDir(FaultyDisk.Fault.READS_FAIL);
    }

    /** A voter cannot write its journal, while its broker works. No other voter of three may stop. */
    static void failJournal(Scene scene, int victim) {
        List<Integer> voters = scene.cluster().voters().stream().sorted().toList();
        int failing = voters.contains(victim) ? victim : scene.anyOf(voters);
        DiskActs act = new DiskActs(scene, failing);
        act.fail(act.node.data().resolve("quorum").resolve("journal.log"), FaultyDisk.Fault.WRITES_FAIL);
        scene.deleteTopic(scene.createTopic("entry", voters.subList(0, 1), Map.of()));
        scene.awaitWarning(scene.nodes(), "too_few_voters");
        for (int other : voters) {
            int expected = other == failing || voters.size() > 3 ? 200 : 503;
            scene.watch()
                    .await(
                            "node " + other + " says whether it may stop",
                            () -> assertThat(scene.node(other).health("stoppable"))
                                    .isEqualTo(expected));
        }
        scene.watch().awaitProgress();
        act.disk.repair();
    }

    /** The disk with all of {@code DATA} is full. The node serves reads and still deletes. */
    static Fault fill(Scene scene, int victim) {
        DiskActs act = new DiskActs(scene, victim);
        if (!scene.hasOneAct()) {
            act.fail(act.node.data(), FaultyDisk.Fault.FULL);
            return new Fault(() -> {}, act.disk::repair);
        }
        SoleReplica sole = SoleReplica.on(scene, victim);
        SealedLog idle = SealedLog.on(scene, victim);
        long reported = act.timesFull();
        act.fail(act.node.data(), FaultyDisk.Fault.FULL);
        // A directory counts as full from its first refused write.
        idle.append(1);
        Runnable check = () -> {
            scene.awaitOutOfSync(
                    victim, partition -> Set.of(scene.topic(), idle.topic()).contains(partition.topic()));
            sole.assertReadable();
            idle.assertFirstSegmentCanBeDeleted();
            // The replica has nearly every record, so only its lack of room keeps it out.
            assertThat(scene.cluster().electPreferredLeaders(Set.of(idle.partition())))
                    .singleElement()
                    .isInstanceOf(PreferredLeaderNotAvailableException.class);
            assertThat(act.timesFull() - reported)
                    .as("log lines about full directories")
                    .isBetween(1L, 2L);
        };
        return new Fault(check, () -> {
            act.disk.repair();
            idle.awaitLeader();
            scene.deleteTopic(idle.topic());
            sole.assertKept();
        });
    }

    /** Each access to {@code DATA} takes 10 to 100 ms. */
    static Fault slowDown(Scene scene, int victim) {
        DiskActs act = new DiskActs(scene, victim);
        Duration delay = Duration.ofMillis(scene.random().nextInt(10, 101));
        scene.note("delay each access by " + delay.toMillis() + " ms");
        act.disk.slowDown(act.node.data(), delay);
        act.awaitStruck();
        return new Fault(() -> scene.assertLeadersSettle(() -> scene.hold(SLOW_FOR)), act.disk::repair);
    }

    /** A failed directory stays offline until the node restarts. */
    private Fault failLogDir(FaultyDisk.Fault fault) {
        Path logDir = busyLogDir();
        fail(logDir, fault);
        return new Fault(() -> awaitGivesWay(logDir, FAILED), () -> {
            disk.repair();
            scene.end(List.of(victim));
            node.relaunch();
        });
    }

    private void readThrough(FaultyDisk.Fault fault, String warning) {
        SealedLog log = SealedLog.on(scene, victim);
        // The node takes what it has written itself for cached.
        scene.stop(victim);
        scene.start(victim);
        scene.awaitWhole();
        log.awaitLeader();
        Path segment = log.sealedSegment(victim, scene.random().nextInt(SealedLog.SEALED_SEGMENTS));
        fail(segment.resolveSibling(segment.getFileName().toString().replace(".log", "")), fault);
        log.assertReadableAfter(() -> {
            awaitStruck();
            assertThat(scene.cluster().seenBy(victim).topics()).contains(log.topic());
            scene.awaitWarning(List.of(victim), warning);
            scene.watch().awaitProgress();
        });
        scene.note("repair the disk");
        disk.repair();
        log.assertWholeAndDelete();
    }

    private void fail(Path prefix, FaultyDisk.Fault... faults) {
        scene.note(Arrays.toString(faults) + " at " + node.data().getParent().relativize(prefix));
        disk.fail(prefix, faults);
    }

    private void awaitStruck() {
        scene.watch()
                .await(
                        "the fault meets node " + victim,
                        () -> assertThat(disk.hasStruck()).isTrue());
    }

    private void awaitGivesWay(Path folder, String warning) {
        awaitStruck();
        scene.awaitOutOfSync(
                victim,
                partition -> partition.topic().equals(scene.topic())
                        && node.folderOf(partition)
                                .filter(log -> log.startsWith(folder))
                                .isPresent());
        scene.awaitWarning(List.of(victim), warning);
    }

    /** That of a partition which the clients write to; if possible of one that the node leads. */
    private Path busyLogDir() {
        NodeView view = scene.viewBefore();
        return scene.shuffled(scene.partitionsOn(victim)).stream()
                .min(Comparator.comparing(partition -> view.leader(partition) != victim))
                .flatMap(node::folderOf)
                .orElseThrow()
                .getParent();
    }

    /** A node cannot know that an idle log directory hangs. Returns whether each has a partition that the clients write to. */
    private boolean makeAllLogDirsBusy() {
        List<TopicPartition> busy = scene.partitionsOn(victim);
        List<Path> logDirs = node.logDirs();
        BooleanSupplier allAreBusy = () -> logDirs.stream()
                .allMatch(logDir ->
                        busy.stream().anyMatch(partition -> Files.isDirectory(logDir.resolve(partition.toString()))));
        if (!allAreBusy.getAsBoolean() && scene.hasOneAct() && busy.size() >= logDirs.size()) {
            Map<TopicPartitionReplica, String> moves = new HashMap<>();
            for (int index = 0; index < logDirs.size(); index++) {
                moves.put(
                        new TopicPartitionReplica(scene.topic(), busy.get(index).partition(), victim),
                        logDirs.get(index).toString());
            }
            scene.note("spread " + busy + " over the log directories of " + victim);
            try (Admin admin = JavaClients.admin(scene.cluster().bootstrap())) {
                JavaClients.get(admin.alterReplicaLogDirs(moves).all());
            }
            scene.watch()
                    .await(
                            "the replicas have moved",
                            () -> assertThat(allAreBusy.getAsBoolean()).isTrue());
        }
        return allAreBusy.getAsBoolean();
    }

    private long timesFull() {
        return node.log()
                .lines()
                .filter(line -> line.contains("is full: its replicas leave"))
                .count();
    }
}
