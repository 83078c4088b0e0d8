package io.ottla.actors.partition.readers;

/** Receives every view that a replica publishes. It runs on the replica's thread, so it must only forward the view. */
@FunctionalInterface
public interface ViewListener {
    /** The replica shows something new, or nothing any more. */
    void changed();
}
