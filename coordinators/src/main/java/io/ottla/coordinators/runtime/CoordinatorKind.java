package io.ottla.coordinators.runtime;

import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.coordinators.runtime.format.MalformedRecordException;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Entity;
import io.ottla.limits.heap.HeapShare;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Plugs one kind of coordinator into the runtime. A shard reads the settings when its term begins. */
public interface CoordinatorKind {
    /** What its entities are called in the broker's log, in the plural. */
    String entities();

    /** The share of the heap that its entities take. */
    HeapShare share();

    /** Whether a new shard looks for expired entities at once, and not only after the first interval. */
    default boolean expiresOnLoad() {
        return false;
    }

    /** Whether its entities keep what has expired until the heap is under pressure. */
    default boolean keepsExpired() {
        return false;
    }

    /** How long somebody waits for a write before being told to try again. */
    Duration writeTimeout();

    /** The largest batch its topic takes now, in bytes. */
    int maxBatchBytes();

    /** How often expired entities are looked for. */
    Duration expiryInterval();

    /** An entity that nobody knows yet. */
    Entity create(String id);

    /** Has what becomes of an entity told to the broker's log. */
    EntityJournal journal(Entity entity);

    /** The command that has an entity forget what has expired. */
    CoordinatorCommand expire(String id);

    /** The key of a record. */
    byte[] key(CoordinatorRecord record);

    /** The value of a record; null for one that forgets. */
    byte @Nullable [] value(CoordinatorRecord record);

    /**
     * Reads a record; empty for one of a kind that is not known here.
     *
     * @param transaction the producer in whose transaction it was written
     * @throws MalformedRecordException if it is of a known kind and damaged
     */
    Optional<CoordinatorRecord> read(
            ByteBuffer key, @Nullable ByteBuffer value, Optional<TransactionalProducer> transaction);

    /** What an entity replays when a transaction ends in which records of it were written. */
    CoordinatorRecord transactionEnded(String id, long producerId, boolean committed);
}
