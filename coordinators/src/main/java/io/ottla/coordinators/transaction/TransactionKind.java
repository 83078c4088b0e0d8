package io.ottla.coordinators.transaction;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.runtime.CoordinatorKind;
import io.ottla.coordinators.runtime.EntityJournal;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Entity;
import io.ottla.coordinators.transaction.format.TransactionRecordCodec;
import io.ottla.coordinators.transaction.state.MarkersDue;
import io.ottla.coordinators.transaction.state.Transaction;
import io.ottla.coordinators.transaction.state.TransactionCommand;
import io.ottla.coordinators.transaction.state.TransactionLimits;
import io.ottla.coordinators.transaction.state.TransactionRecord;
import io.ottla.limits.heap.HeapShare;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Transactional ids, as the coordinators' runtime sees them.
 *
 * @param limits how long things may take
 * @param batchLimit the largest batch the transaction topic takes now, in bytes
 * @param expiryInterval how often expired ids are looked for (transaction.remove.expired.transaction.cleanup.interval.ms)
 * @param markers has markers written, as the coordinator of one epoch
 */
record TransactionKind(
        TransactionLimits limits, IntSupplier batchLimit, Duration expiryInterval, Reply<MarkersDue> markers)
        implements CoordinatorKind {
    /** Less than the 30 s after which clients give a request up. */
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);

    static TransactionKind from(BrokerSettings settings, IntSupplier batchLimit, Reply<MarkersDue> markers) {
        TransactionLimits limits = new TransactionLimits(
                settings.getInt("transaction.max.timeout.ms"),
                settings.getInt("transactional.id.expiration.ms"),
                settings.getInt("add.partitions.to.txn.retry.backoff.max.ms"));
        return new TransactionKind(
                limits,
                batchLimit,
                Duration.ofMillis(settings.getInt("transaction.remove.expired.transaction.cleanup.interval.ms")),
                markers);
    }

    @Override
    public String entities() {
        return "transactional ids";
    }

    @Override
    public Duration writeTimeout() {
        return WRITE_TIMEOUT;
    }

    @Override
    public HeapShare share() {
        return HeapShare.TRANSACTIONAL_IDS;
    }

    @Override
    public boolean expiresOnLoad() {
        return true;
    }

    @Override
    public int maxBatchBytes() {
        return batchLimit.getAsInt();
    }

    @Override
    public Entity create(String id) {
        return new Transaction(id, limits, markers);
    }

    @Override
    public EntityJournal journal(Entity entity) {
        return new TransactionJournal((Transaction) entity);
    }

    @Override
    public CoordinatorCommand expire(String id) {
        return new TransactionCommand.Expire(id);
    }

    @Override
    public byte[] key(CoordinatorRecord record) {
        return TransactionRecordCodec.key((TransactionRecord) record);
    }

    @Override
    public byte @Nullable [] value(CoordinatorRecord record) {
        return TransactionRecordCodec.value((TransactionRecord) record);
    }

    @Override
    public Optional<CoordinatorRecord> read(
            ByteBuffer key, @Nullable ByteBuffer value, Optional<TransactionalProducer> transaction) {
        return TransactionRecordCodec.read(key, value).map(record -> record);
    }

    @Override
    public CoordinatorRecord transactionEnded(String id, long producerId, boolean committed) {
        throw new IllegalStateException("the transaction topic has a record of " + id + " within a transaction");
    }
}
