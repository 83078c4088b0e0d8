package io.ottla.actors.controller.state;

import io.ottla.actors.metadata.MetadataEvent;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The result of one command: its events, and the answer to give once they are committed.
 *
 * @param events what changes
 * @param reply sends the answer; it is given the sequence number of the last committed event
 */
public record EventsAndReply(List<MetadataEvent> events, LongConsumer reply) {
    /** Answers; to be called when the events are committed. */
    public void answer(long sequenceNr) {
        reply.accept(sequenceNr);
    }
}
