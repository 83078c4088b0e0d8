package io.ottla.limits.level;

import java.util.Objects;

/** The release that runs. */
public final class Release {
    /** Its version, as the build wrote it into the jar. */
    public static final String VERSION =
            Objects.requireNonNullElse(Release.class.getPackage().getImplementationVersion(), "unpackaged");

    private Release() {}
}
