package io.ottla.actors.partition.readers;

/** Notified whenever a replica's view changes. It runs on the thread that makes the change, so it must only pass the notification on. */
@FunctionalInterface
public interface ViewListener {
    /** The replica has published a new view, or has retracted its view. */
    void changed();
}
