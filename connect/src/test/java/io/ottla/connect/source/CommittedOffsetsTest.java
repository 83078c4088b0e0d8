package io.ottla.connect.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.connect.task.TaskMemory;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommittedOffsetsTest {
    private static final Map<String, ?> SHOP = Map.of("db", "shop");

    @Test
    void aTaskDoesNotRestartBehindARecordThatItHasNotWritten() {
        assertThat(verdict(Map.of("lsn", 7), Map.of("lsn", 7)))
                .hasValueSatisfying(text -> assertThat(text).contains("{lsn=7}", "{db=shop}", "earlier offset"));
    }

    @Test
    void otherFailuresRestart() {
        Map<String, ?> snapshot = Map.of("lsn", 7, "snapshot", true);
        Map<String, ?> unknown = Collections.singletonMap("position", null);

        assertThat(verdict(Map.of("lsn", 7), Map.of("lsn", 8))).isEmpty();
        assertThat(verdict(snapshot, snapshot)).isEmpty();
        assertThat(verdict(unknown, unknown)).isEmpty();
        assertThat(verdict(Map.of(), Map.of())).isEmpty();
    }

    private static Optional<String> verdict(Map<String, ?> committed, Map<String, ?> unwritten) {
        TaskMemory memory = new TaskMemory(3);
        CommittedOffsets offsets = new CommittedOffsets(memory);
        offsets.committed(Map.of(SHOP, committed));
        offsets.failedBefore(Map.of(SHOP, unwritten));
        return memory.failed(Optional.empty()).verdict();
    }
}
