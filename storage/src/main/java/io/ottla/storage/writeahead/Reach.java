package io.ottla.storage.writeahead;

/** How far a log's entry reaches into its active segment. It may take in further appends until its round begins. */
public interface Reach {
    /** Moves on to the log's present end, where an fsync of the same segment suffices for that. */
    void extend();

    /** Whether further batches are likely to follow at once. */
    boolean expectsMore();

    /** The bytes of the active segment that it covers. */
    int activeBytes();
}
