package io.ottla.multinode.harness;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The build of Ottla that a node runs. */
public enum Version {
    TODAY("today", 6),
    PREVIEW("7cf9837", 1),
    V0_1_0("0.1.0", 2),
    V0_2_0("0.2.0", 3),
    V0_3_0("0.3.0", 4),
    V0_4_0("0.4.0", 5);

    private final String label;
    private final int level;

    Version(String label, int level) {
        this.label = label;
        this.level = level;
    }

    /** The earlier releases, oldest first. */
    public static List<Version> releases() {
        return Stream.of(values()).filter(version -> version != TODAY).toList();
    }

    /** The newest of them. */
    public static Version lastRelease() {
        return values()[values().length - 1];
    }

    /** Its name in {@code peers/release.sh} and in {@code fixtures/}. */
    public String label() {
        return label;
    }

    /** The highest level of {@code ottla.version} that it reads, which its new clusters have. */
    public int level() {
        return level;
    }

    /** Its launcher script. */
    public Path launcher() {
        return home().resolve("ottla");
    }

    /** What its launcher needs to run what is built, and to make no class archive where it has none. */
    public Map<String, String> environment() {
        return hasClassArchive() ? Map.of("OTTLA_BUILD", "off") : Map.of("OTTLA_BUILD", "off", "OTTLA_ARCHIVE", "off");
    }

    /** The releases start too seldom to make up for the time that an archive takes. */
    boolean hasClassArchive() {
        return this == TODAY;
    }

    /** Its built checkout. That of a release is built from the git history if it is missing. */
    public Path home() {
        return this == TODAY ? Build.launcher().getParent() : Build.release(label);
    }
}
