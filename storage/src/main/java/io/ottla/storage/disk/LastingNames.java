package io.ottla.storage.disk;

/**
 * Whether a log directory names its files so that a clean-up of temporary files spares them (safety rule P5). Versions below level 5 read
 * only the temporary names. Thread-safe.
 */
public final class LastingNames {
    private volatile boolean used;

    /** The cluster has committed level 5. */
    public void use() {
        used = true;
    }

    public boolean areUsed() {
        return used;
    }

    /** What the name of a new stamp or mark ends in. */
    public String suffix() {
        return used ? "" : AtomicFile.TEMPORARY;
    }
}
