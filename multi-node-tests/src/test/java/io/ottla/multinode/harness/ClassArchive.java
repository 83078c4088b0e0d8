package io.ottla.multinode.harness;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/** The class archive of the jar under test. It is made before the first node starts, which would wait for it and be timed meanwhile. */
final class ClassArchive {
    private static final Duration WITHIN = Duration.ofMinutes(10);

    private static final Set<Version> MADE = EnumSet.noneOf(Version.class);

    private ClassArchive() {}

    /** Makes it unless it is there. Where that fails nodes start more slowly. */
    static synchronized void makeOnce(Version version) {
        if (version.hasClassArchive() && MADE.add(version)) {
            ClientProcess.command(version.launcher().toString(), "--version")
                    .environment("OTTLA_BUILD", "off")
                    .environment("OTTLA_ARCHIVE", "now")
                    .environment("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1")
                    .within(WITHIN)
                    .run();
        }
    }
}
