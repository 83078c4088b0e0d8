package io.ottla.connect.worker;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ottla.clients.RetryPauses;
import io.ottla.connect.definition.HostSettings;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.Assignment;
import io.ottla.connect.state.FailedRuns;
import io.ottla.connect.state.Status;
import io.ottla.connect.state.Target;
import io.ottla.connect.state.Unit;
import io.ottla.connect.task.FailureCause;
import io.ottla.connect.task.TaskMemory;
import io.ottla.parts.worker.Threads;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Supervises one connector or task. It owns the thread that runs the plugin, and never calls the plugin itself. */
final class UnitActor extends AbstractBehavior<UnitActor.Command> {
    private static final Logger log = LoggerFactory.getLogger(UnitActor.class);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);
    private static final Duration OWNERSHIP_RETRY = Duration.ofSeconds(1);

    sealed interface Command {}

    enum Signal implements Command {
        PAUSE,
        RESUME,
        STOP,
        STOP_TIMED_OUT,
        END_PROCESS,
        ABANDON,
        RESTART,
        CHECK_SECRETS,
        REPORT
    }

    private record Entered(Status.State state) implements Command {}

    private record Ended(@Nullable String trace, Optional<String> cause) implements Command {}

    /**
     * What all units of a worker share. Each takes its entry out of {@code earlierRuns}.
     *
     * @param sinkWait how long an abandoned sink task may take to end
     * @param endProcess stops the other units and exits; must not block
     */
    record Environment(
            Message.Start settings,
            RunFactory runs,
            Consumer<Message> node,
            Map<Unit, Message.Runs> earlierRuns,
            Duration sinkWait,
            Runnable endProcess) {}

    private final TimerScheduler<Command> timers;
    private final Environment environment;
    private final Assignment assignment;
    private final RetryPauses backoff;
    private final UnitHistory history = new UnitHistory();
    private final FailedRuns earlierRuns;
    private final TaskMemory memory;
    private final AtomicBoolean checkingSecrets = new AtomicBoolean();
    private @Nullable Run run;
    private long startedMs;
    private boolean paused;
    private boolean starting;
    private boolean stopping;

    private UnitActor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Environment environment,
            Assignment assignment) {
        super(context);
        this.timers = timers;
        this.environment = environment;
        this.assignment = assignment;
        backoff = new RetryPauses(
                environment.settings().backoffMs(), environment.settings().maxBackoffMs());
        earlierRuns = Optional.ofNullable(environment.earlierRuns().remove(assignment.unit()))
                .filter(runs -> runs.belongTo(assignment))
                .map(Message.Runs::failed)
                .orElse(FailedRuns.NONE);
        memory = new TaskMemory(
                Integer.parseInt(environment.settings().properties().getOrDefault(HostSettings.RECORD_ATTEMPTS, "0")),
                earlierRuns,
                this::tellNode);
        paused = assignment.target() == Target.PAUSED;
    }

    static Behavior<Command> create(Environment environment, Assignment assignment) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Signal.REPORT, REPORT_INTERVAL);
            UnitActor actor = new UnitActor(context, timers, environment, assignment);
            return assignment.target() == Target.STOPPED ? actor.enter(Status.State.STOPPED) : actor.begin();
        }));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Signal.class, this::onSignal)
                .onMessage(Entered.class, entered -> {
                    endStartup(true);
                    return enter(entered.state());
                })
                .onMessage(Ended.class, ended -> onEnded(ended.trace(), ended.cause()))
                .onSignal(PostStop.class, signal -> abandon())
                .build();
    }

    private void tellNode(FailedRuns runs, FailedRuns.@Nullable Writing writing) {
        environment
                .node()
                .accept(new Message.Runs(assignment.unit(), assignment.version(), assignment.epoch(), runs, writing));
    }

    /** A task that has ended too many worker processes stays failed in this one. */
    private Behavior<Command> begin() {
        tellNode(earlierRuns, null);
        Optional<String> verdict = memory.verdict();
        if (verdict.isEmpty()) {
            return start(Status.State.UNASSIGNED);
        }
        log.warn("{}: {}", assignment.unit().key(), verdict.get());
        history.failed(earlierRuns.cause(), new TaskMemory.Failure(Optional.empty(), verdict));
        return report();
    }

    private Behavior<Command> onSignal(Signal signal) {
        return switch (signal) {
            case PAUSE, RESUME -> setPaused(signal == Signal.PAUSE);
            case STOP -> stop();
            case ABANDON -> {
                if (run != null) {
                    run.abandon();
                }
                yield this;
            }
            case STOP_TIMED_OUT -> onStopTimedOut();
            case END_PROCESS -> endProcess();
            case RESTART -> start(Status.State.RESTARTING);
            case CHECK_SECRETS -> checkSecrets();
            case REPORT -> report();
        };
    }

    private Behavior<Command> start(Status.State state) {
        ActorRef<Command> self = getContext().getSelf();
        Run attempt = environment.runs().create(assignment, entered -> self.tell(new Entered(entered)));
        if (paused) {
            attempt.pause();
        }
        if (state == Status.State.RESTARTING && attempt instanceof ControlledRun controlled) {
            controlled.markRetry();
        }
        if (attempt instanceof HostedTask task) {
            task.remember(memory);
        }
        run = attempt;
        starting = true;
        startedMs = Threads.nowMs();
        Threads.daemon(
                        environment.runs().threadGroup(assignment.unit()),
                        assignment.unit().key(),
                        () -> execute(attempt, self))
                .start();
        return enter(state);
    }

    /** Runs on the unit's thread. The trace is rendered here, because an exception's methods are plugin code. */
    private void execute(Run attempt, ActorRef<Command> self) {
        String trace = null;
        Optional<String> cause = Optional.empty();
        try {
            environment.runs().execute(assignment.unit(), attempt);
        } catch (Throwable failure) {
            trace = Utils.stackTrace(failure);
            cause = FailureCause.of(failure);
            log.warn("{} failed", assignment.unit().key(), failure);
        } finally {
            self.tell(new Ended(trace, cause));
        }
    }

    private Behavior<Command> onEnded(@Nullable String trace, Optional<String> cause) {
        run = null;
        if (stopping) {
            return Behaviors.stopped();
        }
        if (trace == null) {
            // The task must go back to its stored offset, or could not confirm its ownership. The node withdraws one
            // that has moved.
            timers.startSingleTimer(Signal.RESTART, OWNERSHIP_RETRY);
            return enter(Status.State.UNASSIGNED);
        }
        endStartup(false);
        TaskMemory.Failure failure = memory.failed(cause);
        history.failed(trace, failure);
        failure.verdict()
                .ifPresent(verdict -> log.warn("{}: {}", assignment.unit().key(), verdict));
        if (environment.settings().backoffMs() > 0 && failure.verdict().isEmpty()) {
            timers.startSingleTimer(
                    Signal.RESTART, Duration.ofMillis(backoff.afterFailure(Threads.nowMs() - startedMs)));
        }
        return report();
    }

    /** Config providers are plugin code, so they get a thread. */
    private Behavior<Command> checkSecrets() {
        if (run instanceof HostedTask task && !stopping && checkingSecrets.compareAndSet(false, true)) {
            Threads.daemon(assignment.unit().key() + "-secrets", () -> {
                        try {
                            if (task.hasOldSecrets()) {
                                environment.node().accept(new Message.SecretsChanged(assignment.unit()));
                            }
                        } finally {
                            checkingSecrets.set(false);
                        }
                    })
                    .start();
        }
        return this;
    }

    private void endStartup(boolean succeeded) {
        if (starting) {
            starting = false;
            environment.node().accept(new Message.Startup(assignment.unit(), succeeded));
        }
    }

    private Behavior<Command> setPaused(boolean pause) {
        if (run != null && pause != paused) {
            if (pause) {
                run.pause();
            } else {
                run.resume();
            }
        }
        paused = pause;
        return this;
    }

    private Behavior<Command> stop() {
        if (run == null) {
            return Behaviors.stopped();
        }
        run.stop();
        stopping = true;
        timers.startSingleTimer(
                Signal.STOP_TIMED_OUT, Duration.ofMillis(environment.settings().stopTimeoutMs()));
        return this;
    }

    /** The unit is released when this actor ends. Until then no successor starts, on any node. */
    private Behavior<Command> onStopTimedOut() {
        if (run == null || !run.mayOverwrite()) {
            return Behaviors.stopped();
        }
        run.abandon();
        log.warn(
                "{} did not stop within {} ms and may still write; its successor waits, and the worker process restarts unless it ends within {} s",
                assignment.unit().key(),
                environment.settings().stopTimeoutMs(),
                environment.sinkWait().toSeconds());
        timers.startSingleTimer(Signal.END_PROCESS, environment.sinkWait());
        return this;
    }

    private Behavior<Command> endProcess() {
        log.warn(
                "{} is still blocked in its plugin; the worker process restarts",
                assignment.unit().key());
        environment.endProcess().run();
        return this;
    }

    private Behavior<Command> abandon() {
        if (run != null) {
            run.abandon();
            log.warn(
                    "{} did not stop within {} ms; its thread is abandoned",
                    assignment.unit().key(),
                    environment.settings().stopTimeoutMs());
        }
        return this;
    }

    private Behavior<Command> enter(Status.State state) {
        history.enter(state);
        return report();
    }

    private Behavior<Command> report() {
        environment.node().accept(history.report(assignment.unit(), run));
        return this;
    }
}
