package io.ottla.coordinators.delivery;

import akka.actor.typed.DispatcherSelector;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.share.state.SharePartitionId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The share partitions of this node. One exists while a session holds it, and until it has nothing left to store. Thread-safe. */
final class SharePartitions {
    /** Stands for a principal where the node itself needs a share partition. It is never refused. */
    static final String NODE = "";

    static final String DISPATCHER = "ottla.share-dispatcher";

    final ShareMemory memory = new ShareMemory();
    private final DeliveryContext context;
    private final Map<SharePartitionId, SharePartitionHandle> handles = new ConcurrentHashMap<>();
    private long spawned;

    SharePartitions(DeliveryContext context) {
        this.context = context;
        context.node().system().classicSystem().registerOnTermination(memory::close);
    }

    /** The share partition, for one more session; empty unless the replica leads and the principal has room. */
    synchronized Optional<SharePartitionHandle> take(SharePartitionId id, PartitionHandle replica, String principal) {
        SharePartitionHandle handle = handles.get(id);
        if (handle == null || !handle.lasts()) {
            PartitionView view = replica.leadingView();
            if (view == null || !(principal.equals(NODE) || memory.admits(principal, ShareMemory.PARTITION_BYTES))) {
                return Optional.empty();
            }
            handle = new SharePartitionHandle(id, replica, view.leaderEpoch(), principal);
            handle.bind(context.node()
                    .system()
                    .systemActorOf(
                            SharePartitionActor.create(handle, this, context),
                            "share-partition-" + spawned++,
                            DispatcherSelector.fromConfig(DISPATCHER)));
            memory.add(principal, ShareMemory.PARTITION_BYTES);
            SharePartitionHandle former = handles.put(id, handle);
            if (former != null) {
                memory.add(former.payer, -ShareMemory.PARTITION_BYTES);
            }
        }
        handle.taken++;
        return Optional.of(handle);
    }

    /** Forgets a share partition if every session that took it has left it, and returns whether it did. */
    synchronized boolean forgetIfUnused(SharePartitionHandle handle, long left) {
        if (handle.taken > left) {
            return false;
        }
        if (handles.remove(handle.id, handle)) {
            memory.add(handle.payer, -ShareMemory.PARTITION_BYTES);
        }
        return true;
    }

    /** How many of a share partition's records members hold. */
    long locked(SharePartitionId id) {
        SharePartitionHandle handle = handles.get(id);
        return handle == null || !handle.lasts() ? 0 : handle.locked();
    }

    boolean has(SharePartitionId id) {
        return handles.containsKey(id);
    }

    List<SharePartitionStats> stats() {
        long nowMs = Uptime.ms();
        return handles.values().stream()
                .flatMap(handle -> handle.stats(nowMs).stream())
                .toList();
    }
}
