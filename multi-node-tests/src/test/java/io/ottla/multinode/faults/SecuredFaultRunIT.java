package io.ottla.multinode.faults;

import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The faults that make nodes and clients connect and log in again, under {@link Security}. */
@Tag("long")
@Tag("part:security")
class SecuredFaultRunIT {
    @Test
    void losesNothingWithMutualTlsAndAcls() {
        Properties given = new Properties();
        given.setProperty(
                "ottla.acts", "kill@controller,pause@controller,pause@other,kill-two,kill-all,roll,replace-disk");
        given.setProperty("ottla.loads", "tiered,queue");
        FaultRun.run(Plan.of(given), true);
    }
}
