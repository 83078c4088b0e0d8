package io.ottla.streams.runtime.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.apache.kafka.streams.processor.TaskId;
import org.junit.jupiter.api.Test;

class RetriesTest {
    @Test
    void eachCorruptTaskGetsOneRestoreWithATimeoutOfZero() {
        Retries retries = new Retries();
        Set<TaskId> first = Set.of(new TaskId(0, 0));
        assertThat(retries.allow(first, 1, 0)).isTrue();
        assertThat(retries.allow(Set.of(new TaskId(0, 1)), 2, 0)).isTrue();
        assertThat(retries.allow(first, 3, 0)).isFalse();
        retries.reset();
        assertThat(retries.allow(first, 4, 0)).isTrue();
    }
}
