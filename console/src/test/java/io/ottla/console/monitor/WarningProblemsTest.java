package io.ottla.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.parts.ClusterFacts;
import io.ottla.web.health.NodeWarnings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WarningProblemsTest {
    private static final List<ClusterFacts.Node> NODES =
            List.of(new ClusterFacts.Node(1, "a", true, null, true), new ClusterFacts.Node(2, "b", false, null, true));

    @Test
    void namesTheOldestWarningOfAKindAndCountsTheRest() throws IOException {
        Map<Integer, NodeSample> samples =
                Map.of(1, sample("compaction", "orders-0", 20, 40), 2, sample("compaction", "orders-1", 10, 2));

        assertThat(WarningProblems.of(NODES, samples))
                .containsExactly(new Diagnosis.Problem(
                        "warning",
                        "Compaction fails: orders-1 on node 2 and 41 more",
                        "Reason: why. The log grows until the cause is removed.",
                        "orders",
                        10L));
    }

    @Test
    void saysOnceWhatEveryNodeReports() throws IOException {
        NodeSample sample = sample("too_few_voters", "node 3", 10, 1);

        assertThat(WarningProblems.of(NODES, Map.of(1, sample, 2, sample)))
                .extracting(Diagnosis.Problem::message)
                .containsExactly("The metadata journal lacks voters: node 3");
    }

    @Test
    void takesTheKindsOfNewerNodes() throws IOException {

        assertThat(WarningProblems.of(NODES, Map.of(2, sample("upload", "orders-0", 10, 1))))
                .extracting(Diagnosis.Problem::message)
                .containsExactly("Warning upload: orders-0 on node 2");
    }

    @Test
    void showsNothingOfNodesThatTheCallerMayNotSee() throws IOException {
        assertThat(WarningProblems.of(List.of(), Map.of(1, sample("flush", "orders-0", 10, 1))))
                .isEmpty();
    }

    /** A sample as it arrives from another node. */
    private static NodeSample sample(String kind, String subject, long sinceMs, int count) throws IOException {
        NodeWarnings warnings = new NodeWarnings(
                Map.of(kind, count), List.of(new NodeWarnings.Entry(kind, subject, "orders", "why", sinceMs)));
        NodeSample sent = new NodeSample(
                0,
                new NodeSample.Totals(0, 0, 0, 0),
                Map.of(),
                Map.of(),
                List.of(),
                Map.of(),
                List.of(),
                warnings,
                List.of(),
                Map.of(),
                List.of(),
                0L,
                Map.of(),
                List.of(),
                List.of(),
                null);
        return ConsoleJson.MAPPER.readValue(ConsoleJson.MAPPER.writeValueAsBytes(sent), NodeSample.class);
    }
}
