package io.ottla.coordinators.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.coordinators.group.format.KafkasBytes;
import io.ottla.coordinators.runtime.format.MalformedRecordException;
import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.Drops;
import io.ottla.coordinators.share.state.Note;
import io.ottla.coordinators.share.state.Revision;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateBatch;
import io.ottla.coordinators.share.state.StateRecord;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.StoredState;
import io.ottla.limits.conventions.HandledLetters;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotKey;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotValue;
import org.junit.jupiter.api.Test;

/** A share partition's record is, byte for byte, Kafka's ShareSnapshot. */
class StateRecordCodecTest {
    private final SharePartitionId id = new SharePartitionId("größe", new Uuid(5, -6), 7);
    private final StateRecord record = new StateRecord(
            id,
            Optional.of(new StateRecord.Snapshot(
                    70_000,
                    11,
                    12,
                    new StoredState(
                            2,
                            3,
                            1L << 40,
                            List.of(
                                    new StateBatch(1L << 40, (1L << 40) + 1, DeliveryState.AVAILABLE, 4),
                                    new StateBatch(1L << 41, (1L << 41) + 8, DeliveryState.ARCHIVED, 5))))));

    @Test
    void writesASnapshotAsKafkaDoes() {
        ShareSnapshotValue kafkas = new ShareSnapshotValue()
                .setSnapshotEpoch(70_000)
                .setCreateTimestamp(11)
                .setWriteTimestamp(12)
                .setStateEpoch(2)
                .setLeaderEpoch(3)
                .setStartOffset(1L << 40)
                .setDeliveryCompleteCount(9)
                .setStateBatches(List.of(batch(1L << 40, 1, 0, 4), batch(1L << 41, 8, 4, 5)));
        byte[] key = KafkasBytes.of(
                0,
                new ShareSnapshotKey()
                        .setGroupId("größe")
                        .setTopicId(new Uuid(5, -6))
                        .setPartition(7));

        assertThat(StateRecordCodec.key(record)).isEqualTo(key);
        assertThat(StateRecordCodec.value(record)).isEqualTo(KafkasBytes.of(0, kafkas));
        assertThat(StateRecordCodec.read(ByteBuffer.wrap(key), ByteBuffer.wrap(KafkasBytes.of(0, kafkas))))
                .contains(record);
        assertThat(StateRecordCodec.read(ByteBuffer.wrap(key), null)).contains(new StateRecord(id, Optional.empty()));
    }

    @Test
    void aValueThatIsCutShortIsMalformed() {
        ByteBuffer key = ByteBuffer.wrap(StateRecordCodec.key(record));
        ByteBuffer value = ByteBuffer.wrap(StateRecordCodec.value(record), 0, 50);

        assertThatThrownBy(() -> StateRecordCodec.read(key, value)).isInstanceOf(MalformedRecordException.class);
    }

    private static ShareSnapshotValue.StateBatch batch(long first, int more, int state, int count) {
        return new ShareSnapshotValue.StateBatch()
                .setFirstOffset(first)
                .setLastOffset(first + more)
                .setDeliveryState((byte) state)
                .setDeliveryCount((short) count);
    }

    @Test
    void aWriteBetweenNodesKeepsWhatItBuildsOnAndWhatWasOnlyReleased() {
        SharePartitionId id = new SharePartitionId("workers", new Uuid(1, 2), 3);
        List<StateBatch> batches = List.of(
                new StateBatch(5, 5, DeliveryState.AVAILABLE, 1, new Note(0, 0, "", true, 1L << 48)),
                new StateBatch(9, 9, DeliveryState.ACQUIRED, 2, new Note(70, 8, "", true, 0)));
        StoredState state = new StoredState(
                1,
                2,
                4,
                batches,
                Drops.NONE,
                new Revision(7, 300),
                HandledLetters.NONE.with(
                        new HandledLetters.Source(new Uuid(3, 4), 5), new HandledLetters.Range(0, 17)));

        for (long since : List.of(0L, 299L)) {
            var write = new StateRequest.Write(id, state, since);
            assertThat(StateCodec.decode(id, ByteBuffer.wrap(StateCodec.encode(write))))
                    .isEqualTo(write);
        }
    }
}
