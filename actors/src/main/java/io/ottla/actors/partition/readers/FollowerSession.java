package io.ottla.actors.partition.readers;

/** A follower's place in its fetch session on this node. Readable from any thread. */
public interface FollowerSession extends ViewListener {
    /** The follower's node. */
    int follower();

    /** The {@code Uptime} of the session's last request. */
    long heardAtMs();

    /** The first offset of the follower's log, as it has last said. */
    long logStartOffset();
}
