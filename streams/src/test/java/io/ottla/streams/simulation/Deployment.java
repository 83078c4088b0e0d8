package io.ottla.streams.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.simulation.SimulatedApplication.Version;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.state.RocksDBConfigSetter;
import org.rocksdb.Options;

/** The machines that run an application, their settings, and what must hold when they have settled. All follows from a seed. */
final class Deployment {
    /** Files that RocksDB compacts by itself would change while a kill copies them. */
    public static final class QuietFiles implements RocksDBConfigSetter {
        @Override
        public void setConfig(String store, Options options, Map<String, Object> configs) {
            options.setDisableAutoCompactions(true)
                    .setMaxFileOpeningThreads(1)
                    .setStatsDumpPeriodSec(0)
                    .setStatsPersistPeriodSec(0)
                    .setAllowFAllocate(false);
        }

        @Override
        public void close(String store, Options options) {}
    }

    private final Map<String, Object> settings = new TreeMap<>();
    private final SimulatedCluster cluster;
    private final Random random;
    private final Path folder;
    private int started;
    final SimulatedApplication application;
    final int partitions;
    final boolean exactlyOnce;
    final boolean transactional;
    final boolean staticMembers;
    final boolean streamsGroup;
    final Optional<GlobalData> global;
    final AtomicBoolean failsOnce = new AtomicBoolean();

    /** The process of each machine, by its name. */
    final SortedMap<String, SimulatedProcess> machines = new TreeMap<>();

    Deployment(SimulatedCluster cluster, Path folder, boolean streamsGroup, boolean hasGlobalStores) {
        this.streamsGroup = streamsGroup;
        this.cluster = cluster;
        this.folder = folder;
        random = cluster.random;
        // A database takes longer to open than a seed in memory takes to run.
        boolean onDisk = random.nextInt(10) == 0;
        var kinds = SimulatedApplication.Kind.values();
        application = new SimulatedApplication(
                kinds[Math.min(random.nextInt(onDisk ? 5 : 3), kinds.length - 1)], onDisk, random.nextBoolean());
        partitions = onDisk ? 1 + random.nextInt(2) : 2 + random.nextInt(6);
        exactlyOnce = random.nextInt(3) > 0;
        transactional = random.nextBoolean();
        staticMembers = random.nextBoolean();
        settings.put("processing.guarantee", exactlyOnce ? "exactly_once_v2" : "at_least_once");
        settings.put("enable.transactional.statestores", transactional);
        settings.put("commit.interval.ms", 100 + random.nextInt(1500));
        settings.put("num.standby.replicas", random.nextInt(3) / 2);
        settings.put("acceptable.recovery.lag", random.nextBoolean() ? 5 : 10_000);
        SimulatedApplication.createInputs(cluster.log, partitions);
        global = hasGlobalStores ? Optional.of(new GlobalData(cluster.log, random, onDisk)) : Optional.empty();
        global.ifPresent(data -> data.configure(settings));
        if (streamsGroup) {
            settings.put("group.protocol", "streams");
            cluster.group = new SimulatedStreamsGroup(cluster.clock, random, partitions);
        }
    }

    /** Adds a machine with 1 to 4 threads. */
    String add(Version version) {
        String machine = "machine" + started++;
        start(machine, version, random.nextBoolean() ? 1 : 1 + random.nextInt(4));
        return machine;
    }

    /** Starts a process on a machine whose last one has ended. */
    SimulatedProcess restart(String machine, Version version) {
        return start(machine, version, machines.get(machine).threads);
    }

    private SimulatedProcess start(String machine, Version version, int threads) {
        Map<String, Object> own = new HashMap<>(settings);
        own.put("application.id", SimulatedApplication.ID);
        own.put("bootstrap.servers", "unused.invalid:1");
        own.put("client.id", machine);
        own.put("state.dir", folder.resolve(machine).toString());
        own.put("num.stream.threads", threads);
        own.put("default.key.serde", Serdes.StringSerde.class);
        own.put("default.value.serde", Serdes.StringSerde.class);
        own.put("rocksdb.config.setter", QuietFiles.class);
        own.put("metric.reporters", "");
        own.put("enable.metrics.push", false);
        own.put("reconnect.backoff.max.ms", 50);
        if (staticMembers) {
            own.put("group.instance.id", machine);
        }
        StreamsBuilder builder = application.builder(version, failsOnce);
        global.ifPresent(data -> data.addTo(builder));
        var process = new SimulatedProcess(cluster, version, own, builder.build());
        if (global.isPresent() && random.nextInt(4) == 0) {
            // It may die while it loads the global stores.
            process.dieAfter(random.nextInt(4));
        }
        process.start();
        if (process.isDead()) {
            process.bury();
            return start(machine, version, threads);
        }
        process.dieAfter(Integer.MAX_VALUE);
        cluster.processes.remove(machines.put(machine, process));
        cluster.processes.add(process);
        return process;
    }

    void stop(String machine) {
        SimulatedProcess process = machines.get(machine);
        process.engine.close(0, null);
        cluster.runUntil(machine + " stops", process::hasEnded);
    }

    /** The process dies before or after one of its next calls to a broker. */
    void kill(String machine) {
        SimulatedProcess process = machines.get(machine);
        process.dieAfter(random.nextInt(30));
        cluster.runUntil(machine + " dies", process::isDead);
        process.bury();
    }

    void remove(String machine) {
        cluster.processes.remove(machines.remove(machine));
    }

    String anyMachine() {
        return List.copyOf(machines.keySet()).get(random.nextInt(machines.size()));
    }

    /** The machine of the group's leader. */
    String leader() {
        SimulatedMember leader = ((SimulatedGroup) cluster.group).leader().orElseThrow();
        return machines.keySet().stream()
                .filter(machine -> leader.process == machines.get(machine))
                .findAny()
                .orElseThrow();
    }

    /** Runs until every task of one version runs, and the instances of that version are balanced. */
    void settle() {
        cluster.runUntil("all tasks run", this::allTasksRun);
        cluster.runUntil(
                "the instances are balanced by their threads", () -> allTasksRun() && (streamsGroup || isBalanced()));
    }

    private List<SimulatedProcess> working() {
        return cluster.processes.stream()
                .filter(process -> !process.runningTasks().isEmpty())
                .toList();
    }

    private boolean allTasksRun() {
        if (!cluster.group.isSettled()
                || cluster.processes.stream()
                        .anyMatch(process ->
                                !process.isAwake() || process.engine.state() != KafkaStreams.State.RUNNING)) {
            return false;
        }
        List<SimulatedProcess> working = working();
        return !working.isEmpty()
                && working.stream()
                                .mapToInt(process -> process.runningTasks().size())
                                .sum()
                        == partitions * (working.get(0).version == Version.ADDED_GROUPING ? 2 : 1);
    }

    /** No instance would still have more tasks for each thread than another if it gave one up. */
    private boolean isBalanced() {
        List<SimulatedProcess> working = working();
        return cluster.processes.stream()
                .filter(process -> process.version == working.get(0).version)
                .allMatch(light -> working.stream()
                        .allMatch(heavy -> (heavy.runningTasks().size() - 1) * light.threads
                                <= light.runningTasks().size() * heavy.threads));
    }

    /** Half of the instances work if there are tasks for them. Those of the other version say why they do not. */
    void checkCapacity() {
        List<SimulatedProcess> working = working();
        assertThat(working.size())
                .as("instances that work")
                .isGreaterThanOrEqualTo(Math.min(partitions, (machines.size() + 1) / 2));
        for (SimulatedProcess process : cluster.processes) {
            assertThat(process.metric("idle-by-version"))
                    .as("idle threads of %s", process)
                    .isEqualTo(process.version == working.get(0).version ? 0 : process.threads);
        }
    }

    @Override
    public String toString() {
        return application + ", " + partitions + " partitions, " + (staticMembers ? "static, " : "")
                + (global.isPresent() ? "global stores, " : "") + settings
                + machines.values().stream().map(process -> "\n  " + process).collect(Collectors.joining());
    }
}
