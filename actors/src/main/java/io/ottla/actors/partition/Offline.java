package io.ottla.actors.partition;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Receive;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.directory.LogDirectory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * A replica whose disk failed, whose log is damaged, or that broke. It refuses everything with KAFKA_STORAGE_ERROR. Where the disk works, the log is opened
 * again after a pause, through recovery; a disk that failed is left alone until the node is started again.
 */
final class Offline extends AbstractBehavior<Partition.Command> {
    private final Replica replica;
    private boolean mayOpenAgain;

    /** A replica that was just lost; {@code openAgainMs} is how long it stays so, negative for as long as the node runs. */
    Offline(ActorContext<Partition.Command> context, Replica replica, Throwable cause, long openAgainMs) {
        super(context);
        this.replica = replica;
        this.mayOpenAgain = openAgainMs >= 0;
        replica.handle().retract();
        replica.handle().markFailed();
        replica.events().diskFailed(replica.handle(), cause);
        if (mayOpenAgain) {
            context.scheduleOnce(Duration.ofMillis(openAgainMs), context.getSelf(), new OpenAgain());
        }
    }

    /** The pause after a failure is over. */
    record OpenAgain() implements Partition.Internal {}

    /** A replica that cannot use its log. Where the disk has failed all others that live on it go with it; a damaged log is its own failure. */
    static Behavior<Partition.Command> because(
            ActorContext<Partition.Command> context, Replica replica, Throwable cause) {
        replica.handle().retract();
        boolean diskFailed = replica.suspect(replica.home().directory(), cause);
        return new Offline(
                context, replica, cause, diskFailed ? -1 : replica.wanted().failed(cause, Uptime.ms()));
    }

    /** Runs what touches the log; what fails takes the replica offline, not the node. */
    static Behavior<Partition.Command> ifDiskFails(
            ActorContext<Partition.Command> context, Replica replica, ReplicaLog log, Work work) {
        try {
            return work.run();
        } catch (RuntimeException failure) {
            context.getLog()
                    .error(
                            "{}: the log failed, the replica is offline",
                            replica.handle().id(),
                            failure);
            return withLog(context, replica, log, failure);
        }
    }

    /** Lets go of a log that failed. */
    static Behavior<Partition.Command> withLog(
            ActorContext<Partition.Command> context, Replica replica, ReplicaLog log, Throwable cause) {
        log.abandon();
        return because(context, replica, cause);
    }

    /** Something that touches the log. */
    interface Work {
        Behavior<Partition.Command> run();
    }

    @Override
    public Receive<Partition.Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(OpenAgain.class, this::onOpenAgain)
                .onMessage(Partition.FailDisk.class, this::onFailDisk)
                .onMessage(Partition.Close.class, this::onClose)
                .onMessage(Partition.Delete.class, this::onDelete)
                .onAnyMessage(this::onAnythingElse)
                .build();
    }

    private Behavior<Partition.Command> onOpenAgain(OpenAgain again) {
        Optional<PartitionActor.Settings> settings = replica.wanted().settings();
        if (!mayOpenAgain || settings.isEmpty()) {
            return this;
        }
        getContext().getLog().info("{}: opening the log again", replica.handle().id());
        return Opening.create(replica, settings.get(), CompletableFuture.completedFuture(true));
    }

    private Behavior<Partition.Command> onFailDisk(Partition.FailDisk fail) {
        mayOpenAgain &= fail.directory() != replica.home().directory();
        return this;
    }

    private Behavior<Partition.Command> onClose(Partition.Close close) {
        ErrorReplies.refuse(close, Errors.NOT_LEADER_OR_FOLLOWER);
        return new RemovedReplica(getContext(), Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /** A log that cannot be used goes all the same: another topic may get its name. */
    private Behavior<Partition.Command> onDelete(Partition.Delete delete) {
        boolean deleted = false;
        try {
            LogDirectory directory = replica.home().directory();
            TopicIdPartition id = replica.handle().id();
            if (delete.keepsFiles()) {
                directory.find(id).ifPresent(log -> directory.strays().setAside(log, replica.nowMs()));
            } else {
                directory.deleteIfThere(id).ifPresent(replica.disk()::execute);
            }
            deleted = true;
        } catch (RuntimeException failure) {
            getContext()
                    .getLog()
                    .warn("{}: the log cannot be deleted", replica.handle().id(), failure);
        }
        delete.done().complete(deleted);
        return new RemovedReplica(getContext(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private Behavior<Partition.Command> onAnythingElse(Partition.Command command) {
        replica.wanted().note(command);
        try {
            ErrorReplies.refuse(command, Errors.KAFKA_STORAGE_ERROR);
        } catch (RuntimeException failure) {
            getContext()
                    .getLog()
                    .error("{}: cannot answer a request", replica.handle().id(), failure);
        }
        return this;
    }
}
