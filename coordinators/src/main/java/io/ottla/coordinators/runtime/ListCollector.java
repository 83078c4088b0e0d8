package io.ottla.coordinators.runtime;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.runtime.state.EntityListing;
import io.ottla.limits.Allowance;
import io.ottla.limits.LimitRefusals;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/** Puts the lists of several shards together and answers when the last one has come; any thread. */
final class ListCollector {
    /** A listing, its places in lists, and its part of a response. */
    private static final int LISTING_BYTES = 128;

    private final Reply<EntityList> reply;
    private final List<EntityListing> entities = new ArrayList<>();
    private Errors error = Errors.NONE;
    private int missing;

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
        if (Allowance.LISTS.tryTake((long) LISTING_BYTES * part.size())) {
            arrived(part, Errors.NONE);
        } else {
            LimitRefusals.COORDINATOR_MEMORY.add();
            arrived(List.of(), Errors.COORDINATOR_NOT_AVAILABLE);
        }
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
            Allowance.LISTS.giveBack((long) LISTING_BYTES * entities.size());
        }
    }
}
