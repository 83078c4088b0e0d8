package io.ottla.streams.runtime.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.apache.kafka.streams.processor.TaskId;
import org.junit.jupiter.api.Test;

class WarmupsTest {

    @Test
    void repeatedRequestsBackOffUntilTheWarmupsChange() {
        Warmups warmups = new Warmups(10, 60_000);
        Set<TaskId> tasks = Set.of(new TaskId(0, 0));
        assertThat(warmups.rebalanceDue(tasks, false, 1001)).isFalse();
        assertThat(warmups.rebalanceDue(tasks, true, 1001)).isTrue();
        assertThat(warmups.rebalanceDue(tasks, true, 1001)).isFalse();
        assertThat(warmups.rebalanceDue(tasks, false, 60_001)).isTrue();
        assertThat(warmups.rebalanceDue(Set.of(new TaskId(0, 1)), true, 1001)).isTrue();
    }
}
