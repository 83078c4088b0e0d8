package io.ottla.coordinators.runtime;

import akka.actor.typed.ActorRef;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.limits.heap.Tally;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One term of a coordinator: its partition and leader epoch.
 *
 * @param partition the partition of the coordinator's topic
 * @param leaderEpoch the epoch that its appends carry
 * @param kind what is coordinated, with its settings as they were when the term began
 * @param tally what its entities take of the heap; it is closed when the term ends
 * @param overloaded whether the node has more shards than it keeps room for
 * @param moments tells the time
 * @param blocking runs what may wait for the disk
 * @param over told of the shard, once, when it has given the term up
 */
record ShardTerm(
        PartitionHandle partition,
        int leaderEpoch,
        CoordinatorKind kind,
        Tally tally,
        BooleanSupplier overloaded,
        Moments moments,
        Executor blocking,
        Consumer<ActorRef<CoordinatorShard.Command>> over) {
    /** The partition's view, or null when the term is over. */
    @Nullable
    PartitionView view() {
        PartitionView view = partition.leadingView();
        return view != null && view.leaderEpoch() == leaderEpoch ? view : null;
    }

    /** Whether the partition still says leader of this epoch (safety rule G2). */
    boolean lasts() {
        return view() != null;
    }
}
