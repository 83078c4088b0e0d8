package io.ottla.multinode.harness;

import java.nio.file.Path;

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
