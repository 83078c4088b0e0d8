package io.ottla.coordinators.runtime;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An entity whose state may no longer match the log. It makes its shard reload, and refuses commands until the shard stops it. Stopping at
 * once would leave the commands in its mailbox unanswered.
 */
final class FailedEntity {
    private static final Logger LOG = LoggerFactory.getLogger(FailedEntity.class);

    private FailedEntity() {}

    static Behavior<EntityActor.Command> create(
            ActorRef<CoordinatorShard.Command> shard, String id, RuntimeException failure) {
        LOG.error("a group or transactional id failed, reloading its coordinator partition: id={}", id, failure);
        shard.tell(CoordinatorShard.Resign.INSTANCE);
        return Behaviors.receive(EntityActor.Command.class)
                .onMessage(EntityActor.Execute.class, execute -> {
                    execute.command().refuse(Errors.NOT_COORDINATOR);
                    return Behaviors.same();
                })
                .onMessage(EntityActor.Resign.class, resign -> Behaviors.stopped())
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }
}
