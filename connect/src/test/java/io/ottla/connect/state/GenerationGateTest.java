package io.ottla.connect.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GenerationGateTest {
    private static final Unit TASK = new Unit("c", 1);

    private boolean isSink;
    private final GenerationGate gate = new GenerationGate(1_000, _ -> isSink);
    private final Placement other = new Placement("other", 10);
    private final Placement self = new Placement("self", 10);

    @Test
    void newTasksWaitForEveryFormerTaskOfThisNode() {
        assertThat(admits(5, Set.of(), 0)).isTrue();
        assertThat(admits(5, Set.of(new Unit("c", 0)), 0)).isTrue();
        assertThat(admits(9, Set.of(new Unit("c", 0)), 0)).isFalse();
        assertThat(admits(9, Set.of(Unit.of("c"), new Unit("d", 0)), 0)).isTrue();
    }

    @Test
    void newTasksWaitUntilOtherNodesHaveReadThemAndEndedTheFormerOnes() {
        GenerationGate theirs = new GenerationGate(1_000, _ -> isSink);
        hear(theirs.advance(connectors(5), Set.of(), List.of(), 0));
        assertThat(admits(9, Set.of(), 0)).isFalse();
        hear(theirs.advance(connectors(9), Set.of(new Unit("c", 0)), List.of(), 0));
        assertThat(admits(9, Set.of(), 0)).isFalse();
        hear(theirs.advance(connectors(9), Set.of(), List.of(), 0));
        assertThat(admits(9, Set.of(), 0)).isTrue();
        hear(new GenerationGate.Outlook(-1, Set.of()));
        assertThat(admits(9, Set.of(TASK), 0)).as("after that node's restart").isTrue();
    }

    @Test
    void theWaitIsLimitedAndNodesWithoutAnOutlookAreNotAwaited() {
        hear(new GenerationGate.Outlook(9, Set.of("c")));
        assertThat(admits(9, Set.of(), 0)).isFalse();
        assertThat(admits(9, Set.of(), 1_000)).isTrue();
        self.apply(1, other.heartbeat());
        assertThat(admits(12, Set.of(), 1_000)).isTrue();
    }

    @Test
    void theNewTasksOfASinkWaitAsLongAsAFormerOneRunsOnAnyNode() {
        isSink = true;
        assertThat(admits(9, Set.of(TASK), 0)).isFalse();
        assertThat(admits(9, Set.of(TASK), 60_000)).isFalse();
        hear(new GenerationGate.Outlook(9, Set.of("c")));
        assertThat(admits(9, Set.of(), 60_000)).isFalse();
        hear(new GenerationGate.Outlook(5, Set.of()));
        assertThat(admits(9, Set.of(), 60_000))
                .as("a node that lags is not awaited")
                .isTrue();
    }

    private void hear(GenerationGate.Outlook outlook) {
        self.apply(0, other.heartbeat(outlook, Set.of(), 0));
    }

    private boolean admits(long generation, Set<Unit> running, long nowMs) {
        gate.advance(connectors(generation), running, self.outlooks(), nowMs);
        return gate.admits(new Assignment(TASK, generation, 0, Target.STARTED, Map.of(), Map.of()));
    }

    private static List<StoredConnector> connectors(long generation) {
        return List.of(new StoredConnector(
                "c",
                Map.of(),
                0,
                Target.STARTED,
                new StoredConnector.Tasks(generation, Map.of(), List.of(Map.of(), Map.of()), ""),
                StoredConnector.Fencing.NONE,
                2));
    }
}
