package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.junit.jupiter.api.Test;

class RepeatedNamesTest {
    @Test
    void everyNameAndTheFirstRepeatsStay() {
        List<String> groups = new ArrayList<>(Collections.nCopies(30_000, "a"));
        groups.add("b");

        RepeatedNames.drop(new DescribeGroupsRequestData().setGroups(groups));

        assertThat(groups).hasSize(2 + RepeatedNames.KEPT_REPEATS).endsWith("a", "b");
    }

    @Test
    void theRepeatsOfTopicsAndOfTheirPartitionsCountTogether() {
        DescribeProducersRequestData request = new DescribeProducersRequestData();
        for (int mention = 0; mention < 100; mention++) {
            request.topics()
                    .add(new DescribeProducersRequestData.TopicRequest()
                            .setName("t")
                            .setPartitionIndexes(new ArrayList<>(Collections.nCopies(5_000, 0))));
        }

        RepeatedNames.drop(request);

        assertThat(request.topics())
                .hasSize(1 + RepeatedNames.KEPT_REPEATS)
                .allMatch(topic -> topic.partitionIndexes().equals(List.of(0)));
    }
}
