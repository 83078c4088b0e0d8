package io.ottla.coordinators.delivery;

import io.ottla.actors.health.WarningSource;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.delivery.state.LeaseAnswer;
import io.ottla.coordinators.delivery.state.LeaseCall;
import io.ottla.coordinators.delivery.state.QueueFigures;
import io.ottla.coordinators.share.RemoteShares;
import io.ottla.coordinators.share.ShareStates;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.limits.conventions.KeyWaits;
import io.ottla.limits.conventions.LetterCall;
import io.ottla.limits.fairness.Shares;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** The way to a node's share sessions, share partitions and share coordinators. Thread-safe. */
public final class ShareDelivery implements WarningSource {
    /** No member has this id. */
    private static final String NO_MEMBER = "";

    private static final long KEYS_TIMEOUT_MS = 2_000;

    final SharePartitions partitions;
    private final DeliveryContext context;
    private final RemoteShares remote;
    private final QueueDescriptions descriptions;
    private final LetterDepths depths;
    private final PartitionRegistry replicas;
    private final Map<Key, ShareSession> sessions = new ConcurrentHashMap<>();
    private final NamedCounters topicCounters = new NamedCounters();

    private record Key(String group, String member) {}

    /** The delivery of a node, which reaches other nodes by {@code remote}. It starts no thread until a share partition has work. */
    public ShareDelivery(CoordinationContext node, RemoteShares remote) {
        this.replicas = node.partitions();
        ShareStates states = new ShareStates(node, remote, this::remindLeader);
        this.remote = remote;
        this.context = new DeliveryContext(
                node.node(),
                states,
                new DeadLetterQueues(node, remote),
                new LetterLog(node, remote),
                new ShareCounters(),
                new NamedCounters(),
                node.clock().forStamps());
        this.partitions = new SharePartitions(context);
        this.descriptions = new QueueDescriptions(
                node, states, partitions, group -> context.rules(group).get());
        this.depths = new LetterDepths(
                node.node(), context.letterLog(), group -> context.rules(group).get());
    }

    /** A new session of a member, in the place of its earlier one; empty if the principal has its share of {@code group.share.max.share.sessions}. */
    public synchronized Optional<ShareSession> open(String principal, String group, String member) {
        Key key = new Key(group, member);
        if (!sessions.containsKey(key) && !hasRoom(principal)) {
            return Optional.empty();
        }
        ShareSession session = new ShareSession(principal, group, member, this, context.rules(group));
        ShareSession earlier = sessions.get(key);
        if (earlier != null) {
            session.replace(earlier);
        }
        sessions.put(key, session);
        return Optional.of(session);
    }

    /** A reserve of a quarter is for principals with few sessions (safety rule X3). */
    private boolean hasRoom(String principal) {
        int limit = context.node().settings().get().getInt("group.share.max.share.sessions");
        Shares shares = new Shares(limit, limit / 4);
        if (sessions.size() >= limit) {
            sessions.values().forEach(session -> shares.add(session.principal, 1));
        }
        return shares.hasRoom(principal, 1);
    }

    /** The session of a member. */
    public Optional<ShareSession> session(String group, String member) {
        return Optional.ofNullable(sessions.get(new Key(group, member)));
    }

    void forget(ShareSession session) {
        sessions.remove(new Key(session.group, session.member), session);
        counters().add(ShareCounters.Event.SESSION_EVICTION, 1);
    }

    /** The answers to calls on leases. They hold only without an error. */
    public record Leased(Errors error, List<LeaseAnswer> answers) {}

    /** Decides calls on the leases of a replica that leads. They need no session. The answer comes when they are stored. */
    public void lease(
            String principal,
            SharePartitionId id,
            PartitionHandle replica,
            String member,
            List<LeaseCall> calls,
            Reply<Leased> reply) {
        ask(
                principal,
                id,
                replica,
                done -> new SharePartitionActor.Lease(member, calls, done),
                new Leased(Errors.NOT_LEADER_OR_FOLLOWER, List.of()),
                reply);
    }

    /** The answers to calls on dead letters. They hold only without an error. */
    public record Redriven(Errors error, List<LetterCall.Answer> answers) {}

    /** Decides calls on the dead letters of a replica that leads. The answer comes when they are stored. */
    public void redrive(
            String principal,
            SharePartitionId id,
            PartitionHandle replica,
            List<LetterCall> calls,
            Reply<Redriven> reply) {
        ask(
                principal,
                id,
                replica,
                done -> new SharePartitionActor.Redrive(calls, done),
                new Redriven(Errors.NOT_LEADER_OR_FOLLOWER, List.of()),
                reply);
    }

    /** Holds a share partition, without a session, until it has answered a message. */
    private <T> void ask(
            String principal,
            SharePartitionId id,
            PartitionHandle replica,
            Function<Reply<T>, SharePartitionActor.Command> message,
            T refusal,
            Reply<T> reply) {
        partitions
                .take(id, replica, principal)
                .ifPresentOrElse(
                        handle -> handle.tell(message.apply(answer -> {
                            handle.leave(NO_MEMBER);
                            reply.complete(answer);
                        })),
                        () -> reply.complete(refusal));
    }

    /**
     * Has the leader count a share partition's records. Empty if it cannot, and before the group has begun there.
     *
     * @param added whether it has no state yet, and will begin at its first record
     * @param withKeys whether an ordered share partition is to say what waits for keys; it starts for that
     */
    public CompletionStage<Optional<QueueFigures>> figures(SharePartitionId id, boolean added, boolean withKeys) {
        return otherLeader(id)
                .map(leader -> remote.figures(leader, id, added, withKeys))
                .orElseGet(() -> figuresHere(id, added, withKeys));
    }

    /** Like {@link #figures}, but asks no other node. Empty unless this node leads the partition. */
    public CompletionStage<Optional<QueueFigures>> figuresHere(SharePartitionId id, boolean added, boolean withKeys) {
        return replicaOf(id)
                .map(replica -> descriptions
                        .of(id, replica, added)
                        .thenCompose(found -> withKeys
                                        && found.isPresent()
                                        && found.get().keyWaits().isEmpty()
                                ? addKeys(id, replica, found.get()).thenApply(Optional::of)
                                : CompletableFuture.completedFuture(found)))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    private CompletionStage<QueueFigures> addKeys(SharePartitionId id, PartitionHandle replica, QueueFigures figures) {
        if (figures.waiting() == 0) {
            return CompletableFuture.completedFuture(figures.ordered(KeyWaits.NONE, 0));
        }
        CompletableFuture<QueueFigures> described = new CompletableFuture<>();
        ask(
                SharePartitions.NODE,
                id,
                replica,
                done -> new SharePartitionActor.DescribeKeys(figures, done),
                figures,
                described::complete);
        return described.completeOnTimeout(figures, KEYS_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    /** The partitions with dead letters. */
    public LetterLog letterLog() {
        return context.letterLog();
    }

    /** How many dead letters the queues have. */
    public LetterDepths letterDepths() {
        return depths;
    }

    private void remindLeader(SharePartitionId id) {
        otherLeader(id).ifPresentOrElse(leader -> remote.remind(leader, id), () -> resume(id));
    }

    private Optional<Integer> otherLeader(SharePartitionId id) {
        return topicOf(id)
                .flatMap(topic -> topic.partition(id.partition()))
                .filter(PartitionImage::hasLeader)
                .map(PartitionImage::leader)
                .filter(leader -> leader != context.node().nodeId());
    }

    /** Has a share partition write its dead letters and watch its leases, without any member. Does nothing unless this node leads it. */
    public void resume(SharePartitionId id) {
        replicaOf(id)
                .flatMap(replica -> partitions.take(id, replica, SharePartitions.NODE))
                .ifPresent(handle -> handle.confirm(receipt -> handle.leave(NO_MEMBER)));
    }

    private Optional<PartitionHandle> replicaOf(SharePartitionId id) {
        return topicOf(id)
                .map(topic -> replicas.find(new TopicPartition(topic.name(), id.partition())))
                .filter(replica -> replica.id().topicId().equals(id.topicId()));
    }

    private Optional<TopicImage> topicOf(SharePartitionId id) {
        return context.node().metadata().image().topics().topic(id.topicId());
    }

    /** The stored states. */
    public ShareStates states() {
        return context.states();
    }

    /** The requests to other nodes. */
    public RemoteShares remote() {
        return remote;
    }

    /** What has happened since the node started. */
    public ShareCounters counters() {
        return context.counters();
    }

    /** The fetches and acknowledgements of each topic. */
    public NamedCounters topicCounters() {
        return topicCounters;
    }

    /** The dead letters of each group. */
    public NamedCounters groupCounters() {
        return context.groupCounters();
    }

    /** How many sessions there are. */
    public int sessionCount() {
        return sessions.size();
    }

    /** How many partitions all sessions together fetch from. */
    public long sessionPartitionCount() {
        return sessions.values().stream()
                .mapToLong(ShareSession::partitionCount)
                .sum();
    }

    /** The share partitions that this node leads and that members use or that owe dead letters. Waits for no actor. */
    public List<SharePartitionStats> stats() {
        return partitions.stats();
    }

    @Override
    public void look(long nowMs, Consumer<Finding> found) {
        for (SharePartitionStats stats : stats()) {
            stats.stall()
                    .ifPresent(stall -> found.accept(new Finding(
                            WarningKind.STALLED_QUEUE,
                            stats.partition() + " in group " + stats.group(),
                            stats.partition(),
                            stall.reason(),
                            nowMs - stall.sinceMs())));
        }
    }
}
