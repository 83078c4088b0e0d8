package io.ottla.protocol.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaPlaceTest {
    private final FetchKey key = FetchKey.of((short) 18, new Uuid(1, 1), "orders", 0);
    private final FetchPosition position =
            FetchPosition.of(key, new FetchRequestData.FetchPartition().setFetchOffset(9));
    private final ReplicaPlace place =
            new ReplicaPlace(new ReplicaSession(1, 0, 1, new Follower(2, 7), any -> true), position);

    @Test
    void aFollowerThatHasCutItsLogIsToldTheWatermarkAgain() {
        PartitionRead diverging = answer();
        diverging.data().divergingEpoch().setEpoch(1).setEndOffset(9);
        place.tell(diverging);

        place.moveTo(position, 5);

        assertThat(place.knows(answer().data())).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"4, false", "5, true"})
    void aFollowerThatHasNotTakenTheLogStartIsToldItAgain(long reportedStart, boolean knows) {
        PartitionRead read = answer();
        place.tell(read);

        place.moveTo(position, reportedStart);

        assertThat(place.knows(read.data())).isEqualTo(knows);
    }

    private PartitionRead answer() {
        PartitionRead read = LogReader.failed(key, "orders", Errors.NONE);
        read.data().setLogStartOffset(5).setHighWatermark(9);
        return read;
    }
}
