package io.ottla.multinode.oracle;

import io.ottla.multinode.oracle.Script.Step;
import io.ottla.multinode.oracle.Workers.Fate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Plays the phases of a seed on one broker, and disturbs the instances as a script says. */
final class Run {
    private static final Duration PATIENCE = Duration.ofSeconds(Integer.getInteger("ottla.oracle.patience.s", 120));
    private static final Duration LOOK_EVERY = Duration.ofMillis(200);
    private static final int SLICES = 5;
    private static final Duration BETWEEN_SLICES = Duration.ofMillis(80);
    private static final IntPredicate ALL = instance -> true;

    private record Started(String name, Workers.Handle worker) {}

    private final Application app;
    private final Script script;
    private final Broker broker;
    private final Wave wave;
    private final Path folder;
    private final Map<Integer, Started> instances = new TreeMap<>();
    private Library library;
    private Progress progress;
    private int phase;
    private int starts;
    private boolean uncommitted;

    Run(Application app, Script script, Broker broker, Wave wave, Path folder) {
        this.app = app;
        this.script = script;
        this.broker = broker;
        this.wave = wave;
        this.folder = folder;
        library = script.first();
    }

    /** Returns the output topics and the internal ones. */
    Map<String, Topic> play() {
        try {
            Phases phases = new Phases(app, Script.of(app.seed));
            progress = wave.starts.call(() -> start(phases.get(0)));
            drain();
            while (phase < Phases.COUNT - 1) {
                phase++;
                write(phases.get(phase), script.at(phase));
                drain();
            }
            stop(ALL);
            await("the end of all transactions", progress::hasReadEverything);
            return progress.results();
        } catch (RuntimeException | AssertionError e) {
            throw new IllegalStateException("in phase " + phase + " on " + library + ": " + e, e);
        } finally {
            cleanUp();
        }
    }

    /** Whether records may have been processed twice: under at least once, after a kill or a refused commit. */
    boolean mayHaveReplayed() {
        return uncommitted && !app.exactlyOnce;
    }

    private Progress start(List<ProducerRecord<String, String>> backlog) {
        broker.createTopics(app);
        broker.write(backlog);
        startMissing();
        await("the start", () -> areReady(0));
        return new Progress(app, broker);
    }

    private void write(List<ProducerRecord<String, String>> records, Step step) {
        var before = records.subList(0, records.size() / 2);
        var after = records.subList(before.size(), records.size());
        switch (step) {
            case CALM -> broker.write(records);
            case RESTART_ONE, RESTART_ALL, SWAP -> {
                trickle(before);
                stop(step == Step.RESTART_ONE ? instance -> instance == 1 : ALL);
                broker.write(after);
                if (step == Step.SWAP) {
                    await("an empty group", () -> broker.group(app).members().isEmpty());
                    library = library.other();
                }
                startMissing();
            }
            case KILL_ONE, KILL_ALL -> {
                wave.kill.pass();
                trickle(before);
                wave.kill.pass();
                instances.keySet().removeIf(step::kills);
                uncommitted = true;
                broker.write(after);
                startMissing();
            }
            case PAUSE_ONE, PAUSE_ALL -> {
                if (app.exactlyOnce) {
                    pause(step, before, after);
                } else {
                    // KafkaFaults.ZOMBIE_WRITES
                    pause(step, List.of(), List.of());
                    await("the return of the paused", () -> areReady(phase - 1) && isSettled());
                    broker.write(records);
                }
            }
        }
    }

    private void pause(
            Step step, List<ProducerRecord<String, String>> before, List<ProducerRecord<String, String>> during) {
        wave.pause.pass();
        trickle(before);
        wave.pause.pass();
        broker.write(during);
        await("the fencing of the paused", () -> {
            ConsumerGroupDescription group = broker.group(app);
            return instances.keySet().stream().noneMatch(i -> step.pauses(i) && members(group, instances.get(i)) > 0);
        });
        wave.pause.pass();
    }

    /** Spreads the records over a few commits, so that what follows finds work that is committed and work that is not. */
    private void trickle(List<ProducerRecord<String, String>> records) {
        for (int slice = 0; slice < SLICES; slice++) {
            broker.write(records.subList(records.size() * slice / SLICES, records.size() * (slice + 1) / SLICES));
            LockSupport.parkNanos(BETWEEN_SLICES.toNanos());
        }
    }

    private void drain() {
        await("the drain", () -> areReady(phase) && progress.isDrained() && isSettled() && areReady(phase));
    }

    private void startMissing() {
        for (int i = 0; i < script.instances(); i++) {
            if (!instances.containsKey(i)) {
                String name = app.id + "-" + folder.getFileName() + starts++;
                Started started = new Started(name, wave.workers.get(library, fate(i)));
                started.worker().ask("start", name, app.seed, broker.bootstrap, folder.resolve("state" + i));
                instances.put(i, started);
            }
        }
    }

    /** What the script does to an instance before all stop. */
    private Fate fate(int instance) {
        for (Step step :
                IntStream.range(phase + 1, Phases.COUNT).mapToObj(script::at).toList()) {
            if (step == Step.SWAP || step == Step.RESTART_ALL) {
                break;
            } else if (step.pauses(instance) || step.kills(instance)) {
                return step.pauses(instance) ? Fate.PAUSED : Fate.KILLED;
            }
        }
        return Fate.STEADY;
    }

    private void stop(IntPredicate chosen) {
        var stops = List.copyOf(instances.keySet()).stream()
                .filter(chosen::test)
                .map(instances::remove)
                .map(started ->
                        CompletableFuture.supplyAsync(() -> started.worker().ask("stop", started.name()), Wave.THREADS))
                .toList();
        stops.forEach(stop -> uncommitted |= Boolean.parseBoolean(stop.join()));
    }

    private boolean areReady(int loadedPhase) {
        return instances.values().stream()
                .allMatch(started -> Boolean.parseBoolean(started.worker().ask("ready", started.name(), loadedPhase)));
    }

    /** Whether the group consists of the running instances, and no partition is on its way from one to another. */
    private boolean isSettled() {
        ConsumerGroupDescription group = broker.group(app);
        int assigned = group.members().stream()
                .mapToInt(member -> member.assignment().topicPartitions().size())
                .sum();
        return group.groupState() == GroupState.STABLE
                && group.members().size() == instances.size() * app.threads
                && instances.values().stream().allMatch(started -> members(group, started) == app.threads)
                && assigned == progress.sourcePartitions();
    }

    private long members(ConsumerGroupDescription group, Started started) {
        return group.members().stream()
                .map(MemberDescription::clientId)
                .filter(client -> client.startsWith(started.name() + "-"))
                .count();
    }

    private void await(String what, Callable<Boolean> condition) {
        try {
            Awaitility.await()
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(LOOK_EVERY)
                    .atMost(PATIENCE)
                    .until(condition);
        } catch (ConditionTimeoutException e) {
            String lag = progress == null
                    ? ""
                    : "; uncommitted: " + progress.lag() + "; group "
                            + broker.group(app).groupState();
            throw new IllegalStateException("waited " + PATIENCE + " for " + what + lag + "; " + states(), e);
        }
    }

    /** Leaves out the workers that may be paused. */
    private List<String> states() {
        return instances.keySet().stream()
                .filter(i -> fate(i) == Fate.STEADY && !script.at(phase).pauses(i))
                .map(instances::get)
                .map(started -> started.worker().ask("describe", started.name()))
                .toList();
    }

    private void cleanUp() {
        if (script.pauses()) {
            wave.pause.leave();
        }
        if (script.kills()) {
            wave.kill.leave();
        }
        if (progress != null) {
            progress.close();
        }
        try {
            stop(ALL);
        } catch (RuntimeException e) {
            // Only a run that has failed has instances left, and its first failure is the one to report.
            System.out.println("oracle: " + app.id + " did not stop cleanly after its failure");
        }
    }
}
