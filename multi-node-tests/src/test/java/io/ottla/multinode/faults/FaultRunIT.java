package io.ottla.multinode.faults;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The fault run of {@code make faults}. The short form does a fixed list of acts; the long form draws from all. */
@Tag("faults")
@Tag("part:broker")
class FaultRunIT {
    @Test
    void losesNothingGoesOnWithAMajorityAndTellsTheTruth() {
        Assumptions.assumeTrue(Plan.isChosen(false, System.getProperties()), "the mixed run was chosen");
        FaultRun.run(Plan.of(System.getProperties()));
    }

    @Test
    void allPartsGoOnTogetherThroughAnUpgradeOfSecuredAndUnequalNodes() {
        Assumptions.assumeTrue(Plan.isChosen(true, System.getProperties()), "the other run was chosen");
        FaultRun.run(Plan.mixed(System.getProperties()));
    }
}
