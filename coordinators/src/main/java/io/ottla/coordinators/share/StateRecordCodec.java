package io.ottla.coordinators.share;

import io.ottla.coordinators.runtime.format.FieldReader;
import io.ottla.coordinators.runtime.format.FieldWriter;
import io.ottla.coordinators.runtime.format.MalformedRecordException;
import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateBatch;
import io.ottla.coordinators.share.state.StateRecord;
import io.ottla.coordinators.share.state.StoredState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The records of {@code __share_group_state}, in the format of Kafka's ShareSnapshot. Each holds the whole state, so the topic is
 * compacted, and Kafka's ShareUpdate is not needed.
 *
 * <pre>
 *   key:   0 | group | topic id | partition
 *   value: version | number | state epoch | leader epoch | start offset | created | written | batches | tagged fields (0: completed records)
 *   batch: first offset | last offset | state | delivery count | tagged fields
 * </pre>
 */
public final class StateRecordCodec {
    private static final int SNAPSHOT_KEY = 0;
    private static final int VERSION = 0;
    private static final int COMPLETE_COUNT_TAG = 0;

    private StateRecordCodec() {}

    static byte[] key(StateRecord record) {
        SharePartitionId id = record.id();
        return new FieldWriter()
                .int16(SNAPSHOT_KEY)
                .string(id.group())
                .uuid(id.topicId())
                .int32(id.partition())
                .toBytes();
    }

    static byte @Nullable [] value(StateRecord record) {
        return record.snapshot().map(StateRecordCodec::value).orElse(null);
    }

    private static byte[] value(StateRecord.Snapshot snapshot) {
        StoredState state = snapshot.state();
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
    public static Optional<StateRecord> read(ByteBuffer key, @Nullable ByteBuffer value) {
        FieldReader in = new FieldReader(key);
        if (in.int16() != SNAPSHOT_KEY) {
            return Optional.empty();
        }
        SharePartitionId id = new SharePartitionId(in.string(), in.uuid(), in.int32());
        if (id.group().isEmpty()) {
            throw new MalformedRecordException("a share partition without a group");
        }
        return Optional.of(new StateRecord(
                id, Optional.ofNullable(value).map(FieldReader::new).map(StateRecordCodec::snapshot)));
    }

    private static StateRecord.Snapshot snapshot(FieldReader in) {
        int version = in.int16();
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
                in.structs(() -> new StateBatch(in.int64(), in.int64(), state(in.int8()), in.int16()));
        return new StateRecord.Snapshot(
                number, createdMs, writtenMs, new StoredState(stateEpoch, leaderEpoch, startOffset, batches));
    }

    private static DeliveryState state(int code) {
        return DeliveryState.of(code).orElseThrow(() -> new MalformedRecordException("a delivery state " + code));
    }
}
