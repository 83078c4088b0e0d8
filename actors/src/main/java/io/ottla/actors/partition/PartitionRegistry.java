package io.ottla.actors.partition;

import io.ottla.actors.partition.readers.UnfinishedJobs;
import io.ottla.actors.partition.state.RefusedBatches;
import io.ottla.actors.partition.state.StalledFollower;
import io.ottla.actors.relay.Relay;
import io.ottla.actors.time.Uptime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The replicas on this node; written by the node actor, read by everyone. */
public final class PartitionRegistry {
    private final MoveRates moveRates = new MoveRates();
    private final ConcurrentMap<TopicPartition, PartitionHandle> handles = new ConcurrentHashMap<>();
    private final LongAdder replicationBytesIn = new LongAdder();
    private final FullDisks fullDisks = new FullDisks(handles.values());
    private final RefusedBatches refusedBatches = new RefusedBatches();

    private volatile int isolatedLeaders;
    private volatile Predicate<PartitionHandle> doubts = _ -> false;
    private volatile Optional<Relay> relay = Optional.empty();
    private volatile UnfinishedJobs unfinishedJobs = UnfinishedJobs.NONE;

    /** The replica of a partition, or null when this node has none. */
    public @Nullable PartitionHandle find(TopicPartition partition) {
        return handles.get(partition);
    }

    /** All replicas on this node, in no order; a live view. */
    public Collection<PartitionHandle> all() {
        return handles.values();
    }

    /** Bytes of records that this node's replicas have fetched from leaders, removed replicas included. */
    public long replicationBytesIn() {
        return replicationBytesIn.sum();
    }

    /** The stalled followers, the longest stalled first. Takes no lock and sends no message. */
    public List<StalledFollower> stalledFollowers() {
        long nowMs = Uptime.ms();
        List<StalledFollower> stalled = new ArrayList<>();
        handles.forEach((partition, handle) -> {
            FollowerStatus status = handle.followerStatus();
            if (status != null) {
                status.stalled(partition, nowMs).ifPresent(stalled::add);
            }
        });
        stalled.sort(Comparator.comparing(StalledFollower::duration).reversed());
        return stalled;
    }

    /** How many leaders hear neither a controller nor their followers (safety rule M12). */
    public int isolatedLeaders() {
        return isolatedLeaders;
    }

    public void setIsolatedLeaders(int count) {
        isolatedLeaders = count;
    }

    /** Whether this leader may have a successor with a longer log (safety rule M7). It must then tell nobody where its log ends. */
    public boolean mayBeReplaced(PartitionHandle leader) {
        return doubts.test(leader);
    }

    /** Sets what decides {@link #mayBeReplaced}. Call it before the node serves. */
    public void setDoubts(Predicate<PartitionHandle> mayBeReplaced) {
        doubts = mayBeReplaced;
    }

    /** The log directories in which replicas have found no space. */
    public FullDisks fullDisks() {
        return fullDisks;
    }

    /** The batches that the node has refused with a retriable error, also for partitions of which it has no replica yet. */
    public RefusedBatches refusedBatches() {
        return refusedBatches;
    }

    public UnfinishedJobs unfinishedJobs() {
        return unfinishedJobs;
    }

    /** Call it before the first replica is added. */
    public void setUnfinishedJobs(UnfinishedJobs jobs) {
        unfinishedJobs = jobs;
    }

    /** Carries the records of these replicas through the store; empty on a node that cannot have a store. */
    public Optional<Relay> relay() {
        return relay;
    }

    /** Call it before the first replica is added. */
    public void setRelay(Relay ofNode) {
        relay = Optional.of(ofNode);
    }

    /** Adds a replica; one with another topic id is replaced. */
    public void add(PartitionHandle handle) {
        handle.countReplicationIn(replicationBytesIn);
        handle.share(fullDisks, refusedBatches, unfinishedJobs);
        handles.put(handle.id().topicPartition(), handle);
    }

    /** Removes a replica if it is the one registered. */
    public void remove(PartitionHandle handle) {
        handles.remove(handle.id().topicPartition(), handle);
    }

    /** The limits of the throttled moves of these replicas. */
    public MoveRates moveRates() {
        return moveRates;
    }
}
