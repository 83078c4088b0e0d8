package io.ottla.actors.controller.singleton;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.RequestParts;
import io.ottla.actors.controller.state.ControllerDecisions;
import io.ottla.actors.controller.state.liveness.LivenessTiming;
import io.ottla.actors.journal.JournalSession;
import io.ottla.actors.journal.NewerJournalException;
import io.ottla.actors.journal.NodeStopsException;
import io.ottla.actors.journal.QuorumJournal;
import io.ottla.actors.journal.SupersededException;
import io.ottla.actors.membership.PeerProbe;
import io.ottla.actors.remote.ClusterGate;
import io.ottla.limits.retry.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The cluster singleton. It takes the journal over and runs the {@link MetadataWriter} in that session (safety rules
 * C1, C2). It never stops itself, because Akka does not restart a stopped singleton. If a child stops, it takes over
 * again. If it throws, it restarts and recovers from the journal.
 *
 * <p>Commands that come while the writer is busy are collected, and written together (C4).
 */
public final class ControllerGuardian extends AbstractBehavior<Controller.Command> {
    /** More commands than this do not wait: they are refused at once, and may be sent again. */
    private static final int MAX_WAITING = 10_000;

    private static final Backoff BACKOFF = new Backoff(200, 3_000);
    private static final double BACK_OFF_JITTER = 0.2;

    /** The longest decisions take a few seconds. */
    private static final int STUCK_AFTER_STALLS = 4;

    private static final Duration LOOK_AT_WRITER_EVERY = Duration.ofSeconds(1);

    private final ControllerHost host;
    private final ControllerDecisions decisions;

    private final Consumer<NewerJournalException> endNode;
    private final TimerScheduler<Controller.Command> timers;
    private final QuorumJournal journal;
    private final List<Controller.Command> waiting = new ArrayList<>();
    private final RequestParts parts;
    private long pauseMs;
    private @Nullable ControllerSession session;
    private boolean writerIsFree;
    private long writerBusyMs;
    private boolean nodeStops;
    private boolean journalTooNew;
    private long supersededBy;

    /** Names the newest takeover: what becomes of an earlier one, maybe begun before a restart, does not matter any more. */
    private UUID takeover = UUID.randomUUID();

    private ControllerGuardian(
            ActorContext<Controller.Command> context,
            TimerScheduler<Controller.Command> timers,
            ControllerHost host,
            ControllerDecisions decisions,
            Consumer<NewerJournalException> endNode) {
        super(context);
        context.setLoggerName(ControllerGuardian.class);
        this.endNode = endNode;
        this.host = host;
        this.decisions = decisions;

        this.timers = timers;
        this.journal = QuorumJournal.get(context.getSystem().classicSystem());
        this.parts = new RequestParts(context.getSystem());
        takeOver();
    }

    /**
     * A controller on this node, which decides by these rules.
     *
     * @param probe looks whether a process is gone
     */
    public static Behavior<Controller.Command> create(int nodeId, ControllerDecisions decisions, PeerProbe probe) {
        return create(
                new ControllerHost(
                        nodeId,
                        new ClusterGate(),
                        probe,
                        () -> LivenessTiming.DEFAULT,
                        Set::of,
                        () -> {},
                        BrokerSettings.defaults()),
                decisions,
                newer -> {});
    }

    /** A controller that calls {@code endNode} when it finds that a newer version wrote the journal. */
    public static Behavior<Controller.Command> create(
            ControllerHost host, ControllerDecisions decisions, Consumer<NewerJournalException> endNode) {
        Behavior<Controller.Command> guardian = Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new ControllerGuardian(context, timers, host, decisions, endNode)));
        return Behaviors.supervise(guardian)
                .onFailure(
                        Throwable.class,
                        SupervisorStrategy.restartWithBackoff(
                                Duration.ofMillis(BACKOFF.firstMs()),
                                Duration.ofMillis(BACKOFF.longestMs()),
                                BACK_OFF_JITTER));
    }

    /** The journal is taken over. */
    record TookOver(UUID takeover, JournalSession session) implements Controller.Internal {}

    /** The journal could not be taken over. */
    record TakeOverFailed(UUID takeover, Throwable cause) implements Controller.Internal {}

    /** The writer of this epoch can take the next commands. */
    record WriterIsFree(long epoch) implements Controller.Internal {}

    /** This version cannot replay the journal, so another takeover would not help. */
    record JournalTooNew(NewerJournalException cause) implements Controller.Internal {}

    /** It is time to take over again. */
    record TakeOverAgain() implements Controller.Internal {}

    /** It is time to look whether the writer has finished its commands. */
    record LookAtWriter() implements Controller.Internal {}

    /** The journal's session has ended. */
    record SessionEnded(JournalSession session, RuntimeException cause) implements Controller.Internal {}

    /** Whether the writer that superseded this takeover has gone silent. */
    record MayTakeOver(UUID takeover, boolean answer) implements Controller.Internal {}

    @Override
    public Receive<Controller.Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(TookOver.class, this::onTookOver)
                .onMessage(TakeOverFailed.class, this::onTakeOverFailed)
                .onMessage(SessionEnded.class, this::onSessionEnded)
                .onMessage(JournalTooNew.class, this::onJournalTooNew)
                .onMessage(TakeOverAgain.class, this::onTakeOverAgain)
                .onMessage(MayTakeOver.class, this::onMayTakeOver)
                .onMessage(WriterIsFree.class, this::onWriterIsFree)
                .onMessage(LookAtWriter.class, this::onLookAtWriter)
                .onMessage(Controller.RequestPart.class, this::onRequestPart)
                .onMessage(Controller.MetadataMissing.class, this::onMetadataMissing)
                .onMessage(Controller.DescribeBalance.class, this::onDescribeBalance)
                .onMessage(Controller.BrokerLooksGone.class, this::onBrokerLooksGone)
                .onMessage(
                        Controller.RegisterBroker.class,
                        broker -> host.cluster().isForeign(broker.clusterId()),
                        foreign -> this)
                .onSignal(Terminated.class, this::onEnded)
                .onSignal(PreRestart.class, signal -> refuseWaiting())
                .onSignal(PostStop.class, signal -> refuseWaiting())
                .onAnyMessage(this::onCommand)
                .build();
    }

    private Behavior<Controller.Command> takeOver() {
        supersededBy = 0;
        UUID begun = UUID.randomUUID();
        takeover = begun;
        getContext()
                .pipeToSelf(
                        journal.takeOver(),
                        (taken, failure) ->
                                taken != null ? new TookOver(begun, taken) : new TakeOverFailed(begun, failure));
        return this;
    }

    private Behavior<Controller.Command> onTookOver(TookOver taken) {
        if (!taken.takeover().equals(takeover)) {
            return this;
        }
        JournalSession opened = taken.session();
        getContext()
                .pipeToSelf(
                        journal.ended(opened),
                        (cause, failure) ->
                                new SessionEnded(opened, cause != null ? cause : new IllegalStateException(failure)));
        session = ControllerSession.start(getContext(), host, opened, decisions);
        return this;
    }

    /** The writer may have nothing to write, and would not notice. */
    private Behavior<Controller.Command> onSessionEnded(SessionEnded ended) {
        nodeStops = ended.cause() instanceof NodeStopsException;
        log("the controller has lost the metadata journal: " + ended.cause().getMessage());
        if (ended.cause() instanceof SupersededException superseded) {
            supersededBy = superseded.epoch();
        }
        Optional.ofNullable(session)
                .filter(current -> current.epoch() == ended.session().epoch())
                .ifPresent(current -> getContext().stop(current.writer()));
        return this;
    }

    private Behavior<Controller.Command> onJournalTooNew(JournalTooNew tooNew) {
        journalTooNew = true;
        endNode.accept(tooNew.cause());
        return this;
    }

    /** Two controllers that supersede each other would keep the cluster without one. */
    private Behavior<Controller.Command> onTakeOverAgain(TakeOverAgain again) {
        if (supersededBy == 0) {
            return takeOver();
        }
        UUID superseded = takeover;
        getContext()
                .pipeToSelf(
                        journal.mayTakeOverAfter(supersededBy - 1),
                        (may, failure) -> new MayTakeOver(superseded, Boolean.TRUE.equals(may)));
        return this;
    }

    private Behavior<Controller.Command> onMayTakeOver(MayTakeOver may) {
        if (!may.takeover().equals(takeover)) {
            return this;
        }
        return may.answer() ? takeOver() : retryLater();
    }

    private Behavior<Controller.Command> onWriterIsFree(WriterIsFree free) {
        if (session == null || session.epoch() != free.epoch()) {
            return this;
        }
        writerIsFree = true;
        timers.cancel(LookAtWriter.class);
        pauseMs = 0;
        return handOver();
    }

    private Behavior<Controller.Command> onTakeOverFailed(TakeOverFailed failed) {
        if (!failed.takeover().equals(takeover)) {
            return this;
        }
        getContext().getLog().warn("the controller cannot take over the metadata journal", failed.cause());
        if (failed.cause() instanceof SupersededException superseded) {
            supersededBy = superseded.epoch();
        }
        return retryLater();
    }

    /** One actor of the session has ended, by itself or because the session is over; the others follow it. */
    private Behavior<Controller.Command> onEnded(Terminated ended) {
        ControllerSession current = session;
        if (journalTooNew || current == null || !current.has(ended.getRef())) {
            return this;
        }
        log(ended.getRef().path().name() + " of the controller stopped, taking the journal over again");
        current.end(getContext());
        session = null;
        writerIsFree = false;
        timers.cancel(LookAtWriter.class);
        return retryLater();
    }

    /** What is an alarm while the node runs is in order while it stops. */
    private void log(String event) {
        getContext().getLog().atLevel(nodeStops ? Level.DEBUG : Level.WARN).log(event);
    }

    private Behavior<Controller.Command> retryLater() {
        pauseMs = BACKOFF.nextMs(pauseMs);
        timers.startSingleTimer(new TakeOverAgain(), Duration.ofMillis(pauseMs));
        return this;
    }

    private Behavior<Controller.Command> onRequestPart(Controller.RequestPart part) {
        try {
            return parts.add(part).map(this::onCommand).orElse(this);
        } catch (IllegalArgumentException unreadable) {
            getContext().getLog().warn("the controller was sent a request that it cannot read", unreadable);
            return this;
        }
    }

    private Behavior<Controller.Command> onMetadataMissing(Controller.MetadataMissing missing) {
        if (session != null) {
            session.feed()
                    .tell(new MetadataFeed.BrokerMisses(missing.brokerId(), missing.incarnation(), missing.has()));
        }
        return this;
    }

    private Behavior<Controller.Command> onBrokerLooksGone(Controller.BrokerLooksGone gone) {
        if (session != null) {
            session.watch().tell(new BrokerWatch.LooksGone(gone.brokerId(), gone.incarnation(), gone.witness()));
        }
        return this;
    }

    private Behavior<Controller.Command> onDescribeBalance(Controller.DescribeBalance request) {
        if (session == null) {
            request.refuse(Errors.NOT_CONTROLLER, "The controller is starting; try again.");
        } else {
            session.balancer().tell(new BalanceKeeper.Describe(request));
        }
        return this;
    }

    private Behavior<Controller.Command> onCommand(Controller.Command command) {
        if (waiting.size() < MAX_WAITING) {
            waiting.add(command);
            return handOver();
        }
        if (command instanceof Controller.Request request) {
            request.refuse(Errors.NOT_CONTROLLER, "The controller has too many requests waiting; try again.");
        }
        return this;
    }

    /** Nobody will decide what still waits here. */
    private Behavior<Controller.Command> refuseWaiting() {
        for (Controller.Command command : waiting) {
            if (command instanceof Controller.Request request) {
                request.refuse(Errors.NOT_CONTROLLER, "The controller is restarting; try again.");
            }
        }
        waiting.clear();
        return this;
    }

    private Behavior<Controller.Command> handOver() {
        if (session != null && writerIsFree && !waiting.isEmpty()) {
            session.writer().tell(new MetadataWriter.Decide(List.copyOf(waiting)));
            waiting.clear();
            writerIsFree = false;
            writerBusyMs = 0;
            timers.startTimerWithFixedDelay(LookAtWriter.class, new LookAtWriter(), LOOK_AT_WRITER_EVERY);
        }
        return this;
    }

    /**
     * A writer that stays busy although the voters answer stands still, and only another node can replace its thread (safety rule M11).
     * Counting the looks leaves out pauses of the process.
     */
    private Behavior<Controller.Command> onLookAtWriter(LookAtWriter look) {
        boolean waitsForVoters = session == null || journal.lacksMajority(session.epoch());
        writerBusyMs = waitsForVoters ? 0 : writerBusyMs + LOOK_AT_WRITER_EVERY.toMillis();
        if (writerBusyMs >= STUCK_AFTER_STALLS * host.timing().get().stallMs()) {
            timers.cancel(LookAtWriter.class);
            getContext().getLog().error("the controller has decided nothing for {} s", writerBusyMs / 1_000);
            host.giveWay().run();
        }
        return this;
    }
}
