package io.ottla.protocol.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaPlaceTest {
    @ParameterizedTest
    @CsvSource({"4, false", "5, true"})
    void aFollowerThatHasNotTakenTheLogStartIsToldItAgain(long reportedStart, boolean knows) {
        FetchKey key = FetchKey.of((short) 18, new Uuid(1, 1), "orders", 0);
        FetchPosition position = FetchPosition.of(key, new FetchRequestData.FetchPartition().setFetchOffset(9));
        ReplicaPlace place = new ReplicaPlace(new ReplicaSession(1, 0, 1, new Follower(2, 7), any -> true), position);
        PartitionRead read = LogReader.failed(key, "orders", Errors.OFFSET_OUT_OF_RANGE);
        read.data().setLogStartOffset(5).setHighWatermark(9);
        place.tell(read);

        place.moveTo(position, reportedStart);

        assertThat(place.knows(read.data())).isEqualTo(knows);
    }
}
