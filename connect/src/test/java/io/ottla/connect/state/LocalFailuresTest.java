package io.ottla.connect.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.parts.stall.Stall;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LocalFailuresTest {
    private static final StoredConnector SINK = new StoredConnector(
            "sink",
            Map.of(),
            0,
            Target.STARTED,
            new StoredConnector.Tasks(1, Map.of(), List.of(Map.of(), Map.of(), Map.of()), ""),
            StoredConnector.Fencing.NONE,
            3);

    private final LocalFailures failures = new LocalFailures("here");
    private final Map<Unit, StatusState.Stored> statuses = new HashMap<>();
    private long lastRestart = -1;

    private void works(int task, String node) {
        statuses.put(
                new Unit("sink", task),
                new StatusState.Stored(node, new Status(Status.State.RUNNING, null, "1", Map.of("records", "5"))));
    }

    private void stalls(int task, String node, int restarts) {
        Status failed = new Status(Status.State.FAILED, "trace", "1", Map.of("restarts", Integer.toString(restarts)));
        statuses.put(new Unit("sink", task), new StatusState.Stored(node, failed.with(new Stall(0, "it fails"))));
    }

    private Set<String> find(long nowMs) {
        return failures.find(List.of(SINK), statuses::get, unit -> lastRestart, nowMs);
    }

    private Set<String> afterOneMoreRestart() {
        stalls(0, "here", 6);
        assertThat(find(0)).isEmpty();
        assertThat(find(0)).as("a task that stays failed").isEmpty();
        stalls(0, "here", 7);
        return find(0);
    }

    @Test
    void aConnectorThatFailsOnlyHereIsAvoidedForAnHour() {
        works(1, "there");
        works(2, "there");
        assertThat(afterOneMoreRestart()).containsExactly("sink");

        works(0, "there");
        assertThat(find(LocalFailures.AVOID_MS - 1)).containsExactly("sink");
        assertThat(find(LocalFailures.AVOID_MS)).isEmpty();
    }

    @Test
    void anOperatorsRestartEndsThat() {
        works(1, "there");
        works(2, "there");
        afterOneMoreRestart();
        works(0, "there");

        lastRestart = 20;

        assertThat(find(1)).isEmpty();
    }

    @Test
    void aTaskBesideOneThatWorksStays() {
        works(1, "here");
        works(2, "there");

        assertThat(afterOneMoreRestart()).isEmpty();
    }

    @Test
    void aConnectorThatFailsEverywhereStays() {
        stalls(1, "there", 6);
        stalls(2, "there", 6);

        assertThat(afterOneMoreRestart()).isEmpty();
    }
}
