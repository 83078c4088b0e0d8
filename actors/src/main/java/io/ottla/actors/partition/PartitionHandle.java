package io.ottla.actors.partition;

import akka.actor.typed.ActorRef;
import io.ottla.actors.health.ReplicaWork;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.readers.FollowerSession;
import io.ottla.actors.partition.readers.ReadAheads;
import io.ottla.actors.partition.readers.UnfinishedJobs;
import io.ottla.actors.partition.readers.ViewListener;
import io.ottla.actors.partition.state.RefusedBatches;
import io.ottla.actors.partition.state.mirror.MirrorProgress;
import io.ottla.actors.relay.LedLog;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.LogView;
import io.ottla.storage.ProducerMemory;
import io.ottla.storage.compaction.Cleanable;
import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.repair.LogRepair;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * A replica's handle for the rest of the node: its actor for commands, and its published view for reads.
 *
 * <p>Thread-safe. Only the partition actor publishes views. The node's self-check may mark the replica as superseded, isolated or stalled.
 */
public final class PartitionHandle implements LedLog {
    private static final long URGENT_MS = 1_000;

    private final TopicIdPartition id;
    private final DataWaiters waiters = new DataWaiters(this::view);
    private final ReplicaWork work = new ReplicaWork();
    private volatile RefusedBatches refusedBatches = new RefusedBatches();
    private volatile UnfinishedJobs unfinishedJobs = UnfinishedJobs.NONE;
    private final ReadAheads readAheads = new ReadAheads(Uptime::ms);
    private volatile @Nullable Consumer<Partition.Command> mailbox;
    private volatile @Nullable PartitionView view;
    private volatile @Nullable PartitionLog log;
    private volatile @Nullable Path directory;
    private volatile Set<Path> openingNeeds = Set.of();
    private volatile @Nullable Future future;
    private volatile ViewListener[] listeners = new ViewListener[0];
    private volatile @Nullable LongAdder replicationBytesIn;
    private volatile @Nullable FullDisks fullDisks;
    private volatile long followerLag;
    private volatile @Nullable FollowerStatus followerStatus;
    private volatile @Nullable MirrorProgress mirrorProgress;
    private @Nullable MirrorProgress lastMirrorProgress;
    private volatile boolean everFailed;
    private volatile int supersededBy = -1;
    private volatile boolean isolated;
    private volatile boolean stalled;
    private volatile int stallsBegun;
    private volatile long urgentUntilMs = Long.MIN_VALUE;
    private volatile long urgentBelow;
    private volatile @Nullable StoreAhead storeAhead;

    /** A handle that has neither actor nor view yet. */
    public PartitionHandle(TopicIdPartition id) {
        this.id = id;
    }

    /** Tiered storage has offsets below {@code end} that the metadata does not know. Valid while the tier pointer has this {@code history}. */
    public record StoreAhead(int history, long end) {}

    /** Tells a leader what a listing of the store has shown; null if the store is not ahead. From any thread. */
    public void setStoreAhead(@Nullable StoreAhead found) {
        storeAhead = found;
    }

    @Nullable
    StoreAhead storeAhead() {
        return storeAhead;
    }

    /** The partition this is a replica of. */
    public TopicIdPartition id() {
        return id;
    }

    /** Sends to the partition actor; the order of one sender's commands is kept. */
    public void tell(Partition.Command command) {
        Consumer<Partition.Command> target = mailbox;
        if (target == null) {
            throw new IllegalStateException("partition " + id + " has no actor yet");
        }
        target.accept(command);
    }

    /**
     * Registers a fetch that found too little, without a message to the actor. The waiter is also woken by the next change
     * of role or leader epoch, and when the replica is unreadable. It needs a time-out: a full queue does not take it.
     */
    public void await(Partition.AwaitData await) {
        waiters.add(await, true);
    }

    /**
     * A reply for a command without a time-out. It answers {@code refusal} if the replica {@link #sendsClientsAway} before its actor
     * has answered.
     */
    public <T> Reply<T> untilSentAway(Reply<T> reply, T refusal) {
        ImpatientReply<T> impatient = new ImpatientReply<>(this, reply, refusal);
        impatient.wake();
        return impatient;
    }

    /** Registers a waiter even if the queue is full. For a coordinator shard, of which a partition has only one. */
    void awaitWithoutTimeout(Partition.AwaitData await) {
        waiters.add(await, false);
    }

    /** The published view; null while the log is not open. A superseded leader appears as a follower. */
    public @Nullable PartitionView view() {
        PartitionView current = view;
        return current != null && isSuperseded(current) ? current.resigned() : current;
    }

    /** The view if this replica leads and is not isolated, else null. */
    public @Nullable PartitionView leadingView() {
        PartitionView current = view();
        return current != null && current.leads() && !isolated ? current : null;
    }

    @Override
    public @Nullable LogView logAsLeaderOf(int leaderEpoch) {
        PartitionView current = view();
        return current != null && current.leads() && current.leaderEpoch() == leaderEpoch ? current.log() : null;
    }

    /** For the next second, followers get the records from this node, even if the topic replicates through the store. Any thread. */
    public void markUrgent() {
        boolean was = Uptime.ms() < urgentUntilMs;
        urgentUntilMs = Uptime.ms() + URGENT_MS;
        if (!was) {
            tellListeners();
        }
    }

    /** Like {@link #markUrgent}, and the records below this offset stay so. */
    public void markUrgentBelow(long offset) {
        urgentBelow = offset;
        markUrgent();
    }

    /** Whether a follower at this offset must not wait for the store. */
    public boolean isUrgentAt(long offset) {
        return offset < urgentBelow || Uptime.ms() < urgentUntilMs;
    }

    /** The partition in this metadata; empty if its topic is gone. */
    public Optional<PartitionImage> in(MetadataImage image) {
        return image.topics().topic(id.topicId()).flatMap(topic -> topic.partition(id.partition()));
    }

    /**
     * Records that another replica leads in this epoch, which the actor cannot learn while it waits for its disk (safety rule M11). From
     * now on, readers see no leader here. Returns whether they saw one until now. Call from one thread only.
     */
    public boolean supersede(int leaderEpoch) {
        PartitionView before = view();
        boolean was = isSuperseded();
        supersededBy = leaderEpoch;
        if (!was && isSuperseded()) {
            wakeReaders();
        }
        return before != null && isSuperseded(before);
    }

    /** Whether another replica leads, and the actor has not handled that change yet. It may not even have opened its log. */
    public boolean isSuperseded() {
        PartitionView current = view;
        return current == null ? supersededBy >= 0 && !everFailed : current.leaderEpoch() < supersededBy;
    }

    private boolean isSuperseded(PartitionView published) {
        return published.leads() && published.leaderEpoch() < supersededBy;
    }

    /** Sets whether this leader hears from neither a controller nor its followers (safety rule M12). Call from one thread only. */
    public void setIsolated(boolean isIsolated) {
        if (isolated != isIsolated) {
            isolated = isIsolated;
            wakeReaders();
        }
    }

    /**
     * Sets whether the replica handles no commands in a stalled directory, while the node still has a healthy one (safety rule M11). Call
     * from one thread only.
     */
    public void setStalled(boolean isStalled) {
        int begun = stallsBegun;
        boolean begins = isStalled && !stalled;
        stalled = isStalled;
        if (begins) {
            stallsBegun = begun + 1;
        }
    }

    /** Whether the replica is {@link #setStalled marked} as stalled. */
    public boolean isStalled() {
        return stalled;
    }

    /** A mark for {@link #wasStalledSince}. */
    public int stallMark() {
        int begun = stallsBegun;
        return stalled ? -1 : begun;
    }

    /** Whether it has been stalled at any time since the mark was taken. */
    public boolean wasStalledSince(int mark) {
        return stalled || stallsBegun != mark;
    }

    /** The batches that the node has refused with a retriable error. */
    RefusedBatches refusedBatches() {
        return refusedBatches;
    }

    /** The figures of the log's producers, once the log is open. */
    public Optional<ProducerMemory> producers() {
        return Optional.ofNullable(log).map(PartitionLog::producerMemory);
    }

    /** Whether the replica is superseded or isolated. Requests should then fail at once instead of waiting for it. */
    public boolean sendsClientsAway() {
        return isolated || isSuperseded();
    }

    /**
     * The time since the last request of the follower's fetch session that has this partition; {@link Long#MAX_VALUE} without such a
     * session.
     */
    public long followerSilenceMs(int follower, long nowMs) {
        long silenceMs = Long.MAX_VALUE;
        for (ViewListener listener : listeners) {
            if (listener instanceof FollowerSession session && session.follower() == follower) {
                silenceMs = Math.min(silenceMs, nowMs - session.heardAtMs());
            }
        }
        return silenceMs;
    }

    /** Whether this follower has reported a log start above the offset. Its retention may be ahead of its leader's. */
    public boolean followerHasDeleted(int follower, long offset) {
        return Arrays.stream(listeners)
                .anyMatch(listener -> listener instanceof FollowerSession session
                        && session.follower() == follower
                        && session.logStartOffset() > offset);
    }

    /**
     * The part of the log that is due for compaction; empty if none is, or the topic is not compacted. It looks at sizes, and at the age of
     * records only if the topic's settings require that.
     */
    public Optional<Cleanable> dueForCompaction(long nowMs) {
        PartitionLog current = log;
        if (current == null || !current.config().isCompacted()) {
            return Optional.empty();
        }
        return Optional.of(current.cleanable(nowMs)).filter(found -> found.isDue(current.config()));
    }

    /** Checks and repairs the log on the caller's thread; empty while it is closed or being moved. */
    public Optional<LogRepair> repair(LogRepair.Owner owner, IoThrottle pace) {
        return Optional.ofNullable(log).map(open -> open.repair(owner, pace));
    }

    /** Whether the log's holes cannot be filled, so that it must be copied again (safety rule R11). */
    public boolean needsCopy() {
        return work.isUnfillable() || logConfig().filter(LogConfig::isCompacted).isPresent();
    }

    /** The settings of the log; empty while it is closed or being moved. */
    public Optional<LogConfig> logConfig() {
        return Optional.ofNullable(log).map(PartitionLog::config);
    }

    /** The status of the replica's background jobs. Each job reports its outcome here. */
    public ReplicaWork work() {
        return work;
    }

    /** The reads of records that are not cached. */
    public ReadAheads readAheads() {
        return readAheads;
    }

    /** The log directory that the replica lives in; null before it has an actor. */
    public @Nullable Path directory() {
        return directory;
    }

    /** The log directories whose stall would block this replica. */
    public Set<Path> neededDirectories() {
        Set<Path> needed = new HashSet<>(openingNeeds);
        Optional.ofNullable(directory).ifPresent(needed::add);
        return needed;
    }

    /** Sets the directories that must respond before the log can be opened; empty once it is open. */
    public void setOpeningNeeds(Set<Path> directories) {
        openingNeeds = Set.copyOf(directories);
    }

    /**
     * A copy of the replica on its way to another log directory.
     *
     * @param directory the target directory
     * @param copied supplies the view of the copy, or null before copying has begun
     */
    public record Future(Path directory, Supplier<@Nullable LogView> copied) {}

    /** The replica's copy in another directory while it is moved, else null. */
    public @Nullable Future future() {
        return future;
    }

    /** Whether the log has failed and is not open again. False while it is opened for the first time. */
    public boolean isOffline() {
        return everFailed && view == null;
    }

    /** How many offsets this replica was behind the leader's high watermark after its last fetch; 0 unless it follows. */
    public long followerLag() {
        return followerLag;
    }

    /** How far this replica has copied its source; null unless it leads a mirror. */
    public @Nullable MirrorProgress mirrorProgress() {
        return mirrorProgress;
    }

    /** Binds the actor; once, before the handle is registered. */
    public void bind(ActorRef<Partition.Command> actor) {
        deliverTo(actor::tell);
    }

    void deliverTo(Consumer<Partition.Command> target) {
        mailbox = target;
    }

    /** Notifies the listener of every later view. It may or may not be notified of the current one. */
    public synchronized void listen(ViewListener listener) {
        ViewListener[] more = Arrays.copyOf(listeners, listeners.length + 1);
        more[listeners.length] = listener;
        listeners = more;
    }

    /** Removes the listener. A notification that is under way may still reach it. */
    @SuppressWarnings("ReferenceEquality") // a listener is removed by its identity
    public synchronized void unlisten(ViewListener listener) {
        listeners = Arrays.stream(listeners).filter(each -> each != listener).toArray(ViewListener[]::new);
    }

    void publish(PartitionView next) {
        PartitionView before = view;
        view = next;
        tellListeners();
        if (before != null && before.role() == next.role() && before.leaderEpoch() == next.leaderEpoch()) {
            waiters.wakeDue(next);
        } else {
            waiters.wakeAll();
        }
    }

    void forgetFinishedWaiters() {
        waiters.forgetFinished();
    }

    void setMirrorProgress(@Nullable MirrorProgress progress) {
        mirrorProgress = progress;
        if (progress != null) {
            lastMirrorProgress = progress;
        }
    }

    /** The progress when this replica last led a mirror. For the actor only. */
    Optional<MirrorProgress> lastMirrorProgress() {
        return Optional.ofNullable(lastMirrorProgress);
    }

    void markFailed() {
        everFailed = true;
    }

    void setFollowerLag(long offsets) {
        followerLag = offsets;
    }

    /** Null unless the replica follows a leader. */
    @Nullable
    FollowerStatus followerStatus() {
        return followerStatus;
    }

    void setFollowerStatus(@Nullable FollowerStatus status) {
        followerStatus = status;
    }

    void countReplicationIn(LongAdder nodeTotal) {
        replicationBytesIn = nodeTotal;
    }

    void share(FullDisks disksOfNode, RefusedBatches refusedByNode, UnfinishedJobs jobsOfCluster) {
        fullDisks = disksOfNode;
        refusedBatches = refusedByNode;
        unfinishedJobs = jobsOfCluster;
    }

    /** The offset from which no record expires by its age, because a queue has not finished it. */
    public long keptFrom() {
        return unfinishedJobs.keptFrom(id);
    }

    /** Null until the replica is registered. */
    @Nullable
    FullDisks fullDisks() {
        return fullDisks;
    }

    void countFetched(int bytes) {
        LongAdder nodeTotal = replicationBytesIn;
        if (nodeTotal != null) {
            nodeTotal.add(bytes);
        }
    }

    void livesIn(Path logDirectory) {
        directory = logDirectory;
    }

    void movesTo(@Nullable Future next) {
        future = next;
    }

    void offerForCompaction(PartitionLog open) {
        log = open;
    }

    void withdrawFromCompaction() {
        log = null;
    }

    /** Removes the published view and wakes all readers. */
    void retract() {
        view = null;
        wakeReaders();
    }

    private void wakeReaders() {
        tellListeners();
        waiters.wakeAll();
    }

    private void tellListeners() {
        for (ViewListener listener : listeners) {
            listener.changed();
        }
    }
}
