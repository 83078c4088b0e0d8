package io.ottla.multinode.faults;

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
}
