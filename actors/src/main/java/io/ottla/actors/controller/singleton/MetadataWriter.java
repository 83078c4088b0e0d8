package io.ottla.actors.controller.singleton;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.RecoveryFailed;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;
import akka.persistence.typed.javadsl.SignalHandler;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.state.AfterStop;
import io.ottla.actors.controller.state.ClusterLevel;
import io.ottla.actors.controller.state.ControllerDecisions;
import io.ottla.actors.controller.state.EventsAndReply;
import io.ottla.actors.controller.state.ProducerIdRange;
import io.ottla.actors.controller.state.feed.RecentEvents;
import io.ottla.actors.journal.NewerJournalException;
import io.ottla.actors.journal.QuorumJournal;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.mirror.LinkSecrets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The controller's persistent actor: its state is the {@link MetadataImage}, its events are the cluster's metadata. It lives
 * for one journal session; a failed write ends it, and the guardian takes over again.
 */
final class MetadataWriter extends EventSourcedBehavior<MetadataWriter.Command, MetadataEvent, MetadataImage> {
    private static final PersistenceId ID = PersistenceId.ofUniqueId(MetadataImage.PERSISTENCE_ID);
    private static final int SNAPSHOTS_KEPT = 2;

    private final ActorContext<Command> context;
    private final Term term;
    private final ControllerDecisions decisions;

    /** What was replayed last, until the feed has it: brokers that were only told by another controller go on from there. */
    private @Nullable RecentEvents replayed;

    private boolean recovering = true;
    private Map<Integer, String> stalled = Map.of();

    private MetadataWriter(ActorContext<Command> context, Term term, ControllerDecisions decisions) {
        super(ID);
        this.context = context;
        this.term = term;
        this.decisions = decisions;
    }

    /** A writer for this term. */
    static Behavior<Command> create(Term term, ControllerDecisions decisions) {
        return Behaviors.setup(context -> new MetadataWriter(context, term, decisions));
    }

    /**
     * The session a writer lives for.
     *
     * @param nodeId the node it runs on
     * @param epoch the session's epoch
     * @param snapshotEvery after how many events the image is stored as a snapshot; 0 for never
     * @param confirmation asks a majority whether the session still counts (safety rule C3)
     * @param guardian is told when the writer can take more
     * @param feed is told what is committed
     * @param watch is told what is committed
     */
    record Term(
            int nodeId,
            long epoch,
            int snapshotEvery,
            Supplier<CompletionStage<Done>> confirmation,
            ActorRef<Controller.Command> guardian,
            ActorRef<MetadataFeed.Command> feed,
            ActorRef<BrokerWatch.Command> watch) {}

    /** What the guardian tells it. */
    sealed interface Command {}

    /** Decides these commands one after the other and commits all their events in one write. */
    record Decide(List<Controller.Command> commands) implements Command {}

    /** The journal is replayed. */
    record Recovered() implements Command {}

    /** A majority was asked whether the session still counts, for answers that need no write. */
    private record Confirmed(Answers answers, @Nullable Throwable failure) implements Command {}

    /** Commands with what became of each. */
    private record Answers(List<Controller.Command> commands, List<EventsAndReply> verdicts) {}

    @Override
    public MetadataImage emptyState() {
        return MetadataImage.EMPTY;
    }

    @Override
    public EventHandler<MetadataImage, MetadataEvent> eventHandler() {
        return (image, event) -> {
            if (recovering) {
                RecentEvents recent = replayed == null
                        ? MetadataFeed.recentEvents(context.getSystem(), image.sequenceNr())
                        : replayed;
                recent.add(event);
                replayed = recent;
            }
            return MetadataReplay.replay(image, event);
        };
    }

    @Override
    public SignalHandler<MetadataImage> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(
                        RecoveryCompleted.class,
                        (image, completed) -> context.getSelf().tell(new Recovered()))
                .onSignal(
                        RecoveryFailed.class,
                        (image, failed) -> NewerJournalException.in(failed.getFailure())
                                .ifPresent(newer -> term.guardian().tell(new ControllerGuardian.JournalTooNew(newer))))
                .build();
    }

    /** Few are kept: the newest is loaded, the one before it serves if that cannot be read. */
    @Override
    public RetentionCriteria retentionCriteria() {
        return term.snapshotEvery() == 0
                ? RetentionCriteria.disabled()
                : RetentionCriteria.snapshotEvery(term.snapshotEvery(), SNAPSHOTS_KEPT)
                        .withDeleteEventsOnSnapshot();
    }

    @Override
    public CommandHandler<Command, MetadataEvent, MetadataImage> commandHandler() {
        return newCommandHandlerBuilder()
                .forAnyState()
                .onCommand(Recovered.class, this::onRecovered)
                .onCommand(Decide.class, this::onDecide)
                .onCommand(Confirmed.class, this::onConfirmed)
                .build();
    }

    private Effect<MetadataEvent, MetadataImage> onRecovered(MetadataImage image, Recovered recovered) {
        context.getLog()
                .info(
                        "controller of epoch {} on node {}: {} topics at event {}",
                        term.epoch(),
                        term.nodeId(),
                        image.topics().size(),
                        image.sequenceNr());
        RecentEvents recent =
                replayed == null ? MetadataFeed.recentEvents(context.getSystem(), image.sequenceNr()) : replayed;
        recovering = false;
        replayed = null;
        term.feed().tell(new MetadataFeed.Recovered(image, recent));
        List<MetadataEvent> elected = new ArrayList<>();
        elected.add(new MetadataEvent.ControllerElected(term.nodeId(), term.epoch()));
        elected.addAll(ClusterLevel.atElection(image));
        elected.addAll(decisions.recovered(image, term.epoch(), voters(), Instant.now()));
        elected.addAll(ProducerIdRange.drawnIfMissing(image, new SecureRandom()));
        String transport = context.getSystem().settings().config().getString("akka.remote.artery.transport");
        List<MetadataEvent> secret = NodeSecret.atElection(image, transport.equals("tls-tcp"), new SecureRandom());
        elected.addAll(secret);
        elected.addAll(LinkSecrets.reencrypt(image, secret));
        elected.addAll(AfterStop.skips(MetadataReplay.replay(image, elected), Instant.now(), formedAt()));
        return Effect().persist(elected).thenRun(after -> {
            if (ClusterLevel.migrates(image)) {
                context.getLog()
                        .info(
                                "migrated the cluster from format level {} to {}",
                                Feature.storedLevel(image),
                                Feature.storedLevel(after));
            }
            publish(after, elected);
            tellFree();
        });
    }

    /** The first member of a membership has begun it. */
    private Optional<Instant> formedAt() {
        ActorSystem<?> system = context.getSystem();
        boolean first =
                system.settings().config().getString("akka.actor.provider").equals("cluster")
                        && Cluster.get(system).selfMember().upNumber() == 1;
        return first ? Optional.of(Instant.ofEpochMilli(system.startTime())) : Optional.empty();
    }

    private Set<Integer> voters() {
        return QuorumJournal.get(context.getSystem().classicSystem()).knownVoters().stream()
                .flatMap(known -> known.voters().stream())
                .map(VoterAt::nodeId)
                .collect(Collectors.toSet());
    }

    private Effect<MetadataEvent, MetadataImage> onDecide(MetadataImage image, Decide decide) {
        DecidedBatch batch = DecidedBatch.of(image, decide.commands(), decisions::decide, this::logMistake);
        tellOfStalls();
        List<MetadataEvent> events = new ArrayList<>(batch.events());
        if (decide.commands().stream().anyMatch(Controller.Tend.class::isInstance)) {
            events.addAll(AfterStop.running(image, Instant.now()));
        }
        Answers answers = new Answers(decide.commands(), batch.verdicts());
        if (events.isEmpty()) {
            return unchanged(image, answers);
        }
        return Effect().persist(events).thenRun(after -> {
            publish(after, events);
            answer(after, answers);
        });
    }

    private void tellOfStalls() {
        Map<Integer, String> now = decisions.stalledBrokers();
        now.forEach((broker, why) -> {
            if (!stalled.containsKey(broker)) {
                context.getLog().warn("broker {} gives way to the replicas that are well: {}", broker, why);
            }
        });
        stalled.keySet().stream()
                .filter(broker -> !now.containsKey(broker))
                .forEach(broker -> context.getLog().info("broker {} no longer counts as stalled", broker));
        stalled = now;
    }

    /** Never the command as a whole: it may hold secrets, and megabytes. */
    private void logMistake(Controller.Command command, RuntimeException mistake) {
        context.getLog()
                .error(
                        "the controller failed to process a {}",
                        command.getClass().getSimpleName(),
                        mistake);
    }

    /** What is answered without a write might be the word of a controller that has been superseded: a majority is asked first. */
    private Effect<MetadataEvent, MetadataImage> unchanged(MetadataImage image, Answers answers) {
        if (answers.commands().stream().anyMatch(Controller.Request.class::isInstance)) {
            context.pipeToSelf(term.confirmation().get(), (done, failure) -> new Confirmed(answers, failure));
        } else {
            answer(image, answers);
        }
        return Effect().none();
    }

    private Effect<MetadataEvent, MetadataImage> onConfirmed(MetadataImage image, Confirmed confirmed) {
        if (confirmed.failure() == null) {
            answer(image, confirmed.answers());
            return Effect().none();
        }
        context.getLog().warn("the journal session of epoch {} is no longer valid", term.epoch(), confirmed.failure());
        confirmed.answers().commands().forEach(MetadataWriter::refuse);
        return Effect().stop();
    }

    private static void refuse(Controller.Command command) {
        if (command instanceof Controller.Request request) {
            request.refuse(Errors.NOT_CONTROLLER, "This is not the controller any more; try again.");
        }
    }

    private void publish(MetadataImage after, List<MetadataEvent> events) {
        term.feed().tell(new MetadataFeed.Committed(List.copyOf(events), after));
        term.watch().tell(new BrokerWatch.Advanced(after));
    }

    private void answer(MetadataImage image, Answers answers) {
        answers.verdicts().forEach(verdict -> answer(verdict, image.sequenceNr()));
        answers.commands().forEach(this::feedNewcomer);
        tellFree();
    }

    /** Whoever cannot be answered must not keep the others from their answers. */
    private void answer(EventsAndReply verdict, long sequenceNr) {
        try {
            verdict.answer(sequenceNr);
        } catch (RuntimeException unanswerable) {
            context.getLog().error("the controller could not answer a request", unanswerable);
        }
    }

    private void feedNewcomer(Controller.Command command) {
        if (command instanceof Controller.RegisterBroker broker) {
            term.feed().tell(new MetadataFeed.BrokerHas(broker.id(), broker.incarnation(), broker.has()));
        }
    }

    private void tellFree() {
        term.guardian().tell(new ControllerGuardian.WriterIsFree(term.epoch()));
    }
}
