package io.ottla.coordinators.group;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.coordinators.group.format.GroupRecordCodec;
import io.ottla.coordinators.group.state.Group;
import io.ottla.coordinators.group.state.GroupCommand;
import io.ottla.coordinators.group.state.GroupLimits;
import io.ottla.coordinators.group.state.GroupRecord;
import io.ottla.coordinators.group.state.OlderOffsets;
import io.ottla.coordinators.group.state.SeparateContexts;
import io.ottla.coordinators.runtime.CoordinatorKind;
import io.ottla.coordinators.runtime.EntityJournal;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Entity;
import io.ottla.limits.heap.HeapShare;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Groups, as the coordinators' runtime sees them.
 *
 * @param limits what a group may cost and how long things take
 * @param surroundings what consumer groups find around them
 * @param others what other kinds of groups find around them
 * @param batchLimit the largest batch the offsets topic takes now, in bytes
 * @param writeTimeout how long somebody waits for a write (offsets.commit.timeout.ms)
 * @param expiryInterval how often expired offsets are looked for (offsets.retention.check.interval.ms)
 * @param older which offsets stay beyond their retention
 */
record GroupKind(
        GroupLimits limits,
        ConsumerSurroundings surroundings,
        SeparateContexts others,
        RebalanceCounts rebalances,
        IntSupplier batchLimit,
        Duration writeTimeout,
        Duration expiryInterval,
        OlderOffsets older)
        implements CoordinatorKind {
    static GroupKind from(
            BrokerSettings settings,
            ConsumerSurroundings surroundings,
            SeparateContexts others,
            RebalanceCounts rebalances,
            IntSupplier batchLimit,
            OlderOffsets older) {
        GroupLimits limits = new GroupLimits(
                settings.getInt("group.min.session.timeout.ms"),
                settings.getInt("group.max.session.timeout.ms"),
                settings.getInt("group.max.size"),
                batchLimit.getAsInt(),
                settings.getInt("group.initial.rebalance.delay.ms"),
                settings.getInt("offset.metadata.max.bytes"),
                settings.offsetsRetentionMs());
        return new GroupKind(
                limits,
                surroundings,
                others,
                rebalances,
                batchLimit,
                Duration.ofMillis(settings.getInt("offsets.commit.timeout.ms")),
                Duration.ofMillis(settings.getLong("offsets.retention.check.interval.ms")),
                settings.isSet("offsets.retention.minutes") ? OlderOffsets.EXPIRE : older);
    }

    @Override
    public String entities() {
        return "groups";
    }

    @Override
    public HeapShare share() {
        return HeapShare.GROUPS;
    }

    @Override
    public boolean keepsExpired() {
        return !older.equals(OlderOffsets.EXPIRE);
    }

    @Override
    public int maxBatchBytes() {
        return batchLimit.getAsInt();
    }

    @Override
    public Entity create(String id) {
        return new Group(id, limits, surroundings.of(id), others);
    }

    @Override
    public EntityJournal journal(Entity entity) {
        return new GroupJournal((Group) entity, rebalances);
    }

    @Override
    public CoordinatorCommand expire(String id) {
        return new GroupCommand.Expire(id, older);
    }

    @Override
    public byte[] key(CoordinatorRecord record) {
        return GroupRecordCodec.key(record);
    }

    @Override
    public byte @Nullable [] value(CoordinatorRecord record) {
        return GroupRecordCodec.value(record);
    }

    @Override
    public Optional<CoordinatorRecord> read(
            ByteBuffer key, @Nullable ByteBuffer value, Optional<TransactionalProducer> transaction) {
        return GroupRecordCodec.read(key, value).map(record -> in(transaction, record));
    }

    /** An offset committed in a transaction is pending until the transaction ends. */
    private static CoordinatorRecord in(Optional<TransactionalProducer> transaction, CoordinatorRecord record) {
        if (transaction.isPresent() && record instanceof GroupRecord.OffsetCommitted committed) {
            return new GroupRecord.OffsetPending(
                    committed.groupId(), committed.partition(), committed.offset(), transaction.get());
        }
        return record;
    }

    @Override
    public CoordinatorRecord transactionEnded(String id, long producerId, boolean committed) {
        return new GroupRecord.TransactionEnded(id, producerId, committed);
    }
}
