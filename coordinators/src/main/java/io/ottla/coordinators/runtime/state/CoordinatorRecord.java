package io.ottla.coordinators.runtime.state;

import io.ottla.actors.marker.TransactionalProducer;
import java.util.Optional;

/** A log record of an entity. Only records change durable state. */
public interface CoordinatorRecord {
    /** The entity it tells of. */
    String entityId();

    /** The producer in whose transaction it is written, so that it takes effect when the transaction commits. */
    default Optional<TransactionalProducer> writtenIn() {
        return Optional.empty();
    }
}
