package io.ottla.coordinators.delivery;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.delivery.state.Acquired;
import io.ottla.coordinators.share.state.SharePartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One fetch of a share group's member. It visits its share partitions in turn. If none has anything, it waits in all of them, and the
 * first that gets something answers it. Thread-safe.
 */
public final class ShareFetch {
    private final List<SharePartitionHandle> partitions;
    private final Reply<List<Delivered>> reply;
    private final List<Delivered> results = new ArrayList<>();
    private @Nullable FetchBudget budget;
    private boolean started;
    private boolean waiting;
    private boolean expired;

    /** A fetch from these partitions, in this order. The reply comes on any thread, and must not block. */
    public ShareFetch(List<SharePartitionHandle> partitions, FetchBudget budget, Reply<List<Delivered>> reply) {
        this.partitions = partitions;
        this.budget = budget;
        this.reply = reply;
    }

    /** Begins the first round. Further calls do nothing. */
    public synchronized void start() {
        if (!started) {
            started = true;
            visit(0);
        }
    }

    /** The fetch has waited long enough. It takes whatever there is, however little. */
    public synchronized void expire() {
        FetchBudget left = budget;
        if (left == null) {
            return;
        }
        expired = true;
        boolean choosy = left.minBytes() > 1;
        if (choosy) {
            budget = new FetchBudget(left.demand(), 0, left.maxBytes(), left.first(), left.cut());
        }
        if (waiting) {
            waiting = false;
            visit(choosy ? 0 : partitions.size());
        }
    }

    /** Answers with what it has, unless it is answered already. It acquires nothing afterwards. */
    public synchronized void finish() {
        if (budget != null) {
            budget = null;
            reply.complete(results);
        }
    }

    /** What it may still take; null once it is answered. */
    synchronized @Nullable FetchBudget budget() {
        return budget;
    }

    /** The bytes of the records that were copied out of their batches for it. */
    synchronized int cutBytes() {
        return results.stream()
                .filter(result -> result.cut() != null)
                .mapToInt(Delivered::bytes)
                .sum();
    }

    /** Takes records, unless another partition or the end of the fetch has changed the budget since it was seen. With {@code alone}, it takes no more. */
    synchronized boolean take(FetchBudget seen, boolean alone, Supplier<Delivered> acquisition) {
        if (!seen.equals(budget)) {
            return false;
        }
        Delivered delivered = acquisition.get();
        results.add(delivered);
        budget = seen.after(
                delivered.acquired().stream().mapToInt(Acquired::size).sum(), delivered.bytes());
        if (waiting || alone) {
            finish();
        }
        return true;
    }

    /** A partition cannot deliver. A storage error does not end the wait, because the worker would ask again at once. */
    synchronized void refuse(SharePartitionId id, Errors error) {
        if (budget != null && results.stream().noneMatch(result -> result.id().equals(id))) {
            results.add(Delivered.refused(id, error));
            if (waiting && hasNews()) {
                finish();
            }
        }
    }

    private boolean hasNews() {
        return results.stream().anyMatch(result -> result.error() != Errors.KAFKA_STORAGE_ERROR);
    }

    /** Whether a partition has given it records or an error already. */
    synchronized boolean hasResultOf(SharePartitionId id) {
        return results.stream().anyMatch(result -> result.id().equals(id));
    }

    /** Goes on to the partition at this index, or ends the round. */
    synchronized void visit(int index) {
        FetchBudget left = budget;
        if (left == null) {
            return;
        }
        if (index < partitions.size() && !left.isUsedUp()) {
            partitions.get(index).tell(new SharePartitionActor.Visit(this, index));
        } else if (expired || hasNews() || partitions.isEmpty()) {
            finish();
        } else {
            waiting = true;
        }
    }
}
