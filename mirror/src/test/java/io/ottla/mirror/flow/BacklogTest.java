package io.ottla.mirror.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.parts.stall.Stall;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final String TASK = "task-0";

    private final Backlog backlog = new Backlog(60_000);

    BacklogTest() {
        backlog.expect(TASK, 1_000);
    }

    @Test
    void aTaskThatNeverStartsIsStalledWithAnUnknownLag() {
        assertThat(backlog.lag(2_000)).isEmpty();
        assertThat(backlog.stall(Map.of(), 60_999)).isEmpty();
        assertThat(backlog.stall(Map.of(TASK, "no route"), 61_000)).contains(new Stall(1_000, "task-0: no route"));
    }

    @Test
    void restartsAndRereadMarkersDoNotEndAStall() {
        for (long nowMs = 1_000; nowMs <= 61_000; nowMs += 2_000) {
            plan(12, nowMs);
            backlog.starts(PARTITION, 10, nowMs);
            backlog.read(PARTITION, List.of(), 11, 1, nowMs);
            backlog.read(PARTITION, List.of(record(11)), 12, 0, nowMs);
        }
        assertThat(backlog.lag(61_000)).hasValue(1);
        assertThat(backlog.stall(Map.of("partition t-0", "stopped"), 61_000))
                .contains(new Stall(1_000, "partition t-0: stopped"));

        backlog.copied(PARTITION, record(11), 62_000);
        assertThat(backlog.stall(Map.of(), 62_000)).isEmpty();
        assertThat(backlog.lag(62_000)).hasValue(0);
    }

    @Test
    void aMarkerAfterTheLastRecordIsNoLag() {
        plan(2, 1_000);
        backlog.starts(PARTITION, 0, 1_000);
        backlog.read(PARTITION, List.of(record(0)), 1, 1, 1_000);
        backlog.read(PARTITION, List.of(), 2, 0, 1_000);
        assertThat(backlog.lag(1_000)).hasValue(2);
        backlog.copied(PARTITION, record(0), 1_000);
        plan(2, 100_000);
        assertThat(backlog.lag(100_000)).hasValue(0);
        assertThat(backlog.stall(Map.of(), 100_000)).isEmpty();
    }

    @Test
    void aSilentSourceMakesTheLagUnknownAndThenStallsAnIdleFlow() {
        plan(5, 1_000);
        backlog.starts(PARTITION, 5, 1_000);
        backlog.waits(TASK, "waits for east");
        assertThat(backlog.lag(6_000)).hasValue(0);
        assertThat(backlog.lag(6_001)).isEmpty();
        assertThat(backlog.stall(Map.of(), 61_000)).contains(new Stall(1_000, "task-0 waits for east"));
    }

    private void plan(long end, long nowMs) {
        backlog.own(TASK, Set.of(PARTITION), nowMs);
        backlog.ends(PARTITION, end, nowMs);
        backlog.works(TASK, nowMs);
    }

    private static ConsumerRecord<byte[], byte[]> record(long offset) {
        return new ConsumerRecord<>("t", 0, offset, new byte[0], new byte[0]);
    }
}
