package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.PartitionImage;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MissingLogsTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new Uuid(1, 1), 0, "orders");

    @ParameterizedTest(name = "a directory is absent: {0}")
    @ValueSource(booleans = {true, false})
    void aLogThatIsNotListedIsNewOnlyIfAllDirectoriesAreThere(boolean absent) {
        PartitionImage led = PartitionImage.created(0, List.of(1));
        MissingLogs missing = new MissingLogs(1);

        missing.add(ID, led, false, absent);

        assertThat(missing.withholds(ID, led)).isEqualTo(absent);
    }
}
