package io.ottla.multinode.release;

import io.ottla.multinode.harness.Version;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes of 0.4.0 are upgraded one by one under load, rolled back, and upgraded for good. */
@Tag("faults")
@Tag("part:release")
class UpgradeIT {
    @Test
    void everyPartGoesOn(@TempDir Path store) throws IOException {
        Upgrade.withEveryPart(Version.V0_4_0, store);
    }
}
