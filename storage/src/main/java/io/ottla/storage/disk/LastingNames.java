package io.ottla.storage.disk;

/**
 * Whether a log directory names its stamps, marks and notes without {@code .tmp}, so that a clean-up of temporary files spares them (safety
 * rule P5). Versions below level 5 read only the {@code .tmp} names. Thread-safe.
 */
public final class LastingNames {
    private volatile boolean used;

    /** Switches to the names without {@code .tmp}. Call once the cluster has committed level 5. */
    public void use() {
        used = true;
    }

    public boolean areUsed() {
        return used;
    }

    /** The suffix for a new stamp or {@link FailedForce} mark. */
    public String suffix() {
        return used ? "" : AtomicFile.TEMPORARY;
    }
}
