package io.ottla.coordinators.delivery;

import io.ottla.actors.health.WarningSource;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.coordinators.share.RemoteShares;
import io.ottla.coordinators.share.ShareStates;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.limits.Shares;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;

/** The way to a node's share sessions, share partitions and share coordinators. Thread-safe. */
public final class ShareDelivery implements WarningSource {
    /** No member has this id. */
    private static final String NO_MEMBER = "";

    final SharePartitions partitions;
    private final DeliveryContext context;
    private final RemoteShares remote;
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
                new ShareCounters(),
                new NamedCounters(),
                node.clock().forStamps());
        this.partitions = new SharePartitions(context);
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

    private void remindLeader(SharePartitionId id) {
        Optional<PartitionImage> partition =
                topicOf(id).flatMap(topic -> topic.partition(id.partition())).filter(PartitionImage::hasLeader);
        if (partition.isPresent() && partition.get().leader() != context.node().nodeId()) {
            remote.remind(partition.get().leader(), id);
        } else {
            resume(id);
        }
    }

    /** Has a share partition write the dead letters that it owes, without any member. Does nothing unless this node leads it. */
    public void resume(SharePartitionId id) {
        topicOf(id)
                .map(topic -> replicas.find(new TopicPartition(topic.name(), id.partition())))
                .filter(replica -> replica.id().topicId().equals(id.topicId()))
                .flatMap(replica -> partitions.take(id, replica, SharePartitions.NODE))
                .ifPresent(handle -> handle.confirm(receipt -> handle.leave(NO_MEMBER)));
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
        partitions.memory.warning().ifPresent(found);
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
