package io.ottla.http.rest.queue;

import java.util.Optional;

/**
 * A topic as one user reads it in one share group.
 *
 * @param member the name of the member that reads it alone; empty for the one that serves all the user's workers
 */
public record QueueId(String principal, String group, String topic, Optional<String> member) {
    /** The queue of the user's workers. */
    public QueueId(String principal, String group, String topic) {
        this(principal, group, topic, Optional.empty());
    }
}
