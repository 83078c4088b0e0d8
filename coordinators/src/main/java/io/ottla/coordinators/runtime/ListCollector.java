package io.ottla.coordinators.runtime;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.runtime.state.EntityListing;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.heap.Allowance;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/** Puts the lists of several shards together and answers when the last one has come; any thread. */
final class ListCollector {
    /** A listing, its places in lists, and its part of a response. */
    private static final int LISTING_BYTES = 128;

    private static final long LARGE_BYTES = 1 << 20;

    /** An event loop writes the response after the reply, and does not tell when. */
    private static final Executor ONCE_WRITTEN = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);

    private final Reply<EntityList> reply;
    private final List<EntityListing> entities = new ArrayList<>();
    private Errors error = Errors.NONE;
    private int missing;
    private final AtomicLong taken = new AtomicLong();

    ListCollector(int expected, Reply<EntityList> reply) {
        this.missing = expected;
        this.reply = reply;
        if (expected == 0) {
            reply.complete(new EntityList(error, List.of()));
        }
    }

    /** Takes the list of one shard. The answer has an error if the heap has no room for it. */
    void add(Stream<EntityListing> listings) {
        List<EntityListing> part = listings.toList();
        long bytes = part.stream().mapToLong(ListCollector::bytes).sum();
        if (Allowance.LISTS.tryTake(bytes)) {
            taken.addAndGet(bytes);
            arrived(part, Errors.NONE);
        } else {
            LimitRefusals.COORDINATOR_MEMORY.add();
            arrived(List.of(), Errors.COORDINATOR_NOT_AVAILABLE);
        }
    }

    /** Writing the response copies the name. */
    private static long bytes(EntityListing listing) {
        return (long) LISTING_BYTES + Utils.utf8Length(listing.id());
    }

    /** Takes the answer of one shard. */
    void arrived(List<EntityListing> part, Errors ofShard) {
        synchronized (this) {
            entities.addAll(part);
            error = ofShard == Errors.NONE ? error : ofShard;
            missing--;
            if (missing > 0) {
                return;
            }
        }
        try {
            reply.complete(new EntityList(error, entities));
        } finally {
            long bytes = taken.get();
            Executor when = bytes < LARGE_BYTES ? Runnable::run : ONCE_WRITTEN;
            when.execute(() -> Allowance.LISTS.giveBack(bytes));
        }
    }
}
