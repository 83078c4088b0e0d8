package io.ottla.streams.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.runtime.restore.LocalTask;
import io.ottla.streams.runtime.thread.Supervisor;
import io.ottla.streams.simulation.SimulatedApplication.Version;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.errors.TopologyException;

/** What happens to an application in one seed, and the invariants that must hold through it. */
final class Story implements AutoCloseable {
    private final List<String> acts = new ArrayList<>();
    private final Random random;
    private final SimulatedCluster cluster;
    private final Deployment deployment;
    private final Workload workload;
    private Version version = Version.FIRST;
    private boolean writing = true;

    /** Every fourth seed has a streams group, and three of eight have global stores. */
    Story(long seed, Path folder) {
        random = new Random(new SplittableRandom(seed).nextLong());
        cluster = new SimulatedCluster(random, this::afterRound);
        deployment = new Deployment(cluster, folder, seed % 4 == 1, seed % 8 == 1 || seed % 4 == 2);
        workload = new Workload(deployment.application, cluster.log, random, deployment.partitions);
    }

    void run() {
        cluster.log.absent = random.nextInt(5) == 0 && deployment.global.isEmpty();
        for (int left = random.nextInt(deployment.application.onDisk() ? 2 : 4); left >= 0; left--) {
            deployment.add(version);
        }
        if (cluster.log.absent) {
            acts.add("start ten minutes before the brokers");
            for (int minute = 0; minute < 10; minute++) {
                cluster.clock.sleep(60_000);
                cluster.run(1);
            }
            cluster.log.absent = false;
        }
        deployment.settle();
        for (int left = random.nextInt(4); left >= 0; left--) {
            act();
            cluster.run(random.nextInt(8));
        }
        compareWithRestore();
    }

    private void afterRound() {
        for (SimulatedProcess process : cluster.processes) {
            if (process.version.works() && process.failure != null) {
                throw new AssertionError("An instance whose version works has failed: " + process, process.failure);
            }
        }
        deployment.global.ifPresent(data -> cluster.processes.forEach(data::isCaughtUp));
        if (writing && !cluster.log.absent) {
            workload.write();
            deployment.global.ifPresent(GlobalData::write);
        }
        if (random.nextInt(20) == 0) {
            cluster.log.compact(random);
        }
        if (deployment.exactlyOnce
                && deployment.transactional
                && deployment.application.keepsBalances()
                && !deployment.machines.isEmpty()) {
            workload.query(deployment.machines.get(deployment.anyMachine()));
        }
    }

    private void act() {
        String machine = deployment.anyMachine();
        int choice = random.nextInt(8);
        if (choice > 4 && deployment.streamsGroup) {
            // Versions cannot run side by side there.
            if (choice == 5) {
                stopAll();
            } else {
                replace(machine, version, false);
            }
            return;
        }
        switch (choice) {
            case 0, 1 -> replace(machine, version, true);
            case 2 -> scale(machine);
            case 3 -> {
                acts.add("lose the brokers");
                cluster.log.absent = true;
                cluster.run(1 + random.nextInt(6));
                cluster.log.absent = false;
            }
            case 4 -> pause(machine);
            case 5 -> deploy();
            default -> tryBadVersion();
        }
    }

    private void replace(String machine, Version next, boolean kills) {
        acts.add((kills ? "kill " : "stop ") + machine + " and start " + next);
        if (kills) {
            deployment.kill(machine);
        } else {
            deployment.stop(machine);
        }
        cluster.run(random.nextInt(4));
        deployment.restart(machine, next);
    }

    /** A handler stops the application once, and a supervisor starts each instance again soon after it has ended. */
    private void stopAll() {
        acts.add("stop the application");
        deployment.settle();
        List<SimulatedProcess> stopped = List.copyOf(cluster.processes);
        deployment.failsOnce.set(true);
        cluster.runUntil("all instances stop", () -> stopped.stream().allMatch(SimulatedProcess::hasEnded));
        List.copyOf(deployment.machines.keySet()).forEach(machine -> deployment.restart(machine, version));
        deployment.settle();
    }

    private void scale(String machine) {
        if (deployment.machines.size() == 1 || random.nextBoolean()) {
            acts.add("add " + deployment.add(version));
        } else {
            acts.add("lose " + machine);
            deployment.kill(machine);
            deployment.remove(machine);
        }
    }

    /** Only a transaction fences a process that wakes after its session has ended. */
    private void pause(String machine) {
        if (deployment.exactlyOnce) {
            acts.add("freeze " + machine);
            long ms = random.nextInt(15_000);
            deployment.machines.get(machine).freeze(ms);
            cluster.run((int) (ms / SimulatedCluster.ROUND_MS) + 1);
        } else {
            replace(machine, version, false);
        }
    }

    /** Replaces the instances one by one, in any order, with a newer version or the first one. */
    private void deploy() {
        version = version != Version.FIRST
                ? Version.FIRST
                : random.nextBoolean() ? Version.ADDED_GROUPING : Version.ADDED_INPUT;
        List<String> order = new ArrayList<>(deployment.machines.keySet());
        Collections.shuffle(order, random);
        for (String machine : order) {
            replace(machine, version, random.nextInt(4) == 0);
            deployment.settle();
            deployment.checkCapacity();
        }
    }

    /** One instance returns with a version that must not run, and is rolled back. If it is a static leader, it leads again. */
    private void tryBadVersion() {
        var versions =
                Arrays.stream(Version.values()).filter(each -> !each.works()).toList();
        var bad = versions.get(random.nextInt(versions.size()));
        if (deployment.machines.size() == 1) {
            scale(deployment.anyMachine());
        }
        // A rename is noticed by the commits of the version before it.
        drain();
        writing = true;
        String machine = random.nextInt(3) > 0 ? deployment.leader() : deployment.anyMachine();
        boolean leads = deployment.staticMembers && machine.equals(deployment.leader());
        replace(machine, bad, false);
        SimulatedProcess canary = deployment.machines.get(machine);
        List<LocalTask> others = cluster.processes.stream()
                .flatMap(process -> process.runningTasks().stream())
                .toList();
        if (leads || bad != Version.MISSING_INPUT) {
            cluster.runUntil(bad + " is refused", () -> canary.failure != null);
            assertThat(canary.failure).isInstanceOfAny(TopologyException.class, MissingSourceTopicException.class);
        }
        if (leads && ((SimulatedGroup) cluster.group).leader().orElseThrow().process == canary) {
            cluster.run(1);
            assertThat(others)
                    .as("the tasks of the other instances")
                    .allMatch(task -> task.phase() == LocalTask.Phase.RUNNING);
        }
        cluster.run(random.nextInt(12));
        replace(machine, version, false);
    }

    /** One of two instances returns with a version that must not run, and its handler replaces each thread that is refused. */
    void retryBadVersion() {
        SimulatedProcess healthy = deployment.machines.get(deployment.add(version));
        String machine = deployment.add(version);
        drain();
        replace(machine, Version.RENAMED_STORE, false);
        Supervisor canary = deployment.machines.get(machine).engine;
        canary.onFailure(error -> StreamThreadExceptionResponse.REPLACE_THREAD);
        cluster.runUntil("the version is refused", () -> canary.restarts() > 0);

        int undisturbed = 0;
        for (int round = 0; round < 100; round++) {
            cluster.run(1);
            if (cluster.group.isSettled() && healthy.runningTasks().size() == deployment.partitions) {
                undisturbed++;
            }
        }
        assertThat(undisturbed).as("rounds of 100 in which all tasks run").isGreaterThan(50);
        int before = canary.restarts();
        cluster.runUntil("the version is tried again", () -> canary.restarts() > before);
    }

    /** Ends the input, and waits until all of it is committed. */
    private void drain() {
        workload.write();
        writing = false;
        deployment.settle();
        cluster.runUntil("the input is committed", () -> cluster.log.consumed(SimulatedApplication.INPUT::equals));
        deployment.settle();
        deployment.global.ifPresent(data -> cluster.runUntil(
                "the global stores are at their ends",
                () -> cluster.processes.stream().allMatch(data::isCaughtUp)));
    }

    /** An instance without files must find in the compacted changelogs what the live stores hold. */
    private void compareWithRestore() {
        drain();
        var live = workload.contents(cluster.processes);
        if (deployment.exactlyOnce) {
            workload.checkExact(live);
        }
        acts.add("restore");
        for (String machine : List.copyOf(deployment.machines.keySet())) {
            deployment.machines.get(machine).release();
            deployment.remove(machine);
        }
        cluster.log.compact(random);
        cluster.clock.sleep(60_000);
        deployment.add(version);
        deployment.settle();
        assertThat(workload.contents(cluster.processes))
                .as("the restored stores")
                .isEqualTo(live);
    }

    @Override
    public String toString() {
        return acts + "\n" + deployment;
    }

    @Override
    public void close() {
        cluster.processes.forEach(SimulatedProcess::release);
    }
}
