package io.ottla.multinode.harness;

import java.nio.file.Path;
import java.util.Map;

/** The build of Ottla that a node runs. */
public enum Version {
    TODAY,
    FIRST_RELEASE,
    SECOND_RELEASE,
    THIRD_RELEASE;

    /** Its launcher script. */
    public Path launcher() {
        return home().resolve("ottla");
    }

    /** What its launcher needs to run what is built, and to make no class archive where it has none. */
    public Map<String, String> environment() {
        return hasClassArchive() ? Map.of("OTTLA_BUILD", "off") : Map.of("OTTLA_BUILD", "off", "OTTLA_ARCHIVE", "off");
    }

    /** The two oldest releases start too seldom to make up for the time that an archive takes. */
    boolean hasClassArchive() {
        return this == TODAY || this == THIRD_RELEASE;
    }

    /** Its built checkout. */
    public Path home() {
        return switch (this) {
            case TODAY -> Build.launcher().getParent();
            case FIRST_RELEASE -> Build.release("7cf9837");
            case SECOND_RELEASE -> Build.release("4704f9f0");
            case THIRD_RELEASE -> Build.release("0c10b545");
        };
    }
}
