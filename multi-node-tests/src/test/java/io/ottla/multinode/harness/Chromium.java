package io.ottla.multinode.harness;

/** The browser of the console's tests. */
public final class Chromium {
    private Chromium() {}

    /** The path of the executable, which the calling test requires. */
    public static String require() {
        return Requirement.program("chromium").toString();
    }
}
