package io.ottla.actors.controller.state;

import io.ottla.actors.metadata.MetadataEvent;
import java.util.List;

/**
 * The controller's decision on a command: the events to commit, and the response to send after the commit.
 *
 * @param events the changes; none for a refusal or a query
 * @param answer the response to send after the events are committed
 * @param <R> the type of the response
 */
public record Decision<R>(List<MetadataEvent> events, R answer) {
    public Decision {
        events = List.copyOf(events);
    }
}
