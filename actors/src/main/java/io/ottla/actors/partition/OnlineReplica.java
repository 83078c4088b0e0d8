package io.ottla.actors.partition;

import io.ottla.actors.reply.Reply;
import org.apache.kafka.common.protocol.Errors;

/** What leaders and followers have in common: commands that concern only the log, and going offline when its disk fails. */
abstract class OnlineReplica implements Role {
    final Replica replica;
    final ReplicaLog log;

    OnlineReplica(Replica replica, ReplicaLog log) {
        this.replica = replica;
        this.log = log;
    }

    /** Publishes the log's view after a change. */
    abstract void publish();

    /** Carries out the role's own commands, and passes the others to {@link #onLogCommand}. */
    abstract Role handle(Partition.Command command);

    /** Any exception takes the replica offline. */
    @Override
    public final Role receive(Partition.Command command) {
        if (command instanceof Partition.Append append
                && append.reply() instanceof AppendReply.Withdrawable sender
                && !sender.claim()) {
            return this;
        }
        replica.wanted().note(command);
        try {
            if (command instanceof Partition.Lead lead) {
                log.decided(lead.partition());
            } else if (command instanceof Partition.Follow follow) {
                log.decided(follow.partition());
            }
            return handle(command);
        } catch (RuntimeException | AssertionError | StackOverflowError failure) {
            return Offline.afterFailed(command, replica, failure, () -> {
                log.abandon();
                resign(Errors.KAFKA_STORAGE_ERROR);
            });
        }
    }

    final Role onLogCommand(Partition.Command command) {
        return switch (command) {
            case Partition.AwaitData await -> onAwaitData(await);
            case Partition.DescribeProducers describe -> onDescribeProducers(describe);
            case Partition.ExpireProducers expire -> onExpireProducers(expire);
            case Partition.CheckForced asked -> onCheckForced(asked);
            case Partition.Compaction step -> onCompaction(step);
            case Partition.ApplyRepair repair -> onRepair(repair);
            case Partition.Trim trim -> onTrim(trim);
            case Partition.Move move -> onMove(move);
            case ReplicaMove.Failed failed -> {
                log.relocation().failed(failed);
                yield this;
            }
            case Partition.FailDisk fail -> onFailDisk(fail);
            case Partition.Delete delete -> onDelete(delete);
            case Partition.Close close -> onClose(close);
            default -> onOther(command);
        };
    }

    private Role onAwaitData(Partition.AwaitData await) {
        replica.handle().awaitWithoutTimeout(await);
        return this;
    }

    private Role onDescribeProducers(Partition.DescribeProducers describe) {
        describe.reply().complete(new Partition.ProducersDescribed(Errors.NONE, log.producers()));
        return this;
    }

    private Role onExpireProducers(Partition.ExpireProducers expire) {
        return guarded(() -> log.expireProducers(expire));
    }

    private Role onCheckForced(Partition.CheckForced asked) {
        return guarded(() -> {
            log.flushes().startIfDue();
            asked.check().look(log.view().logEndOffset(), log.files().flushedOffset());
        });
    }

    @SuppressWarnings("ReferenceEquality") // a role that goes on returns itself
    private Role onCompaction(Partition.Compaction step) {
        Role after = guarded(() -> {
            log.compact(step);
            publish();
        });
        if (after != this) {
            ErrorReplies.refuse(step, Errors.KAFKA_STORAGE_ERROR);
        }
        return after;
    }

    @SuppressWarnings("ReferenceEquality") // a role that goes on returns itself
    private Role onRepair(Partition.ApplyRepair repair) {
        Role after = guarded(() -> {
            boolean made = log.applyRepair(repair.change());
            publish();
            log.flushes().startIfDue();
            repair.reply().complete(made);
        });
        if (after != this) {
            ErrorReplies.refuse(repair, Errors.KAFKA_STORAGE_ERROR);
        }
        return after;
    }

    private Role onTrim(Partition.Trim trim) {
        return guarded(() -> {
            log.tiered().trim(trim);
            publish();
            log.flushes().startIfDue();
        });
    }

    /** Refuses a command that this role does not handle, with NOT_LEADER_OR_FOLLOWER. Leaders override this. */
    Role onOther(Partition.Command command) {
        if (command instanceof Partition.Append append) {
            log.refuseForNow(append, AppendReply.Refused.of(Errors.NOT_LEADER_OR_FOLLOWER));
        } else {
            ErrorReplies.notLeader(command);
        }
        return this;
    }

    private Role onMove(Partition.Move move) {
        log.relocation().begin(move);
        return this;
    }

    private Role onFailDisk(Partition.FailDisk fail) {
        if (!log.relocation().livesIn(fail.directory())) {
            return this;
        }
        resign(Errors.KAFKA_STORAGE_ERROR);
        return Offline.withLog(replica, log, fail.cause());
    }

    private Role onDelete(Partition.Delete delete) {
        return leave(() -> log.delete(delete.keepsFiles()), delete.done(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private Role onClose(Partition.Close close) {
        return leave(log::close, close.done(), Errors.NOT_LEADER_OR_FOLLOWER);
    }

    private Role leave(Runnable last, Reply<Boolean> done, Errors why) {
        replica.handle().retract();
        resign(why);
        return RemovedReplica.after(last, done, replica, log, why);
    }

    @SuppressWarnings("ReferenceEquality") // a role that goes on returns itself
    final Role guarded(Runnable work) {
        Role after = Offline.ifDiskFails(replica, log, () -> {
            work.run();
            return this;
        });
        if (after != this) {
            resign(Errors.KAFKA_STORAGE_ERROR);
        }
        return after;
    }
}
