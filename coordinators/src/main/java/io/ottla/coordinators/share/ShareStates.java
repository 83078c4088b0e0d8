package io.ottla.coordinators.share;

import akka.pattern.Patterns;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import io.ottla.actors.config.TopicBatchLimit;
import io.ottla.actors.controller.client.ControllerClient;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.node.vitals.VitalActor;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.runtime.Coordinators;
import io.ottla.coordinators.runtime.EntityList;
import io.ottla.coordinators.share.state.QueueStart;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateCommand;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.limits.logging.AuditLog;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** The way to the stored states of share partitions, on whichever node their coordinators are. Thread-safe. */
public final class ShareStates {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);
    private static final int PARALLEL_CALLS = 64;

    private final OutboundContext node;
    private final ControllerClient controller;
    private final RemoteShares remote;
    private final Coordinators coordinators;
    private final AtomicBoolean creatingTopic = new AtomicBoolean();
    private final StateWrites writes = new StateWrites();

    /**
     * Starts the node's share coordinators; they begin their work with {@link #onElected}.
     *
     * @param remindLeader told of a share partition that owes dead letters while its leader is silent
     */
    public ShareStates(CoordinationContext context, RemoteShares remote, Consumer<SharePartitionId> remindLeader) {
        this.node = context.node();
        this.controller = context.controller();
        this.remote = remote;
        TopicBatchLimit batchLimit = new TopicBatchLimit(ShareStateTopic.NAME, node.settings(), node.metadata());
        Duration writeTimeout = Duration.ofMillis(node.settings().get().getInt("share.coordinator.write.timeout.ms"));
        this.coordinators = Coordinators.create(
                node.system(),
                VitalActor.SHARE_STATES.path(),
                node.nodeId(),
                ShareStateTopic.NAME,
                leaderEpoch -> new ShareStateKind(node.metadata(), batchLimit, writeTimeout, remindLeader),
                node.metadata(),
                context.diskReads(),
                context.clock());
    }

    /** The partition of the state topic whose leader coordinates this key; empty while there is no such topic. */
    public Optional<PartitionImage> partitionOf(String key) {
        return coordinators.partitionOf(key);
    }

    /** Has this node's coordinator carry out a request, or refuse it if another node is responsible. */
    public void callHere(StateRequest request, Reply<StateAnswer> reply) {
        SharePartitionId id = request.id();
        boolean exists = node.metadata()
                .image()
                .topics()
                .topic(id.topicId())
                .flatMap(topic -> topic.partition(id.partition()))
                .isPresent();
        if (exists || request instanceof StateRequest.Delete) {
            coordinators.tell(new StateCommand.Call(
                    request, request instanceof StateRequest.Write ? writes.timed(reply) : reply));
        } else {
            reply.complete(StateAnswer.of(Errors.UNKNOWN_TOPIC_OR_PARTITION));
        }
    }

    /** Where the groups stand whose states are in these partitions of the state topic. Empty unless this node serves them all. */
    public CompletionStage<Optional<List<QueueStart>>> startsHere(List<Integer> partitions) {
        CompletableFuture<EntityList> listed = new CompletableFuture<>();
        coordinators.list(partitions, listed::complete);
        return listed.thenApply(list -> Optional.of(
                        list.entities().stream().map(QueueStart.class::cast).toList())
                .filter(starts -> list.error() == Errors.NONE));
    }

    /** Like {@link #startsHere}, but asks the node that leads these partitions. */
    CompletionStage<Optional<List<QueueStart>>> starts(int leader, List<Integer> partitions) {
        return leader == node.nodeId() ? startsHere(partitions) : remote.queueStarts(leader, partitions);
    }

    /** The writes that this node's coordinators have accepted. */
    public StateWrites writes() {
        return writes;
    }

    /** Sends a request to its coordinator, once. */
    public void call(StateRequest request, Reply<StateAnswer> reply) {
        Optional<PartitionImage> partition = partitionOf(request.id().key());
        if (partition.isEmpty()) {
            reply.complete(StateAnswer.of(withoutTopic(request)));
        } else if (!partition.get().hasLeader()) {
            reply.complete(StateAnswer.of(Errors.COORDINATOR_NOT_AVAILABLE));
        } else if (partition.get().leader() == node.nodeId()) {
            callHere(request, reply);
        } else {
            remote.call(partition.get().leader(), request, reply);
        }
    }

    private Errors withoutTopic(StateRequest request) {
        if (request instanceof StateRequest.Summarize) {
            return Errors.NONE;
        }
        if (creatingTopic.compareAndSet(false, true)) {
            controller
                    .createAutomatically(
                            new AuditLog.Author("Node:" + node.nodeId(), "share groups"),
                            List.of(ShareStateTopic.of(
                                    node.settings().get(), node.metadata().image())),
                            REQUEST_TIMEOUT)
                    .whenComplete((changed, failure) -> creatingTopic.set(false));
        }
        return Errors.COORDINATOR_NOT_AVAILABLE;
    }

    /** Sends the requests, and repeats them for up to ten seconds while their coordinators move. The answers are in their order. */
    public CompletionStage<List<StateAnswer>> callAll(List<StateRequest> requests) {
        long deadlineMs = Uptime.ms() + REQUEST_TIMEOUT.toMillis();
        // Akka's own stage would run the callers' callbacks on Java's common pool.
        return Source.from(requests)
                .mapAsync(PARALLEL_CALLS, request -> callUntil(request, deadlineMs))
                .runWith(Sink.seq(), node.system())
                .thenApplyAsync(answers -> answers, node.system().executionContext());
    }

    private CompletionStage<StateAnswer> callUntil(StateRequest request, long deadlineMs) {
        StateAnswer late = StateAnswer.of(Errors.COORDINATOR_NOT_AVAILABLE);
        long leftMs = deadlineMs - Uptime.ms();
        if (leftMs <= 0) {
            return CompletableFuture.completedFuture(late);
        }
        CompletableFuture<StateAnswer> attempt = new CompletableFuture<>();
        call(request, attempt::complete);
        return attempt.completeOnTimeout(late, leftMs, TimeUnit.MILLISECONDS)
                .thenCompose(answer -> mayPass(request, answer)
                        ? Patterns.after(RETRY_PAUSE, node.system(), () -> callUntil(request, deadlineMs))
                        : CompletableFuture.completedFuture(answer));
    }

    /** A coordinator on another node may learn of a new topic later than this node. */
    private boolean mayPass(StateRequest request, StateAnswer answer) {
        return answer.isTransient()
                || (answer.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION
                        && request instanceof StateRequest.Initialize
                        && node.metadata()
                                .image()
                                .topics()
                                .topic(request.id().topicId())
                                .isPresent());
    }

    /** This node leads a partition of the state topic in this epoch. */
    public void onElected(PartitionHandle partition, int leaderEpoch) {
        coordinators.onElected(partition, leaderEpoch);
    }

    /** This node does not lead that partition of the state topic any more. */
    public void onResigned(int partition) {
        coordinators.onResigned(partition);
    }

    /** Deletes the states of topics that are gone. */
    public void onTopicsDeleted() {
        coordinators.tellAll(StateCommand.Expire::new);
    }
}
