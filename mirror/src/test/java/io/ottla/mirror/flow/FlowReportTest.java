package io.ottla.mirror.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.parts.Trouble;
import io.ottla.parts.stall.Stall;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FlowReportTest {
    @Test
    void itsStallAndItsProblemsAreTroubles() {
        Stall stall = new Stall(5_000, "the source does not answer");
        FlowReport report =
                new FlowReport("east", "west", true, Map.of("topics", "denied"), List.of(), null, stall.document());

        assertThat(report.troubles())
                .containsExactly(
                        new Trouble(Trouble.FLOW, "east->west", "the source does not answer", 5_000L),
                        new Trouble(Trouble.FLOW, "east->west", "topics: denied"));
    }
}
