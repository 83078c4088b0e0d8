package io.ottla.protocol.api.transaction;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.transaction.state.InitResult;
import io.ottla.coordinators.transaction.state.TransactionCommand;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.LaterReply;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Sends a command to the transaction coordinator, and retries with a new producer id if the command needs one. */
public final class FreshProducerId {
    private final Broker broker;
    private final ApiKeys api;

    public FreshProducerId(Broker broker, ApiKeys api) {
        this.broker = broker;
        this.api = api;
    }

    /** Tells it the command that is made with an id or none. */
    public void tell(
            KafkaPrincipal principal,
            BiFunction<OptionalLong, Reply<InitResult>, TransactionCommand> command,
            Reply<InitResult> reply) {
        broker.transactions().tell(principal, command.apply(OptionalLong.empty(), first -> {
            if (first.needsFreshId()) {
                broker.producerIds().next().whenComplete((id, failure) -> {
                    if (failure == null) {
                        broker.transactions().tell(principal, command.apply(OptionalLong.of(id), reply));
                    } else {
                        reply.complete(failedLater(LaterReply.errorOf(api, failure)));
                    }
                });
            } else {
                reply.complete(first);
            }
        }));
    }

    /** While the controller cannot be reached, the code on which producers ask again. */
    private static InitResult failedLater(Errors error) {
        return InitResult.failed(error == Errors.REQUEST_TIMED_OUT ? Errors.COORDINATOR_LOAD_IN_PROGRESS : error);
    }
}
