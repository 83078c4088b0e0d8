package io.ottla.actors.checking;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.NodeThreads;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.reply.Stages;
import io.ottla.actors.time.ClusterClock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds and repairs the damage in a node's logs (safety rule R11). It runs three kinds of jobs, one of each at a time and each on a
 * thread of its own, so that a slow background check delays no repair.
 */
public final class LogChecker extends AbstractBehavior<LogChecker.Command> {
    private static final String INTERVAL = "ottla.log.check.interval.ms";
    private static final String RATE = "ottla.log.check.bytes.per.second";
    private static final Duration TICK = Duration.ofSeconds(1);

    /** Finding the due segments visits all of them. */
    private static final long LONGEST_STEP_MS = 60_000;

    private static final int STEPS_IN_A_PERIOD = 20;

    private final Node node;
    private final Sweeps sweeps;
    private final Repairs repairs;
    private final Set<Job> running = EnumSet.noneOf(Job.class);
    private long sweptUntilMs;
    private volatile boolean stopped;
    private @Nullable Reply<Boolean> stoppedReply;

    /** What the checker needs of its node. */
    public record Node(
            int id,
            PartitionRegistry partitions,
            MetadataCache metadata,
            Supplier<BrokerSettings> settings,
            OtherReplicas others,
            LogChecks checks,
            ClusterClock clock) {}

    /** What the checker can be told. */
    public sealed interface Command {}

    /** Ends what is under way, without finishing it, then answers and stops. */
    public record Stop(Reply<Boolean> done) implements Command {}

    private record Tick() implements Command {}

    private record Ended(Job job, @Nullable Throwable failure) implements Command {}

    private enum Job {
        REPAIR,
        BACKGROUND,
        REQUESTED
    }

    private LogChecker(ActorContext<Command> context, Node node) {
        super(context);
        this.node = node;
        CheckTools tools = new CheckTools(node.checks(), () -> stopped);
        sweeps = new Sweeps(node.partitions(), tools);
        repairs = new Repairs(node.id(), node.partitions(), node.metadata(), node.others(), tools);
        sweptUntilMs = node.clock().millis();
    }

    /** The checker of this node. */
    public static Behavior<Command> create(Node node) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Tick(), TICK);
            return new LogChecker(context, node);
        }));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Tick.class, tick -> stopped ? this : onTick())
                .onMessage(Ended.class, this::onEnded)
                .onMessage(Stop.class, this::onStop)
                .onSignal(PostStop.class, this::onPostStop)
                .build();
    }

    private Behavior<Command> onTick() {
        List<Runnable> due = running.contains(Job.REPAIR) ? List.of() : repairs.find();
        if (!due.isEmpty()) {
            start(Job.REPAIR, () -> due.forEach(Runnable::run));
        }
        if (!running.contains(Job.REQUESTED)) {
            node.checks()
                    .requested()
                    .filter(check -> !check.isFinished())
                    .ifPresent(check -> start(
                            Job.REQUESTED,
                            () -> sweeps.requested(
                                    check, NodeThreads.of(node.settings().get()).checks())));
        }
        if (!running.contains(Job.BACKGROUND)) {
            sweepIfDue(node.settings().get(), node.clock().millis());
        }
        return this;
    }

    private void sweepIfDue(BrokerSettings settings, long nowMs) {
        long periodMs = settings.getLong(INTERVAL);
        long afterMs = sweptUntilMs;
        if (periodMs == 0 || nowMs < afterMs) {
            sweptUntilMs = nowMs;
        } else if (nowMs - afterMs >= Math.min(LONGEST_STEP_MS, periodMs / STEPS_IN_A_PERIOD)) {
            sweptUntilMs = nowMs;
            CheckSchedule schedule = new CheckSchedule(node.id(), periodMs);
            start(Job.BACKGROUND, () -> sweeps.due(schedule, afterMs, nowMs, settings.getLong(RATE)));
        }
    }

    private void start(Job job, Runnable work) {
        running.add(job);
        getContext().pipeToSelf(CheckTools.onNewThread(work), (_, failure) -> new Ended(job, failure));
    }

    private Behavior<Command> onEnded(Ended ended) {
        running.remove(ended.job());
        Throwable failure = ended.failure();
        if (failure != null && !(Stages.unwrap(failure) instanceof CancellationException)) {
            getContext().getLog().error("checking or repairing a log failed", failure);
        }
        return stopIfIdle();
    }

    private Behavior<Command> onStop(Stop stop) {
        stopped = true;
        stoppedReply = stop.done();
        return stopIfIdle();
    }

    private Behavior<Command> stopIfIdle() {
        if (stoppedReply == null || !running.isEmpty()) {
            return this;
        }
        stoppedReply.complete(true);
        return Behaviors.stopped();
    }

    private Behavior<Command> onPostStop(PostStop signal) {
        stopped = true;
        return this;
    }
}
