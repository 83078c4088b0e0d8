package io.ottla.actors.checking;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SweepsTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 8})
    void aRequestedCheckVisitsEachReplicaOnceBeforeItIsFinished(int threads) {
        PartitionRegistry offline = new PartitionRegistry();
        List<Integer> numbers = IntStream.range(0, 500).boxed().toList();
        numbers.forEach(
                number -> offline.add(new PartitionHandle(new TopicIdPartition(new Uuid(5, 5), number, "orders"))));
        RequestedCheck check = new RequestedCheck("id", partition -> true, Long.MAX_VALUE);

        new Sweeps(offline, new CheckTools(new LogChecks(), () -> false)).requested(check, threads);

        assertThat(check.progress().finished()).isTrue();
        assertThat(check.progress().failure()).isNull();
        assertThat(check.progress().findings())
                .extracting(RequestedCheck.Finding::partition)
                .containsExactlyInAnyOrderElementsOf(numbers);
    }
}
