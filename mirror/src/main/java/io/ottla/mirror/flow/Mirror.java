package io.ottla.mirror.flow;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.ottla.mirror.flow.settings.FlowSettings;
import io.ottla.mirror.flow.settings.MirrorFile;
import io.ottla.mirror.flow.settings.Plugins;
import io.ottla.mirror.job.Job;
import io.ottla.mirror.job.JobActor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;

/** The running flows of one MirrorMaker file. It runs users' classes, so it must not be started in a broker's JVM. */
public final class Mirror implements AutoCloseable {
    private static final long HEAP_BYTES_PER_TASK = 192L << 20;
    private static final int STOP_SECONDS = 15;

    private final List<Flow> flows;
    private final ActorSystem<Void> system;

    private Mirror(List<Flow> flows, ActorSystem<Void> system) {
        this.flows = flows;
        this.system = system;
    }

    /**
     * Checks the file and starts its flows. It does not wait for the clusters.
     *
     * @param targets the aliases of the targets that this process serves; empty for all
     * @throws KafkaException if the file is wrong; no cluster has been contacted then
     */
    public static Mirror start(Map<String, String> file, List<String> targets) {
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        List<Flow> flows;
        Thread.currentThread().setContextClassLoader(Plugins.loader(file.getOrDefault("plugin.path", "")));
        try {
            flows = MirrorFile.flows(MirrorFile.resolve(file), targets).stream()
                    .map(Mirror::flow)
                    .toList();
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
        return new Mirror(flows, actors(flows));
    }

    private static Flow flow(FlowSettings settings) {
        new Conversion(settings).close(); // Checks the transforms and converters.
        Flow flow = Flow.of(settings);
        settings.unknownNames()
                .forEach(name -> flow.problems().report("setting " + name, "unknown name: check its spelling"));
        return flow;
    }

    private static ActorSystem<Void> actors(List<Flow> flows) {
        long copying = Math.max(
                1, flows.stream().filter(flow -> flow.settings().copies()).count());
        Runtime runtime = Runtime.getRuntime();
        int maxTasks = (int) Math.max(
                1, Math.min(runtime.availableProcessors(), runtime.maxMemory() / HEAP_BYTES_PER_TASK / copying));
        Behavior<Void> guardian = Behaviors.setup(context -> {
            for (Flow flow : flows) {
                jobs(flow, maxTasks, context.getSystem())
                        .forEach((name, job) -> context.spawnAnonymous(
                                JobActor.create(name, flow.problems(), job), DispatcherSelector.blocking()));
            }
            return Behaviors.empty();
        });
        // A thread for each of the five jobs, and for each task with the three stages of its stream.
        int threads = flows.size() * (5 + 4 * maxTasks);
        return ActorSystem.create(
                guardian,
                "mirror",
                ConfigFactory.load(ConfigFactory.parseMap(Map.of(
                        "akka.actor.provider",
                        "local",
                        "akka.logger-startup-timeout",
                        "60s",
                        "akka.log-dead-letters",
                        "off",
                        "akka.coordinated-shutdown.run-by-jvm-shutdown-hook",
                        "off",
                        "akka.stream.materializer.initial-input-buffer-size",
                        1,
                        "akka.stream.materializer.max-input-buffer-size",
                        1,
                        "akka.actor.default-blocking-io-dispatcher.thread-pool-executor.fixed-pool-size",
                        threads))));
    }

    private static Map<String, Supplier<Job>> jobs(Flow flow, int maxTasks, ActorSystem<?> system) {
        Map<String, Supplier<Job>> jobs = new TreeMap<>();
        jobs.put("heartbeats", () -> new HeartbeatJob(flow));
        if (flow.settings().copies()) {
            jobs.put("status", () -> new StatusJob(flow));
            jobs.put("reach", () -> new ReachJob(flow));
            jobs.put("topics", () -> new TopicJob(flow));
            if (flow.settings().flag("emit.offset-syncs.enabled", true)) {
                jobs.put("checkpoints", () -> new CheckpointJob(flow));
            }
            for (int i = 0; i < Math.min(maxTasks, flow.settings().number("tasks.max", 1)); i++) {
                String name = "task-" + i;
                flow.backlog().expect(name, System.currentTimeMillis());
                jobs.put(name, () -> new CopyJob(flow, name, system));
            }
        }
        return jobs;
    }

    /** For each pair of clusters, its problems in this process by subject. A stall has the subject {@code stalled}. */
    public Map<String, Map<String, String>> status() {
        Map<String, Map<String, String>> status = new TreeMap<>();
        for (Flow flow : flows) {
            Map<String, String> problems = flow.problems().current();
            flow.stall().ifPresent(stall -> problems.put("stalled", "since " + stall.since() + ": " + stall.reason()));
            status.put(flow.settings().name(), problems);
        }
        return status;
    }

    /** While there is a reason, the tasks leave their partitions to the processes that have none. */
    public void cutOff(Optional<String> reason) {
        flows.forEach(flow -> flow.reach().cutOff(reason));
    }

    /** The state of each flow, with its metrics. */
    public List<FlowReport> reports() {
        return flows.stream().map(FlowReport::of).toList();
    }

    /** Blocks until the flows have stopped. */
    public void awaitStop() {
        system.getWhenTerminated().toCompletableFuture().join();
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated()
                .toCompletableFuture()
                .copy()
                .completeOnTimeout(Done.getInstance(), STOP_SECONDS, TimeUnit.SECONDS)
                .join();
        for (Flow flow : flows) {
            flow.metrics().close();
            flow.naming().close();
        }
    }
}
