package io.ottla.multinode.faults;

import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The fault run of {@code make faults}. The short form does a fixed list of acts; the long form draws from all. */
@Tag("faults")
@Tag("part:broker")
class FaultRunIT {
    @Test
    void losesNothingGoesOnWithAMajorityAndTellsTheTruth() {
        FaultRun.run(Plan.of(System.getProperties()), Boolean.getBoolean("ottla.secured"));
    }

    @Test
    void connectorsLinksAndFlowsGoOnAmongUnequalNodes() {
        Optional<Plan> plan = Plan.ofPipeline(System.getProperties());
        Assumptions.assumeTrue(plan.isPresent(), "other acts or loads were chosen");
        FaultRun.run(plan.orElseThrow(), Boolean.getBoolean("ottla.secured"));
    }
}
