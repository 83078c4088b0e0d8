package io.ottla.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.parts.Trouble;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TroubleProblemsTest {
    @Test
    void saysOnceWhatSeveralNodesReportAndLinksToIt() throws IOException {
        Map<Integer, NodeSample> samples = Map.of(
                1, sample(List.of(new Trouble(Trouble.CONNECTOR, "sink", "task 0: it has failed"))),
                2, sample(List.of(new Trouble(Trouble.CONNECTOR, "sink", "task 1: no\nanswer.", 5L))));

        assertThat(TroubleProblems.of(samples, trouble -> true))
                .containsExactly(new Diagnosis.Problem(
                        "critical",
                        "Connector sink does not work",
                        "Reason: task 1: no answer (and 1 more). Remove the cause, then restart it if it stays failed.",
                        null,
                        5L,
                        "connectors",
                        "sink"));
        assertThat(TroubleProblems.of(samples, trouble -> false)).isEmpty();
    }

    @Test
    void countsWhatDoesNotFitAndTakesTheKindsOfNewerNodes() throws IOException {
        List<Trouble> lags = IntStream.range(100, 400)
                .mapToObj(id -> new Trouble(Trouble.LAG, "g" + id, "why"))
                .toList();
        Map<Integer, NodeSample> samples = Map.of(
                1, sample(lags),
                3, sample(List.of(new Trouble("upload", "orders", "why"))));

        assertThat(TroubleProblems.of(samples, trouble -> true))
                .extracting(Diagnosis.Problem::message)
                .hasSize(TroubleProblems.MAX_OF_A_KIND + 2)
                .endsWith(
                        "The lag of group g110 only grows (the first of 290 more like these)",
                        "Node 3 reports upload orders");
    }

    private static NodeSample sample(List<Trouble> troubles) throws IOException {
        return ConsoleJson.MAPPER.readValue(
                ConsoleJson.MAPPER.writeValueAsBytes(Map.of("troubles", troubles)), NodeSample.class);
    }
}
