package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.clock.ClockAgentJar;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.awaitility.Awaitility;

/** The program of {@code fixtures/renew.sh}. It runs built releases, and keeps what they write and offer. */
public final class FixtureWriter {
    private static final String WORK = "ottla.fixtures.work";

    private FixtureWriter() {}

    /** Takes the names of the releases. It starts itself again for each, so that all JVMs have the clock of the fixtures. */
    public static void main(String[] names) throws Exception {
        for (String name : names) {
            Version release = Version.releases().stream()
                    .filter(one -> one.label().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(name + " is no release in Version"));
            if (System.getProperty(WORK) == null) {
                writeInThePast(release);
            } else {
                write(release, Path.of(System.getProperty(WORK)));
            }
        }
    }

    private static void writeInThePast(Version release) throws IOException, InterruptedException {
        Path work = Files.createTempDirectory("ottla-fixtures-");
        ProcessBuilder child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-D" + WORK + "=" + work,
                        "-cp",
                        System.getProperty("java.class.path"),
                        FixtureWriter.class.getName(),
                        release.label())
                .inheritIO();
        String clock = ClockAgentJar.in(work).option(Duration.between(Instant.now(), Fixture.WRITTEN_AT));
        child.environment().put("JAVA_TOOL_OPTIONS", clock + " -XX:TieredStopAtLevel=1");
        assertThat(child.start().waitFor())
                .as("the exit code of the writer of %s, whose files are in %s", release.label(), work)
                .isZero();
        Folders.delete(work);
    }

    private static void write(Version release, Path work) throws Exception {
        Awaitility.setDefaultTimeout(ClusterOfProcesses.WITHIN);
        if (release == Version.lastRelease()) {
            MessageNamesIT.write(release);
        }
        LibrariesIT.write(release);
        UserProjectIT.write(fresh(release, work));
        switch (release) {
            case PREVIEW -> PreviewIT.write(fresh(release, work), fresh(release, work));
            case V0_1_0 -> Release010IT.write(fresh(release, work));
            case V0_2_0 -> Release020IT.write(fresh(release, work));
            case V0_3_0 -> {
                EveryPartData.write(fresh(release, work));
                EveryPartData.writePowerFailure(fresh(release, work));
            }
            case V0_4_0 -> {
                EveryPartData.write(fresh(release, work));
                EveryPartData.writePowerFailure(fresh(release, work));
                BackupData.write(fresh(release, work));
            }
            default -> throw new IllegalStateException(release + " has no test of its data");
        }
    }

    private static Fixture fresh(Version release, Path work) {
        return new Fixture(release, Folders.fresh(work, "fixture"));
    }
}
