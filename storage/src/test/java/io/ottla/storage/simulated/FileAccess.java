package io.ottla.storage.simulated;

/** What is done to a file, see {@link InMemoryDisk#beforeNext}. */
public enum FileAccess {
    /** Opening or creating it. */
    OPEN,
    /** Reading from it. */
    READ,
    /** Writing to it. */
    WRITE,
    /** Giving it another name. */
    RENAME,
    /** An fsync of it. */
    FORCE
}
