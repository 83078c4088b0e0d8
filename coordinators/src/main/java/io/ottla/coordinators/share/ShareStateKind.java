package io.ottla.coordinators.share;

import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.coordinators.runtime.CoordinatorKind;
import io.ottla.coordinators.runtime.EntityJournal;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Entity;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.ShareState;
import io.ottla.coordinators.share.state.StateCommand;
import io.ottla.limits.heap.HeapShare;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The states of share partitions, as the coordinators' runtime sees them.
 *
 * @param batchLimit the largest batch that the state topic takes now, in bytes
 */
record ShareStateKind(
        MetadataCache metadata, IntSupplier batchLimit, Duration writeTimeout, Consumer<SharePartitionId> remindLeader)
        implements CoordinatorKind {
    private static final Duration EXPIRY_INTERVAL = Duration.ofMinutes(5);

    @Override
    public String entities() {
        return "share partitions";
    }

    @Override
    public HeapShare share() {
        return HeapShare.SHARE_PARTITIONS;
    }

    @Override
    public int maxBatchBytes() {
        return batchLimit.getAsInt();
    }

    @Override
    public Duration expiryInterval() {
        return EXPIRY_INTERVAL;
    }

    @Override
    public Entity create(String id) {
        return new ShareState(
                SharePartitionId.parse(id).orElseThrow(),
                topic -> metadata.image().topics().topic(topic).isPresent(),
                remindLeader);
    }

    @Override
    public EntityJournal journal(Entity entity) {
        return () -> {};
    }

    @Override
    public CoordinatorCommand expire(String id) {
        return new StateCommand.Expire(id);
    }

    @Override
    public byte[] key(CoordinatorRecord record) {
        return StateRecordCodec.key(record);
    }

    @Override
    public byte @Nullable [] value(CoordinatorRecord record) {
        return StateRecordCodec.value(record);
    }

    @Override
    public Optional<CoordinatorRecord> read(
            ByteBuffer key, @Nullable ByteBuffer value, Optional<TransactionalProducer> transaction) {
        return StateRecordCodec.read(key, value);
    }

    @Override
    public CoordinatorRecord transactionEnded(String id, long producerId, boolean committed) {
        throw new IllegalStateException("the share state topic has a record of " + id + " within a transaction");
    }
}
