package io.ottla.multinode.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.CpuHogs;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Acts on the processes of nodes: they die, stand still or get too little CPU. */
final class ProcessActs {
    private static final long SHORTEST_PAUSE_MS = Form.of(4_000, 1_000);
    private static final long LONGEST_PAUSE_MS = Form.of(5_000, 20_000);
    /** After a shorter pause a busy controller may not have fenced the node yet. */
    private static final Duration SURELY_FENCED = Duration.ofSeconds(3);
    /** A node that is silent for 30 s is downed by right. A pause lasts that long only if the leaders move late. */
    private static final Duration NEARLY_DOWNED = Duration.ofSeconds(25);

    private ProcessActs() {}

    /** {@code kill -9} of one node, or of two or all at once. */
    static void kill(Scene scene) {
        int count = Form.of(1, scene.anyOf(List.of(1, 1, 1, 2, 3)));
        List<Integer> victims = scene.shuffled(Scene.NODES).subList(0, count);
        victims.forEach(scene::kill);
        if (count == 1 && scene.random().nextBoolean()) {
            scene.goOnWithout(victims.get(0));
        }
        scene.start(victims);
    }

    /** A node without the controller stands still. Its leaderships move, and it does not restart. */
    static void pause(Scene scene) {
        pause(scene, scene.anyOf(Scene.others(scene.cluster().controller())));
    }

    /** The controller's node stands still. It may restart; the others do not. */
    static void pauseController(Scene scene) {
        pause(scene, scene.cluster().controller());
    }

    private static void pause(Scene scene, int victim) {
        // Most pauses are short: the limits of fencing and downing lie there.
        double share = Math.pow(scene.random().nextDouble(), 2);
        Duration length =
                Duration.ofMillis(SHORTEST_PAUSE_MS + Math.round(share * (LONGEST_PAUSE_MS - SHORTEST_PAUSE_MS)));
        scene.note("pause " + victim + " for " + length.toMillis() + " ms");
        Restarts restarts = new Restarts(scene.cluster());
        long begun = System.nanoTime();
        scene.node(victim).sigstop();
        if (length.compareTo(SURELY_FENCED) >= 0) {
            awaitLeadersMoved(scene, victim);
        }
        while (since(begun).compareTo(length) < 0) {
            LockSupport.parkNanos(length.minus(since(begun)).toNanos());
        }
        scene.node(victim).sigcont();
        boolean borne = since(begun).compareTo(NEARLY_DOWNED) < 0;
        scene.awaitWhole();
        if (borne) {
            scene.note("restarts of the controller's node: " + restarts.assertOnlyOfController());
        }
    }

    private static void awaitLeadersMoved(Scene scene, int victim) {
        List<Integer> others = Scene.others(victim);
        await("leaders on " + others)
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(scene.cluster().seenBy(others.get(0)).partitions())
                                .allSatisfy((partition, replicas) ->
                                        assertThat(replicas.leader()).isIn(others)));
    }

    /** CPU hogs run beside the nodes for 3 to 10 s. */
    static void starve(Scene scene) {
        Duration length = Duration.ofSeconds(3 + scene.random().nextInt(8));
        scene.note("starve for " + length.toSeconds() + " s");
        Restarts restarts = new Restarts(scene.cluster());
        scene.note(
                "longest wait for writes: " + starve(scene.workload(), length).toMillis() + " ms");
        scene.awaitWhole();
        scene.note("restarts of the controller's node: " + restarts.assertOnlyOfController());
    }

    /** Writers must go on beside CPU hogs for so long. Returns the longest time without an acknowledgement. */
    static Duration starve(Workload workload, Duration length) {
        long longestNanos = 0;
        try (CpuHogs hogs = CpuHogs.start()) {
            long begun = System.nanoTime();
            while (since(begun).compareTo(length) < 0) {
                long waitBegun = System.nanoTime();
                workload.awaitAcknowledged(1);
                longestNanos = Math.max(longestNanos, System.nanoTime() - waitBegun);
            }
            assertThat(hogs.areAlive()).as("all %s hogs spin", hogs.count()).isTrue();
        }
        return Duration.ofNanos(longestNanos);
    }

    private static Duration since(long nanoTime) {
        return Duration.ofNanos(System.nanoTime() - nanoTime);
    }
}
