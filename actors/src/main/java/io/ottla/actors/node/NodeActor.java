package io.ottla.actors.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ottla.actors.checking.DamagedReplicas;
import io.ottla.actors.controller.BrokerLink;
import io.ottla.actors.controller.BrokerLink.Heartbeat;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.state.ClusterLevel;
import io.ottla.actors.health.Warnings;
import io.ottla.actors.journal.QuorumJournal;
import io.ottla.actors.membership.state.OlderNodes;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.MetadataUpdate;
import io.ottla.actors.node.vitals.StallDetector;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.remote.NodeActors;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.Uptime;
import io.ottla.limits.level.Capability;
import io.ottla.storage.directory.LogDirectory;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Registers this broker with the controller, applies metadata in order, and runs the replicas assigned to it. */
public final class NodeActor extends AbstractBehavior<NodeActor.Command> {
    private static final Duration ASK_AGAIN = Duration.ofMillis(300);
    private static final Duration MAINTAIN_EVERY = Duration.ofSeconds(1);

    private final NodeIdentity identity;
    private final BrokerParts parts;
    private final ActorRef<Controller.Command> controller;
    private final ControllerContact contact;
    private final Registration registration;
    private final LocalReplicas replicas;
    private final LoadReporter load;
    private final MaintenanceSchedule schedule;
    private final FailedReplicas failedReplicas;
    private final DamagedReplicas damagedReplicas;
    private final TimerScheduler<Command> timers;
    private MetadataImage image = MetadataImage.EMPTY;
    private boolean ending;
    private @Nullable ControlledShutdown leaving;
    private @Nullable StallDetector stoodStill;

    private NodeActor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            NodeIdentity identity,
            BrokerParts parts,
            ActorRef<Controller.Command> controller,
            ControllerContact contact) {
        super(context);
        this.identity = identity;
        this.parts = parts;
        this.controller = controller;
        this.contact = contact;
        this.timers = timers;
        this.registration = new Registration(
                identity,
                NodeActors.own(context.getSystem()),
                controller,
                context.messageAdapter(Controller.BrokerRegistration.class, RegistrationAnswered::new),
                parts.disks());
        this.replicas = new LocalReplicas(context, identity.nodeId(), parts);
        this.load = new LoadReporter(identity, parts);
        this.schedule = new MaintenanceSchedule(parts, Uptime::ms);
        this.failedReplicas = new FailedReplicas(
                identity,
                parts.partitions(),
                controller::tell,
                context.getSystem().ignoreRef());
        this.damagedReplicas = new DamagedReplicas(parts.partitions());
        ActorRef<Command> self = context.getSelf();
        parts.disks().onFailure((directory, cause) -> self.tell(new DirectoryFailed(directory, cause)));
        Warnings warnings = Warnings.of(context.getSystem());
        warnings.add(new ClusterWarnings(
                identity.nodeId(),
                parts,
                contact,
                QuorumJournal.get(context.getSystem().classicSystem())));
        warnings.add(parts.disks()::look);
        warnings.add(new ReplicaWarnings(parts.partitions()));
        timers.startTimerWithFixedDelay(new Maintain(), MAINTAIN_EVERY);
        startRetries();
    }

    /**
     * The actor of a node.
     *
     * @param controller the proxy of the controller, wherever that runs
     * @param contact shared with the actors that hear from the controller
     */
    static Behavior<Command> create(
            NodeIdentity identity,
            BrokerParts parts,
            ActorRef<Controller.Command> controller,
            ControllerContact contact) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new NodeActor(context, timers, identity, parts, controller, contact)));
    }

    /** A command for the node's actor. */
    public sealed interface Command {}

    /**
     * Runs a controlled shutdown, closes every replica, answers with the broker epoch to record, and stops.
     *
     * @param keepersStopped completes when the log cleaner and the log checker have stopped; no replica closes before, because they use its
     *     files
     */
    public record ShutDown(CompletionStage<?> keepersStopped, Reply<Long> done) implements Command {}

    /** The metadata has advanced. */
    record MetadataArrived(MetadataUpdate update) implements Command {}

    /** A heartbeat from the controller has arrived. */
    record HeartbeatSeen(Heartbeat heartbeat) implements Command {}

    /** The newest controller's balancer has sent a request to this process. */
    record BalancerHeard(BrokerLink.FromBalancer message) implements Command {}

    /** The controller wants to compare the logs of partitions without a leader. */
    record LogsAsked(BrokerLink.AskLogs question) implements Command {}

    /** A replica's log is open. */
    record ReplicaOpened(PartitionHandle partition) implements Command {}

    /** A replica cannot use its log any more. */
    record ReplicaFailed(PartitionHandle partition) implements Command {}

    /** The disk of a log directory failed. */
    record DirectoryFailed(LogDirectory directory, Throwable cause) implements Command {}

    /** A replica lives in another log directory now. */
    record ReplicaMoved(PartitionHandle partition, LogDirectory directory) implements Command {}

    /** Moves replicas to other log directories; the reply tells what became of each. */
    record MoveReplicas(Map<TopicPartition, String> wanted, Reply<Map<TopicPartition, Errors>> reply)
            implements Command {}

    /** A replica's actor has stopped. */
    record ReplicaStopped(PartitionHandle partition) implements Command {
        IllegalStateException unexpected() {
            return new IllegalStateException("the actor of " + partition.id() + " stopped before it closed its log");
        }
    }

    /** A replica is closed. */
    record ReplicaClosed(PartitionHandle partition) implements Command {}

    /** The process was paused. The node asks the controller whether it was fenced meanwhile. */
    record StoodStill(StallDetector stallDetector) implements Command {}

    private record RegistrationAnswered(Controller.BrokerRegistration answer) implements Command {}

    private record ShutDownAnswered(Controller.ShutDownProgress answer) implements Command {}

    private record Maintain() implements Command {}

    private record UnforcedWritten(@Nullable Throwable failure) implements Command {}

    /** Registers, and asks for whatever else is not answered yet. */
    record AskAgain() implements Command {}

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(MetadataArrived.class, this::onMetadata)
                .onMessage(HeartbeatSeen.class, this::onHeartbeat)
                .onMessage(BalancerHeard.class, this::onBalancer)
                .onMessage(LogsAsked.class, this::onLogsAsked)
                .onMessage(RegistrationAnswered.class, this::onRegistrationAnswered)
                .onMessage(StoodStill.class, this::onStoodStill)
                .onMessage(ReplicaOpened.class, this::onReplicaOpened)
                .onMessage(ReplicaFailed.class, this::onReplicaFailed)
                .onMessage(ReplicaStopped.class, this::onReplicaStopped)
                .onMessage(DirectoryFailed.class, this::onDirectoryFailed)
                .onMessage(ReplicaMoved.class, this::onReplicaMoved)
                .onMessage(MoveReplicas.class, this::onMoveReplicas)
                .onMessage(AskAgain.class, this::onAskAgain)
                .onMessage(Maintain.class, this::onMaintain)
                .onMessage(UnforcedWritten.class, this::onUnforcedWritten)
                .onMessage(ShutDown.class, this::onShutDown)
                .onMessage(ShutDownAnswered.class, this::onShutDownAnswered)
                .onMessage(ReplicaClosed.class, tooEarly -> this)
                .build();
    }

    /** Messages to the controller can be lost, so they are repeated until they take effect. */
    private Behavior<Command> onAskAgain(AskAgain again) {
        ControlledShutdown shutdown = leaving;
        if (shutdown != null) {
            shutdown.ask();
            return closeIfPossible(shutdown);
        }
        registration.askAgain(image.sequenceNr());
        askToServe();
        if (registration.isAccepted() && parts.serving().isDone()) {
            timers.cancel(AskAgain.class);
        }
        return this;
    }

    /** The retry timer runs only while the node registers, starts or shuts down. */
    private void startRetries() {
        if (!timers.isTimerActive(AskAgain.class)) {
            timers.startTimerWithFixedDelay(AskAgain.class, new AskAgain(), ASK_AGAIN);
        }
    }

    private Behavior<Command> onRegistrationAnswered(RegistrationAnswered answered) {
        Controller.BrokerRegistration answer = answered.answer();
        if (answer.error() == Errors.NONE) {
            stopLeadingIf(answer.fenced(), answer.sequenceNr());
            Optional.ofNullable(stoodStill).ifPresent(detector -> detector.answered(answer.fenced()));
            stoodStill = null;
        }
        registration
                .answered(answer, nowMs(), parts.settings().silenceMs())
                .ifPresent(why -> parts.serving().completeExceptionally(new NodeRefusedException(why)));
        return this;
    }

    private Behavior<Command> onStoodStill(StoodStill stood) {
        getContext().getLog().warn("this process has stalled; checking with the controller before serving");
        stoodStill = stood.stallDetector();
        registration.ask(image.sequenceNr());
        return this;
    }

    private Behavior<Command> onHeartbeat(HeartbeatSeen seen) {
        Heartbeat heartbeat = seen.heartbeat();
        if (!heartbeat.incarnation().equals(identity.incarnation())) {
            registration.lost();
            startRetries();
        } else {
            stopLeadingIf(heartbeat.fenced(), heartbeat.sequenceNr());
        }
        return this;
    }

    private Behavior<Command> onBalancer(BalancerHeard heard) {
        if (heard.message() instanceof BrokerLink.AskLoad question) {
            load.asked(question);
            load.answerIfDue(image.sequenceNr(), replicas);
        } else if (heard.message() instanceof BrokerLink.PlaceReplicas place) {
            replicas.place(place.replicas(), image);
        }
        return this;
    }

    private Behavior<Command> onLogsAsked(LogsAsked asked) {
        if (contact.ready() && !replicas.hasUntoldLoss()) {
            new LogReporter(identity).answer(asked.question(), image, replicas.all(), failedReplicas::isOffline);
        }
        return this;
    }

    /** Stops leading if the controller says that this broker is fenced in metadata that has not arrived yet (safety rule M7). */
    private void stopLeadingIf(boolean fenced, long sequenceNr) {
        if (fenced && sequenceNr > image.sequenceNr() && serves()) {
            replicas.stopLeading();
        }
    }

    private Behavior<Command> onMetadata(MetadataArrived arrived) {
        if (arrived.update() instanceof MetadataUpdate.ImageLoaded loaded) {
            image = loaded.image();
            if (refusesLevel()) {
                return this;
            }
            parts.settings().refresh(image);
            replicas.update(image, loaded, registered().isPresent());
            applied();
        } else if (arrived.update() instanceof MetadataUpdate.EventsCommitted committed) {
            Set<String> deleted = deletedTopics(committed);
            committed.events().forEach(this::replay);
            if (refusesLevel()) {
                return this;
            }
            if (Changes.concernBrokerSettings(committed.events())) {
                parts.settings().refresh(image);
            }
            replicas.update(image, committed, registered().isPresent());
            applied();
            if (!deleted.isEmpty()) {
                parts.topicsDeleted().accept(deleted);
            }
        }
        ControlledShutdown shutdown = leaving;
        return shutdown == null ? this : closeIfPossible(shutdown);
    }

    /** Only a controller of an older version registers a node below the oldest level. The node then opens no log (safety rule M15). */
    private boolean refusesLevel() {
        if (ClusterLevel.migrates(image) && registered().isPresent()) {
            ending = true;
            parts.serving()
                    .completeExceptionally(
                            new NodeRefusedException("an older version of Ottla runs the cluster at format level "
                                    + Feature.storedLevel(image) + ": " + OlderNodes.REMEDY));
            return true;
        }
        return false;
    }

    private void replay(MetadataEvent event) {
        // Events before this process registered may have been counted by the node's previous process.
        if (event instanceof MetadataEvent.PartitionsChanged changed
                && registered().isPresent()) {
            parts.metadata().changeCounts().count(identity.nodeId(), image, changed);
        }
        image = MetadataReplay.replay(image, event);
    }

    private Set<String> deletedTopics(MetadataUpdate.EventsCommitted committed) {
        Set<String> names = new HashSet<>();
        for (MetadataEvent event : committed.events()) {
            if (event instanceof MetadataEvent.TopicDeleted deleted) {
                image.topics().name(deleted.id()).ifPresent(names::add);
            }
        }
        return names;
    }

    private void applied() {
        parts.metadata().publish(image);
        replicas.published(image);
        listUnforced();
        failedReplicas.settle(image);
        load.answerIfDue(image.sequenceNr(), replicas);
        if (registered().isEmpty()) {
            registration.lost();
            startRetries();
        }
        if (serves()) {
            parts.serving().complete(null);
        }
        askToServe();
    }

    private Behavior<Command> onReplicaOpened(ReplicaOpened opened) {
        replicas.opened(opened.partition(), image);
        if (DamagedReplicas.isDamaged(opened.partition())) {
            contact.damaged(damagedReplicas.named());
        }
        if (!replicas.hasUntoldLoss()) {
            failedReplicas.opened(opened.partition(), image);
        }
        askToServe();
        return this;
    }

    private Behavior<Command> onReplicaFailed(ReplicaFailed failed) {
        failedReplicas.add(failed.partition(), image);
        replicas.openingEnded(failed.partition());
        askToServe();
        return this;
    }

    private Behavior<Command> onReplicaStopped(ReplicaStopped stopped) {
        replicas.stopped(stopped);
        return this;
    }

    private Behavior<Command> onDirectoryFailed(DirectoryFailed failed) {
        return directoryFailed(failed.directory(), failed.cause());
    }

    /** Takes a directory offline. If none is left, the node restarts, which shows whether a disk has recovered. */
    private Behavior<Command> directoryFailed(LogDirectory directory, Throwable cause) {
        replicas.directoryFailed(directory, cause);
        if (parts.disks().allFailed() && !ending) {
            ending = true;
            getContext().getLog().error("all log directories have failed; stopping the node");
            getContext().getSystem().terminate();
        }
        return this;
    }

    private Behavior<Command> onReplicaMoved(ReplicaMoved moved) {
        replicas.moved(moved.partition(), moved.directory());
        return this;
    }

    private Behavior<Command> onMoveReplicas(MoveReplicas move) {
        replicas.move(move.wanted(), image).thenAccept(move.reply()::complete);
        return this;
    }

    /** Updates the node's readiness. At startup the node reports it at once, to save time; later its heartbeat answers carry it. */
    private void askToServe() {
        if (replicas.hasUntoldLoss() && replicas.allOpen() && !ending) {
            ending = true;
            getContext().getLog().error("logs lack records that were on disk; restarting to register them as lost");
            getContext().getSystem().terminate();
        }
        boolean ready = leaving == null && registered().isPresent() && replicas.allOpenOrStalled() && !ending;
        contact.ready(ready);
        if (ready && !parts.serving().isDone()) {
            controller.tell(new Controller.BrokerReady(identity.nodeId(), identity.incarnation()));
        }
    }

    private Optional<BrokerImage> registered() {
        return image.node(identity.nodeId())
                .filter(broker -> broker.incarnation().equals(identity.incarnation()));
    }

    private boolean serves() {
        return registered().filter(broker -> !broker.fenced()).isPresent();
    }

    private Behavior<Command> onMaintain(Maintain maintain) {
        schedule.run(replicas);
        replicas.unforced().check();
        listUnforced();
        failedReplicas.tell(image);
        contact.damaged(damagedReplicas.named());
        load.answerIfDue(image.sequenceNr(), replicas);
        if (!replicas.allOpen()) {
            askToServe();
        }
        return this;
    }

    private void listUnforced() {
        if (image.allows(Capability.DURABLE_ELIGIBILITY) && registered().isPresent()) {
            replicas.unforced()
                    .beginWrite()
                    .map(list -> parts.disks().held().unforced().write(identity.incarnation(), list))
                    .ifPresent(
                            write -> getContext().pipeToSelf(write, (done, failure) -> new UnforcedWritten(failure)));
        }
    }

    private Behavior<Command> onUnforcedWritten(UnforcedWritten written) {
        if (written.failure() == null) {
            replicas.unforcedWritten(image);
            listUnforced();
        } else {
            replicas.unforced().notWritten();
        }
        return this;
    }

    private Behavior<Command> onShutDown(ShutDown shutDown) {
        ControlledShutdown shutdown = new ControlledShutdown(
                identity,
                controller,
                getContext().messageAdapter(Controller.ShutDownProgress.class, ShutDownAnswered::new),
                nowMs(),
                serves() && !ControlledShutdown.isLast(image, identity.nodeId()),
                shutDown);
        leaving = shutdown;
        startRetries();
        contact.ready(false);
        ActorRef<Command> self = getContext().getSelf();
        shutDown.keepersStopped().thenRun(() -> self.tell(new AskAgain()));
        return onAskAgain(new AskAgain());
    }

    private Behavior<Command> onShutDownAnswered(ShutDownAnswered answered) {
        ControlledShutdown shutdown = leaving;
        if (shutdown == null) {
            return this;
        }
        shutdown.answered(answered.answer(), nowMs());
        return closeIfPossible(shutdown);
    }

    private Behavior<Command> closeIfPossible(ControlledShutdown shutdown) {
        if (!shutdown.mayClose(image, nowMs())) {
            return this;
        }
        shutdown.fence();
        timers.cancelAll();
        long epoch = registered().map(BrokerImage::epoch).orElse(-1L);
        return Closing.create(getContext(), replicas, () -> shutdown.done().complete(epoch));
    }

    /** A clock that never goes back: only differences count. */
    private static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }
}
