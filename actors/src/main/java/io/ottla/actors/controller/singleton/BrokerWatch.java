package io.ottla.actors.controller.singleton;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ottla.actors.controller.BrokerLink;
import io.ottla.actors.controller.BrokerLink.Heartbeat;
import io.ottla.actors.controller.BrokerLink.HeartbeatAnswer;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.DamagedLog;
import io.ottla.actors.controller.StallReport;
import io.ottla.actors.controller.state.KnownDamage;
import io.ottla.actors.controller.state.KnownStalls;
import io.ottla.actors.controller.state.balance.KnownVotes;
import io.ottla.actors.controller.state.liveness.ClockBook;
import io.ottla.actors.controller.state.liveness.LivenessBook;
import io.ottla.actors.controller.state.liveness.LivenessTiming;
import io.ottla.actors.courier.Courier;
import io.ottla.actors.journal.QuorumJournal;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.journal.state.VoterCandidate;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.remote.NodeActors;
import io.ottla.actors.remote.NodeAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Sends heartbeats to brokers during one writer's session. It asks the guardian to fence silent brokers and unfence
 * returning ones (safety rules M2, M5), because only the writer changes metadata.
 */
final class BrokerWatch extends AbstractBehavior<BrokerWatch.Command> {
    private static final long TEND_EVERY_MS = 1_000;

    private final ControllerHost host;
    private final long epoch;
    private final TimerScheduler<Command> timers;
    private final ActorRef<Controller.Command> guardian;
    private final ActorRef<MetadataFeed.Command> feed;
    private final ActorRef<BalanceKeeper.Command> balancer;
    private final GoneBrokers gone;
    private final ActorRef<HeartbeatAnswer> answers;
    private final Courier courier;
    private final LivenessBook book;
    private final QuorumJournal journal;
    private final VoterDuty voters;
    private final ClockBook clocks = new ClockBook();
    private final LogQuestions questions = new LogQuestions();

    /** The highest level of ottla.version that registered processes have said they read. */
    private final Map<UUID, Integer> reads = new HashMap<>();

    /** The logs with a hole, of each process that has opened all its logs. */
    private final Map<UUID, List<DamagedLog>> damage = new HashMap<>();

    /** What the processes cannot do, as of their last answers. */
    private final Map<UUID, StallReport> stalls = new HashMap<>();

    /** The processes whose last answer said that they cannot serve yet. */
    private final Set<UUID> unready = new HashSet<>();

    private MetadataImage image = MetadataImage.EMPTY;
    private long tendAtMs = nowMs() + TEND_EVERY_MS;

    private BrokerWatch(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ControllerHost host,
            long epoch,
            ActorRef<Controller.Command> guardian,
            ActorRef<MetadataFeed.Command> feed,
            ActorRef<BalanceKeeper.Command> balancer,
            Consumer<List<VoterCandidate>> candidates) {
        super(context);
        context.setLoggerName(BrokerWatch.class);
        this.host = host;
        this.epoch = epoch;
        this.timers = timers;
        this.book = new LivenessBook(host.timing().get());
        this.courier = Courier.get(context.getSystem());
        this.guardian = guardian;
        this.feed = feed;
        this.balancer = balancer;
        this.gone = new GoneBrokers(context, host.nodeId(), host.probe());
        this.journal = QuorumJournal.get(context.getSystem().classicSystem());
        this.voters = new VoterDuty(candidates, journal::decommission);
        this.answers = context.messageAdapter(HeartbeatAnswer.class, Answered::new);
        startTicks();
    }

    private void startTicks() {
        timers.startTimerAtFixedRate(new Tick(), Duration.ofMillis(book.timing().intervalMs()));
    }

    /**
     * A watch of the controller with this epoch on this node.
     *
     * @param candidates is told who is registered, and so may vote in the metadata journal
     */
    static Behavior<Command> create(
            ControllerHost host,
            long epoch,
            ActorRef<Controller.Command> guardian,
            ActorRef<MetadataFeed.Command> feed,
            ActorRef<BalanceKeeper.Command> balancer,
            Consumer<List<VoterCandidate>> candidates) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new BrokerWatch(context, timers, host, epoch, guardian, feed, balancer, candidates)));
    }

    /** What it is told. */
    sealed interface Command {}

    /** This is the metadata now. */
    record Advanced(MetadataImage image) implements Command {}

    /** A broker has found both ports of another closed. */
    record LooksGone(int brokerId, UUID incarnation, int witness) implements Command {}

    /** One of those that were asked whether a process is gone has looked. */
    record Looked(int brokerId, UUID incarnation, boolean byThisNode, boolean gone) implements Command {}

    private record Answered(HeartbeatAnswer answer) implements Command {}

    private record Tick() implements Command {}

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Advanced.class, this::onAdvanced)
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(LooksGone.class, this::onLooksGone)
                .onMessage(Looked.class, this::onLooked)
                .onMessage(Tick.class, this::onTick)
                .build();
    }

    @SuppressWarnings("ReferenceEquality") // metadata is replaced when it changes
    private Behavior<Command> onAdvanced(Advanced advanced) {
        boolean first = image.sequenceNr() == 0;
        boolean brokersChanged = image.brokers() != advanced.image().brokers()
                || image.brokerless() != advanced.image().brokerless();
        image = advanced.image();
        voters.follow(image);
        if (brokersChanged) {
            book.follow(image, nowMs());
            reads.keySet()
                    .retainAll(image.nodes().values().stream()
                            .map(BrokerImage::incarnation)
                            .toList());
            damage.keySet().retainAll(reads.keySet());
            stalls.keySet().retainAll(reads.keySet());
            unready.retainAll(reads.keySet());
            clocks.retain(reads.keySet());
        }
        balancer.tell(new BalanceKeeper.Advanced(image));
        if (first) {
            image.nodes().values().forEach(this::beat);
            gone.lookAtAll(image);
            fenceDowned();
        }
        return this;
    }

    /** A downed node restarts as another incarnation, so its broker gets no new interval (safety rule M2). */
    private void fenceDowned() {
        Set<NodeAddress> downed = host.downed().get();
        image.nodes().values().stream()
                .filter(broker -> downed.contains(broker.control()))
                .forEach(broker -> fence(broker, "its node was downed"));
    }

    private Behavior<Command> onTick(Tick tick) {
        long now = nowMs();
        LivenessTiming timing = host.timing().get();
        if (!timing.equals(book.timing())) {
            book.retime(timing, now);
            startTicks();
        }
        book.tick(now);
        for (int silent : book.silent(now)) {
            BrokerImage broker = image.node(silent).orElse(null);
            if (broker != null) {
                fence(broker, "it has not answered for " + timing.silenceMs() + " ms");
            }
        }
        image.nodes().values().forEach(this::beat);
        questions.due(image, now).forEach(id -> image.node(id).ifPresent(this::askForLogs));
        if (now >= tendAtMs) {
            tendAtMs = now + TEND_EVERY_MS;
            guardian.tell(new KnownStalls(now, timing.stallMs(), stalls));
            guardian.tell(new KnownDamage(damage));
            guardian.tell(new Controller.Tend(now, reads, starting(now)));
            KnownVotes votes = votes();
            guardian.tell(votes);
            balancer.tell(new BalanceKeeper.Observed(book.answering(now), votes));
            if (!image.security().tokens().isEmpty()) {
                long ownMs = System.currentTimeMillis();
                long agreedMs = clocks.timeMs(image.nodes().size(), now).orElse(ownMs);
                guardian.tell(new Controller.RemoveExpiredTokens(Math.min(ownMs, agreedMs)));
            }
        }
        return this;
    }

    private KnownVotes votes() {
        List<Integer> ids = journal.knownVoters().stream()
                .flatMap(known -> known.voters().stream())
                .map(VoterAt::nodeId)
                .toList();
        return new KnownVotes(ids, journal.stuckVoters(), journal.mostVoters());
    }

    private Set<UUID> starting(long now) {
        return book.answering(now).stream()
                .flatMap(id -> image.node(id).stream())
                .map(BrokerImage::incarnation)
                .filter(unready::contains)
                .collect(Collectors.toSet());
    }

    private void askForLogs(BrokerImage broker) {
        NodeActors.<BrokerLink.AskLogs>at(getContext().getSystem(), broker.control(), BrokerLink.NODE)
                .tell(new BrokerLink.AskLogs(broker.incarnation(), guardian.narrow()));
    }

    private Behavior<Command> onLooksGone(LooksGone looks) {
        image.liveNode(looks.brokerId())
                .filter(broker -> broker.incarnation().equals(looks.incarnation()))
                .ifPresent(broker -> gone.suspect(image, broker, looks.witness()));
        return this;
    }

    private Behavior<Command> onLooked(Looked looked) {
        if (gone.confirms(looked)) {
            image.liveNode(looked.brokerId())
                    .filter(broker -> broker.incarnation().equals(looked.incarnation()))
                    .ifPresent(broker -> fence(broker, "its process is gone: both of its ports refuse connections"));
        }
        return this;
    }

    private void beat(BrokerImage broker) {
        if (!broker.control().equals(NodeAddress.UNKNOWN)) {
            ActorRef<Heartbeat> node = NodeActors.at(getContext().getSystem(), broker.control(), BrokerLink.NODE);
            courier.send(
                    node,
                    new Heartbeat(
                            epoch,
                            host.nodeId(),
                            broker.incarnation(),
                            broker.epoch(),
                            broker.fenced(),
                            image.sequenceNr(),
                            BrokerLink.addressee(host.cluster(), broker),
                            clocks.timeMs(image.nodes().size(), nowMs()),
                            journal.stuckVoters(),
                            answers));
        }
    }

    private Behavior<Command> onAnswered(Answered answered) {
        HeartbeatAnswer answer = answered.answer();
        // An answer counts against the broker that was asked, never against the one whose id the other process has.
        answer.asked()
                .filter(asked -> !asked.incarnation().equals(answer.incarnation()))
                .flatMap(asked -> registered(asked.brokerId(), asked.incarnation()))
                .ifPresent(gone -> fence(gone, "another process answers at its address"));
        BrokerImage broker = registered(answer.brokerId(), answer.incarnation()).orElse(null);
        if (broker == null) {
            return this;
        }
        long now = nowMs();
        book.heard(broker.id(), broker.incarnation(), now);
        answer.timeMs().ifPresent(timeMs -> clocks.heard(broker.incarnation(), timeMs, now));
        reads.put(broker.incarnation(), answer.level());
        if (answer.ready()) {
            damage.put(broker.incarnation(), answer.damaged());
            unready.remove(broker.incarnation());
        } else {
            unready.add(broker.incarnation());
        }
        answer.stalls()
                .ifPresentOrElse(
                        report -> stalls.put(broker.incarnation(), report), () -> stalls.remove(broker.incarnation()));
        feed.tell(new MetadataFeed.BrokerHas(broker.id(), broker.incarnation(), answer.has()));
        if (answer.ready()
                && !broker.inControlledShutdown()
                && book.mayServe(broker.id(), broker.incarnation(), answer.has(), now)) {
            guardian.tell(new Controller.BrokerReady(broker.id(), broker.incarnation()));
        }
        return this;
    }

    private Optional<BrokerImage> registered(int id, UUID incarnation) {
        return image.node(id).filter(broker -> broker.incarnation().equals(incarnation));
    }

    private void fence(BrokerImage broker, String why) {
        if (!broker.fenced()) {
            getContext()
                    .getLog()
                    .warn(
                            "fencing {} {}: {}",
                            image.brokerless().containsKey(broker.id()) ? "node" : "broker",
                            broker.id(),
                            why);
            guardian.tell(new Controller.FenceBroker(broker.id(), broker.incarnation(), why));
        }
    }

    /** A clock that never goes back: only differences count. */
    private static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }
}
