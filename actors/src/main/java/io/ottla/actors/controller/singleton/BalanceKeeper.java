package io.ottla.actors.controller.singleton;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ottla.actors.controller.BalanceBoard;
import io.ottla.actors.controller.BrokerLink;
import io.ottla.actors.controller.BrokerLink.Allowance;
import io.ottla.actors.controller.BrokerLink.AskLoad;
import io.ottla.actors.controller.BrokerLink.LoadPiece;
import io.ottla.actors.controller.BrokerLink.PlaceReplicas;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.Controller.BalanceDescribed;
import io.ottla.actors.controller.Controller.DescribeBalance;
import io.ottla.actors.controller.state.BalanceDecisions;
import io.ottla.actors.controller.state.balance.BalanceSettings;
import io.ottla.actors.controller.state.balance.Balancer;
import io.ottla.actors.controller.state.balance.KnownVotes;
import io.ottla.actors.controller.state.balance.Move;
import io.ottla.actors.controller.state.balance.ReportCollector;
import io.ottla.actors.controller.state.balance.Round;
import io.ottla.actors.controller.state.placement.KnownDisks;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.remote.NodeActors;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.actors.time.Uptime;
import io.ottla.balance.BalanceStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs the {@link Balancer} during one writer's session: it asks the brokers for their loads, plans, and hands the orders to the guardian.
 * It is an actor of its own, on the blocking dispatcher, so that a large plan delays no election and no heartbeat.
 */
final class BalanceKeeper extends AbstractBehavior<BalanceKeeper.Command> {
    private static final long QUIET_MS = 30_000;
    private static final long BUSY_MS = 1_000;
    private static final Duration REPORTS_WITHIN = Duration.ofSeconds(3);

    /** Rounds take at most a tenth of the time, however large the cluster is. */
    private static final int REST_PER_WORK = 9;

    private static final int MAX_ASKERS = 100;

    private final ControllerHost host;
    private final long epoch;
    private final TimerScheduler<Command> timers;
    private final ActorRef<Controller.Command> guardian;
    private final ActorRef<LoadPiece> pieces;
    private final BalanceBoard board;
    private final Balancer balancer = new Balancer();

    /** Those who asked for the plan before the current round began. */
    private final List<DescribeBalance> askers = new ArrayList<>();

    private final List<DescribeBalance> laterAskers = new ArrayList<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private BalanceSettings settings;
    private KnownDisks disks = KnownDisks.NONE;
    private Map<Integer, Allowance> allowances = Map.of();
    private @Nullable ReportCollector collecting;
    private long rounds;
    private long restUntilMs;
    private boolean due;
    private List<BalanceStatus.Unmet> unmet = List.of();
    private boolean moving;

    private BalanceKeeper(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ControllerHost host,
            long epoch,
            ActorRef<Controller.Command> guardian) {
        super(context);
        context.setLoggerName(BalanceKeeper.class);
        this.host = host;
        this.epoch = epoch;
        this.timers = timers;
        this.guardian = guardian;
        pieces = context.messageAdapter(LoadPiece.class, Reported::new);
        board = BalanceBoard.of(context.getSystem());
        restUntilMs = Uptime.ms();
        settings = BalanceSettings.of(host.settings(), image);
    }

    /** The balancer of the controller with this epoch. */
    static Behavior<Command> create(ControllerHost host, long epoch, ActorRef<Controller.Command> guardian) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new BalanceKeeper(context, timers, host, epoch, guardian)));
    }

    /** What it is told. */
    sealed interface Command {}

    /** This is the metadata now. */
    record Advanced(MetadataImage image) implements Command {}

    /** A second has passed, in which the processes of these brokers answered. */
    record Observed(Set<Integer> answering, KnownVotes votes) implements Command {}

    /** Somebody wants to see the plan. */
    record Describe(DescribeBalance request) implements Command {}

    private record Reported(LoadPiece piece) implements Command {}

    private record Began(List<Move> moves) implements Command {}

    private enum Timer implements Command {
        NEXT_ROUND,
        REPORTS_OVERDUE
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Advanced.class, this::onAdvanced)
                .onMessage(Observed.class, this::onObserved)
                .onMessage(Describe.class, this::onDescribe)
                .onMessage(Reported.class, this::onReported)
                .onMessage(Began.class, this::onBegan)
                .onMessageEquals(Timer.NEXT_ROUND, this::beginRound)
                .onMessageEquals(Timer.REPORTS_OVERDUE, this::endRound)
                .onSignal(PostStop.class, this::onStop)
                .build();
    }

    private Behavior<Command> onAdvanced(Advanced advanced) {
        boolean changed = !BalanceDecisions.isAsPlanned(advanced.image(), image);
        image = advanced.image();
        balancer.follow(image, Uptime.ms());
        if (changed) {
            settings = BalanceSettings.of(host.settings(), image);
        }
        return changed ? roundSoon() : this;
    }

    private Behavior<Command> onObserved(Observed observed) {
        boolean repairs =
                balancer.observe(image, observed.answering(), observed.votes(), settings.healAfterMs(), Uptime.ms());
        return repairs ? roundSoon() : this;
    }

    private Behavior<Command> onDescribe(Describe describe) {
        if (laterAskers.size() >= MAX_ASKERS) {
            describe.request().refuse(Errors.NOT_CONTROLLER, "Too many wait for the balancer's plan; try again.");
            return this;
        }
        laterAskers.add(describe.request());
        return roundSoon();
    }

    private Behavior<Command> roundSoon() {
        if (!due && collecting == null) {
            scheduleRound(0);
        }
        due = true;
        return this;
    }

    private void scheduleRound(long afterMs) {
        timers.startSingleTimer(Timer.NEXT_ROUND, Duration.ofMillis(Math.max(afterMs, restUntilMs - Uptime.ms())));
    }

    private Behavior<Command> beginRound() {
        due = false;
        askers.addAll(laterAskers);
        laterAskers.clear();
        List<BrokerImage> asked =
                image.brokers().values().stream().filter(BalanceKeeper::reports).toList();
        ReportCollector collector = new ReportCollector(++rounds, image, asked);
        collecting = collector;
        for (BrokerImage broker : asked) {
            Allowance allowance = allowances.getOrDefault(broker.id(), Allowance.NONE);
            tell(broker, new AskLoad(epoch, broker.incarnation(), rounds, image.sequenceNr(), allowance, pieces));
        }
        timers.startSingleTimer(Timer.REPORTS_OVERDUE, REPORTS_WITHIN);
        return collector.isComplete() ? endRound() : this;
    }

    private static boolean reports(BrokerImage broker) {
        return !broker.fenced() && !broker.control().equals(NodeAddress.UNKNOWN);
    }

    private void tell(BrokerImage broker, BrokerLink.FromBalancer message) {
        NodeActors.<BrokerLink.ToNode>at(getContext().getSystem(), broker.control(), BrokerLink.NODE)
                .tell(message);
    }

    private Behavior<Command> onReported(Reported reported) {
        if (collecting == null) {
            return this;
        }
        collecting.add(reported.piece());
        return collecting.isComplete() ? endRound() : this;
    }

    private Behavior<Command> endRound() {
        ReportCollector collected = Objects.requireNonNull(collecting);
        collecting = null;
        timers.cancel(Timer.REPORTS_OVERDUE);
        long beganMs = Uptime.ms();
        boolean busy = false;
        try {
            busy = plan(collected, beganMs);
        } catch (RuntimeException mistake) {
            // A failure here must not end the session, which would stop all decisions.
            getContext().getLog().error("the balancer failed to plan; it tries again", mistake);
            askers.forEach(asker -> asker.refuse(
                    Errors.UNKNOWN_SERVER_ERROR, "The balancer failed; the log of the controller's node says why."));
        }
        askers.clear();
        long nowMs = Uptime.ms();
        restUntilMs = nowMs + REST_PER_WORK * (nowMs - beganMs);
        scheduleRound(due ? 0 : (busy ? BUSY_MS : QUIET_MS));
        return this;
    }

    /** Returns whether the next round should follow soon. */
    private boolean plan(ReportCollector collected, long nowMs) {
        MetadataImage basis = collected.image();
        BalanceSettings ofBasis = BalanceSettings.of(host.settings(), basis);
        KnownDisks reported = disks.with(collected.reports(), basis.brokers().keySet(), ofBasis.highPercent());
        if (!reported.equals(disks)) {
            disks = reported;
            guardian.tell(reported);
        }
        Round round = balancer.round(basis, collected.reports(), ofBasis, nowMs);
        round.directories()
                .forEach((id, replicas) -> basis.liveBroker(id)
                        .ifPresent(broker -> tell(broker, new PlaceReplicas(epoch, broker.incarnation(), replicas))));
        if (!round.orders().isEmpty()) {
            ActorRef<Command> self = getContext().getSelf();
            guardian.tell(new BalanceDecisions.Rebalance(round.orders(), moves -> self.tell(new Began(moves))));
        }
        allowances = round.allowances();
        board.show(Optional.of(round.status()));
        log(round);
        askers.forEach(
                asker -> asker.replyTo().tell(new BalanceDescribed(Errors.NONE, "", Optional.of(round.status()))));
        return round.busy();
    }

    private void log(Round round) {
        Logger log = getContext().getLog();
        round.log().forEach(log::warn);
        BalanceStatus status = round.status();
        boolean starts = !round.orders().start().isEmpty()
                || (!round.directories().isEmpty() && round.orders().repairs().isEmpty());
        if (!moving && starts) {
            log.info("balancing begins: {} moves, {} bytes", status.plannedMoves(), status.bytesRemaining());
            moving = true;
        } else if (moving && !round.busy()) {
            log.info("balancing has ended, with {} moves left", status.plannedMoves());
            moving = false;
        }
        for (BalanceStatus.Unmet goal : status.unmet()) {
            if (unmet.stream().noneMatch(known -> known.goal().equals(goal.goal()))) {
                log.info("the balancer cannot meet the goal '{}': {}", goal.goal(), goal.message());
            }
        }
        unmet = status.unmet();
    }

    private Behavior<Command> onBegan(Began began) {
        balancer.began(began.moves(), Uptime.ms());
        return this;
    }

    private Behavior<Command> onStop(PostStop stop) {
        board.show(Optional.empty());
        Stream.concat(askers.stream(), laterAskers.stream())
                .forEach(asker -> asker.refuse(Errors.NOT_CONTROLLER, "The controller is restarting; try again."));
        return this;
    }
}
