package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.FaultyDisk;
import io.ottla.multinode.harness.Folders;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** What operators do to Kafka's folders. Nothing is lost, and no node calls it damage (safety rules P4, P5). */
final class HabitActs {
    /** What a node logs about records that it has lost or cut. */
    private static final String ALARMS = ".*(are gone|was on disk up to|taken for compacted|-stray).*";

    private HabitActs() {}

    /** A clean-up deletes all {@code *.tmp} files of a running node, which then loses power. */
    static void dropTemporaryFiles(Scene scene, int victim) {
        SealedLog log = SealedLog.soleAndEmpty(
                scene, victim, Map.of("flush.messages", "1", "segment.bytes", "1048576", "min.insync.replicas", "1"));
        log.append(SealedLog.RECORDS);
        Path folder = folderOf(scene, log, victim);
        scene.note("delete *.tmp in " + folder);
        Folders.files(folder).stream()
                .filter(file -> file.toString().endsWith(".tmp"))
                .forEach(Folders::delete);
        log.append(3);
        withoutAlarm(scene, log, () -> {
            scene.kill(victim);
            FaultyDisk.losePower(scene.node(victim).data(), scene.random());
            scene.start(victim);
        });
    }

    /** A copy has given a sealed segment to another user. The node serves it if it may read it, and else names the cause. */
    static void changeOwner(Scene scene, int victim) {
        SealedLog log = SealedLog.on(scene, victim);
        FaultyDisk disk = scene.stage().disk(victim);
        Path segment = log.sealedSegment(victim, 0);
        boolean isReadable = scene.random().nextBoolean();
        withoutAlarm(scene, log, () -> {
            scene.stop(victim);
            scene.note((isReadable ? "deny writing " : "deny opening ") + segment);
            disk.fail(segment, isReadable ? FaultyDisk.Fault.WRITING_DENIED : FaultyDisk.Fault.OPENING_DENIED);
            scene.start(victim);
            scene.awaitWhole();
            log.awaitLeader();
            if (isReadable) {
                log.assertReadable();
                assertThat(disk.hasStruck()).isTrue();
                assertThat(scene.node(victim).readiness().warnings()).isEmpty();
                disk.repair();
            } else {
                log.assertReadableAfter(() -> {
                    scene.awaitWarning(List.of(victim), "offline_replica");
                    scene.awaitAdvice(victim, "permission denied");
                    disk.repair();
                });
            }
        });
    }

    /** A partition's folder is moved to the other log directory of a stopped node. */
    static void moveFolder(Scene scene, int victim) {
        SealedLog log = SealedLog.on(scene, victim);
        Path folder = folderOf(scene, log, victim);
        Path target = scene.node(victim).logDirs().stream()
                .filter(logDir -> !folder.startsWith(logDir))
                .findFirst()
                .orElseThrow()
                .resolve(folder.getFileName());
        withoutAlarm(scene, log, () -> {
            scene.takeOut(victim);
            scene.note("move " + folder + " to " + target);
            Folders.move(folder, target);
            scene.start(victim);
            scene.awaitWhole();
            assertThat(folder).doesNotExist();
        });
    }

    /** A partition's folder gets notes and a subfolder with a backup. They go with the topic. */
    static void addForeignFiles(Scene scene, int victim) {
        SealedLog log = SealedLog.on(scene, victim);
        Path folder = folderOf(scene, log, victim);
        withoutAlarm(scene, log, () -> {
            scene.note("add files to " + folder);
            Folders.write(folder.resolve("README.txt"), "do not delete");
            Folders.write(folder.resolve("00000000000000000000.log.bak"), "a copy");
            for (String name : List.of("backup", "indexes.tmp")) {
                Folders.make(folder.resolve(name));
                Folders.write(folder.resolve(name).resolve("00000000000000000000.index"), "a copy");
            }
            scene.takeOut(victim);
            scene.start(victim);
        });
        scene.watch()
                .await(
                        "the deletion of " + folder,
                        () -> assertThat(Folders.files(folder.getParent()))
                                .noneMatch(file -> file.toString().contains(log.topic() + "-0")));
    }

    /** The oldest segment is deleted on all stopped replicas. The warning gives the command that makes the rest readable. */
    static void deleteOldSegments(Scene scene, int victim) {
        SealedLog log = SealedLog.on(scene, victim);
        long start = Long.parseLong(
                log.sealedSegment(victim, 1).getFileName().toString().replace(".log", ""));
        log.holders().forEach(scene::stop);
        log.holders().forEach(holder -> Folders.delete(log.sealedSegment(holder, 0)));
        scene.start(log.holders());
        String command = "ottla topic delete-records " + log.topic() + ":0 --before-offset " + start;
        scene.awaitAdvice(victim, command);
        scene.note(command);
        log.deleteBefore(start);
        log.assertWholeAndDelete();
    }

    private static Path folderOf(Scene scene, SealedLog log, int node) {
        return scene.node(node).folderOf(log.partition()).orElseThrow();
    }

    /** Takes the steps, reads and deletes the topic, and looks at what its nodes have logged about it. */
    private static void withoutAlarm(Scene scene, SealedLog log, Runnable steps) {
        steps.run();
        log.assertWholeAndDelete();
        assertThat(log.holders().stream()
                        .flatMap(holder -> scene.node(holder).log().lines()))
                .filteredOn(line -> line.contains(log.topic() + "-0"))
                .noneMatch(line -> line.matches(ALARMS));
    }
}
