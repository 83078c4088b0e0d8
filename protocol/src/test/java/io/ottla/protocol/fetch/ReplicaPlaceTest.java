package io.ottla.protocol.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.relay.state.Pointer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class ReplicaPlaceTest {
    @Test
    void urgentRecordsOvertakeTheirPointersOnce() {
        Uuid topic = new Uuid(5, 5);
        FetchKey key = FetchKey.of((short) 17, topic, "", 0);
        PartitionHandle leader = new PartitionHandle(new TopicIdPartition(topic, 0, "orders"));
        ReplicaPlace place = new ReplicaPlace(
                new ReplicaSession(1, 0, 1, new Follower(2, 8), _ -> true),
                FetchPosition.of(key, new FetchRequestData.FetchPartition().setFetchOffset(10)));
        place.listenTo(leader);
        FetchResponseData.PartitionData data = new FetchResponseData.PartitionData();
        Pointer pointer = new Pointer(new Pointer.ObjectName(1, 1), 0, 100, 0, false);

        place.tell(new PartitionRead(key, "orders", data, Optional.empty(), List.of(pointer)));
        assertThat(place.owesPosition()).isTrue();

        leader.markUrgentBelow(12);
        assertThat(place.owesPosition()).isFalse();

        data.setRecords(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])));
        place.tell(new PartitionRead(key, "orders", data, Optional.empty()));
        assertThat(place.owesPosition()).isTrue();
    }
}
