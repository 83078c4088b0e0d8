package io.ottla.actors.partition;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.ReceiveBuilder;
import io.ottla.actors.reply.Reply;
import org.apache.kafka.common.protocol.Errors;

/** What leaders and followers have in common: commands that concern only the log, and going offline when its disk fails. */
abstract class OnlineReplica extends AbstractBehavior<Partition.Command> {
    final Replica replica;
    final ReplicaLog log;

    OnlineReplica(ActorContext<Partition.Command> context, Replica replica, ReplicaLog log) {
        super(context);
        this.replica = replica;
        this.log = log;
    }

    /** Ends the role, and releases every request that waits for it. */
    abstract void resign(Errors why);

    /** Publishes the log's view after a change. */
    abstract void publish();

    /** Adds the common handlers behind those of the role, which are matched first because they are the frequent ones. */
    final ReceiveBuilder<Partition.Command> withLogCommands(ReceiveBuilder<Partition.Command> role) {
        return role.onMessage(Partition.AwaitData.class, this::onAwaitData)
                .onMessage(Partition.DescribeProducers.class, this::onDescribeProducers)
                .onMessage(Partition.ExpireProducers.class, this::onExpireProducers)
                .onMessage(Partition.Compaction.class, this::onCompaction)
                .onMessage(Partition.Trim.class, this::onTrim)
                .onMessage(Partition.Move.class, this::onMove)
                .onMessage(Partition.FailDisk.class, this::onFailDisk)
                .onMessage(Partition.Delete.class, this::onDelete)
                .onMessage(Partition.Close.class, this::onClose);
    }

    /** Takes the replica offline if one of these handlers throws. */
    final Receive<Partition.Command> offlineOnFailure(ReceiveBuilder<Partition.Command> handlers) {
        return new Guarded(getContext(), replica, true, handlers.build(), () -> {
            log.abandon();
            resign(Errors.KAFKA_STORAGE_ERROR);
        });
    }

    private Behavior<Partition.Command> onAwaitData(Partition.AwaitData await) {
        replica.handle().awaitWithoutTimeout(await);
        return this;
    }

    private Behavior<Partition.Command> onDescribeProducers(Partition.DescribeProducers describe) {
        describe.reply().complete(new Partition.ProducersDescribed(Errors.NONE, log.producers()));
        return this;
    }

    private Behavior<Partition.Command> onExpireProducers(Partition.ExpireProducers expire) {
        return guarded(() -> log.expireProducers(expire));
    }

    private Behavior<Partition.Command> onCompaction(Partition.Compaction step) {
        Behavior<Partition.Command> after = guarded(() -> {
            log.compact(step);
            publish();
        });
        if (after != this) {
            ErrorReplies.refuse(step, Errors.KAFKA_STORAGE_ERROR);
        }
        return after;
    }

    private Behavior<Partition.Command> onTrim(Partition.Trim trim) {
        return guarded(() -> {
            log.trim(trim);
            publish();
            log.forceIfDue(getContext());
        });
    }

    /** Answers a command that only a leader carries out. */
    final Behavior<Partition.Command> refuseAsFollower(Partition.Command command) {
        if (command instanceof Partition.Append append) {
            log.refuseForNow(append, AppendReply.Refused.of(Errors.NOT_LEADER_OR_FOLLOWER));
        } else {
            ErrorReplies.notLeader(command);
        }
        return this;
    }

    private Behavior<Partition.Command> onMove(Partition.Move move) {
        log.move(move);
        return this;
    }

    private Behavior<Partition.Command> onFailDisk(Partition.FailDisk fail) {
        if (!log.livesIn(fail.directory())) {
            return this;
        }
        resign(Errors.KAFKA_STORAGE_ERROR);
        return Offline.withLog(getContext(), replica, log, fail.cause());
    }

    private Behavior<Partition.Command> onDelete(Partition.Delete delete) {
        return leave(() -> log.delete(delete.keepsFiles()), delete.done(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private Behavior<Partition.Command> onClose(Partition.Close close) {
        return leave(log::close, close.done(), Errors.NOT_LEADER_OR_FOLLOWER);
    }

    private Behavior<Partition.Command> leave(Runnable last, Reply<Boolean> done, Errors why) {
        replica.handle().retract();
        resign(why);
        return RemovedReplica.after(last, done, getContext(), replica, log, why);
    }

    final Behavior<Partition.Command> guarded(Runnable work) {
        Behavior<Partition.Command> after = Offline.ifDiskFails(getContext(), replica, log, () -> {
            work.run();
            return this;
        });
        if (after != this) {
            resign(Errors.KAFKA_STORAGE_ERROR);
        }
        return after;
    }
}
