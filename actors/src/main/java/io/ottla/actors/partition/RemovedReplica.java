package io.ottla.actors.partition;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ottla.actors.reply.Reply;
import java.time.Duration;
import org.apache.kafka.common.protocol.Errors;

/**
 * A closed or deleted replica. It answers late commands with an error so that their senders do not hang, and stops
 * after an idle period.
 */
final class RemovedReplica extends AbstractBehavior<Partition.Command> {
    private static final Duration QUIET = Duration.ofSeconds(10);

    private final Errors why;

    RemovedReplica(ActorContext<Partition.Command> context, Errors why) {
        super(context);
        this.why = why;
        context.setReceiveTimeout(QUIET, new Quiet());
    }

    /** Does the last thing with the log and answers, also where it fails: nobody may wait for ever for a replica to close. */
    static Behavior<Partition.Command> after(
            Runnable last,
            Reply<Boolean> done,
            ActorContext<Partition.Command> context,
            Replica replica,
            ReplicaLog log,
            Errors why) {
        boolean isDone = false;
        try {
            last.run();
            isDone = true;
        } catch (RuntimeException failure) {
            context.getLog()
                    .error(
                            "{}: cannot close or remove the log",
                            replica.handle().id(),
                            failure);
            log.abandon();
            boolean unused = replica.suspect(replica.home().directory(), failure);
            replica.events().diskFailed(replica.handle(), failure);
        }
        done.complete(isDone);
        return new RemovedReplica(context, why);
    }

    /** Nobody has sent anything for a while. */
    record Quiet() implements Partition.Internal {}

    @Override
    public Receive<Partition.Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Quiet.class, quiet -> Behaviors.stopped())
                .onAnyMessage(this::onAnythingElse)
                .build();
    }

    private Behavior<Partition.Command> onAnythingElse(Partition.Command command) {
        ErrorReplies.refuse(command, why);
        return this;
    }
}
