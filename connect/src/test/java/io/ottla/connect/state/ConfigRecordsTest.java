package io.ottla.connect.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfigRecordsTest {
    @Test
    void newConnectorDoesNotAdoptTheTasksOfADeletedOne() {
        ConfigState state = new ConfigState();
        state.apply(0, new Entry("task-x-0", ConnectJson.tree(Map.of("properties", Map.of()))));
        state.apply(1, new Entry("commit-x", ConnectJson.object().put("tasks", 1)));
        long offset = 2;
        for (Entry entry : ConfigRecords.create("x", Map.of(), Target.STARTED)) {
            state.apply(offset++, entry);
        }
        assertThat(state.connector("x").orElseThrow().tasks().configs()).isEmpty();
    }
}
