package io.ottla.multinode.release;

import io.ottla.multinode.harness.Version;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What nodes of 0.4.0 wrote and answered, held against today's build. */
@Tag("system")
@Tag("part:release")
class Release040IT {
    private static final Version RELEASE = Version.V0_4_0;

    @ParameterizedTest
    @MethodSource("io.ottla.multinode.release.Fixture#endings")
    void itsDataOpensWholeAndItsScriptPrintsTheSame(String ending, @TempDir Path folder) throws IOException {
        EveryPartData.assertWhole(RELEASE, ending, folder);
    }

    @Test
    void aDurableNodeKeepsItsRecordsHolesAndLeasesThroughAPowerFailure(@TempDir Path folder) {
        EveryPartData.assertWholeAfterPowerFailure(RELEASE, folder);
    }

    @Test
    void itsBackupRestoresAClusterAndGoesOn(@TempDir Path folder) {
        BackupData.assertWhole(Fixture.unpack(RELEASE, BackupData.ARCHIVE, folder));
    }
}
