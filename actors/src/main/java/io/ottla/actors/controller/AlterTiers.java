package io.ottla.actors.controller;

import akka.actor.typed.ActorRef;
import io.ottla.actors.remote.ControlMessage;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/**
 * Changes the metadata of tiered storage; each change for itself.
 *
 * @param brokerEpoch the epoch of the asking broker's registration
 */
public record AlterTiers(int brokerId, long brokerEpoch, List<TierChange> changes, ActorRef<Altered> replyTo)
        implements Controller.TierRequest {
    @Override
    public void refuse(Errors error, String why) {
        replyTo.tell(new Altered(Collections.nCopies(changes.size(), new Result(error, why)), 0));
    }

    /** The results, in the order of the changes. */
    public record Altered(List<Result> results, long sequenceNr) implements ControlMessage {}

    /** What became of one change. Only NOT_CONTROLLER leaves that open. */
    public record Result(Errors error, String message) {}
}
