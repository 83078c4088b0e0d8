package io.ottla.coordinators.share.state;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import org.apache.kafka.common.protocol.Errors;

/** A command for the state of a share partition. */
public sealed interface StateCommand extends CoordinatorCommand {
    /** A request and who waits for its answer. */
    record Call(StateRequest request, Reply<StateAnswer> reply) implements StateCommand {
        @Override
        public String entityId() {
            return request.id().key();
        }

        @Override
        public void refuse(Errors error) {
            reply.complete(StateAnswer.of(error));
        }
    }

    /** Deletes the state if its topic is gone. */
    record Expire(String entityId) implements StateCommand {
        @Override
        public void refuse(Errors error) {
            // Nobody waits for it, and the next round tries again.
        }

        @Override
        public boolean isAwaited() {
            return false;
        }
    }
}
