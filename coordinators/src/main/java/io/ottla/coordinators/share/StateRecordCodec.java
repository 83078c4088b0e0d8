package io.ottla.coordinators.share;

import io.ottla.coordinators.runtime.format.FieldReader;
import io.ottla.coordinators.runtime.format.FieldWriter;
import io.ottla.coordinators.runtime.format.MalformedRecordException;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateBatch;
import io.ottla.coordinators.share.state.StateRecord;
import io.ottla.coordinators.share.state.StateUpdate;
import io.ottla.coordinators.share.state.StoredState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The records of {@code __share_group_state}. A state that no leader has read has the format of Kafka's ShareSnapshot. Any other snapshot has the
 * version 10000, and a {@link StateUpdate} has keys of that type.
 *
 * <pre>
 *   key:   0 | group | topic id | partition
 *   value: version | number | state epoch | leader epoch | start offset | created | written | batches | tagged fields (0: completed records)
 *   batch: first offset | last offset | state | delivery count | tagged fields
 *
 *   own snapshot:        10000 | number | created | written | {@link StateCodec state}
 *   key of an update:    10000 | group | topic id | partition | slot
 *   value of an update:  10000 | {@link StateCodec state}
 * </pre>
 */
public final class StateRecordCodec {
    private static final int SNAPSHOT_KEY = 0;
    private static final int UPDATE_KEY = 10_000;
    private static final int VERSION = 0;
    private static final int OWN_VERSION = 10_000;
    private static final int COMPLETE_COUNT_TAG = 0;

    private StateRecordCodec() {}

    /** The key of a {@link StateRecord} or a {@link StateUpdate}. */
    public static byte[] key(CoordinatorRecord record) {
        return record instanceof StateUpdate update
                ? key(UPDATE_KEY, update.id()).int16(update.slot()).toBytes()
                : key(SNAPSHOT_KEY, ((StateRecord) record).id()).toBytes();
    }

    private static FieldWriter key(int type, SharePartitionId id) {
        return new FieldWriter()
                .int16(type)
                .string(id.group())
                .uuid(id.topicId())
                .int32(id.partition());
    }

    /** Its value; null for a deletion. */
    public static byte @Nullable [] value(CoordinatorRecord record) {
        Optional<byte[]> value = record instanceof StateUpdate update
                ? update.change()
                        .map(change -> StateCodec.write(change, new FieldWriter().int16(OWN_VERSION))
                                .toBytes())
                : ((StateRecord) record).snapshot().map(StateRecordCodec::value);
        return value.orElse(null);
    }

    private static byte[] value(StateRecord.Snapshot snapshot) {
        StoredState state = snapshot.state();
        if (state.revision().isOrdered() || !state.handled().books().isEmpty()) {
            FieldWriter head = new FieldWriter()
                    .int16(OWN_VERSION)
                    .int32(snapshot.number())
                    .int64(snapshot.createdMs())
                    .int64(snapshot.writtenMs());
            return StateCodec.write(state, head).toBytes();
        }
        FieldWriter out = new FieldWriter()
                .int16(VERSION)
                .int32(snapshot.number())
                .int32(state.stateEpoch())
                .int32(state.leaderEpoch())
                .int64(state.startOffset())
                .int64(snapshot.createdMs())
                .int64(snapshot.writtenMs());
        out.structs(
                state.batches(),
                batch -> out.int64(batch.first())
                        .int64(batch.last())
                        .int8(batch.state().code())
                        .int16(batch.deliveryCount()));
        return out.unsignedVarint(1)
                .unsignedVarint(COMPLETE_COUNT_TAG)
                .unsignedVarint(Integer.BYTES)
                .int32(state.completeCount())
                .toBytes();
    }

    /**
     * Reads a record; empty for one of another kind.
     *
     * @throws MalformedRecordException if it is damaged
     */
    public static Optional<CoordinatorRecord> read(ByteBuffer key, @Nullable ByteBuffer value) {
        FieldReader in = new FieldReader(key);
        int type = in.int16();
        if (type != SNAPSHOT_KEY && type != UPDATE_KEY) {
            return Optional.empty();
        }
        SharePartitionId id = new SharePartitionId(in.string(), in.uuid(), in.int32());
        if (id.group().isEmpty()) {
            throw new MalformedRecordException("a share partition without a group");
        }
        Optional<FieldReader> content = Optional.ofNullable(value).map(FieldReader::new);
        if (type == SNAPSHOT_KEY) {
            return Optional.of(new StateRecord(id, content.map(StateRecordCodec::snapshot)));
        }
        int slot = in.int16();
        if (slot < 0 || content.filter(change -> change.int16() != OWN_VERSION).isPresent()) {
            throw new MalformedRecordException(
                    "an update of a share partition in slot " + slot + " has an unknown form");
        }
        return Optional.of(new StateUpdate(id, slot, content.map(StateCodec::read)));
    }

    private static StateRecord.Snapshot snapshot(FieldReader in) {
        int version = in.int16();
        if (version == OWN_VERSION) {
            return new StateRecord.Snapshot(in.int32(), in.int64(), in.int64(), StateCodec.read(in));
        }
        if (version != VERSION) {
            throw new MalformedRecordException("a share partition's state of version " + version);
        }
        int number = in.int32();
        int stateEpoch = in.int32();
        int leaderEpoch = in.int32();
        long startOffset = in.int64();
        long createdMs = in.int64();
        long writtenMs = in.int64();
        List<StateBatch> batches =
                in.structs(() -> new StateBatch(in.int64(), in.int64(), StateCodec.state(in.int8()), in.int16()));
        return new StateRecord.Snapshot(
                number, createdMs, writtenMs, new StoredState(stateEpoch, leaderEpoch, startOffset, batches));
    }
}
