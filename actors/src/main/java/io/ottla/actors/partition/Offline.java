package io.ottla.actors.partition;

import io.ottla.storage.directory.LogDirectory;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica whose disk failed, whose log is damaged, or whose role threw an exception. It refuses everything with KAFKA_STORAGE_ERROR. If
 * the disk works, the log is reopened and recovered after a pause. A failed disk is not used until the node restarts.
 */
final class Offline implements Role {
    private static final Logger LOG = LoggerFactory.getLogger(Offline.class);

    private final Replica replica;
    private boolean mayOpenAgain;

    /** Takes the replica offline for {@code openAgainMs}; a negative value means until the node restarts. */
    Offline(Replica replica, Throwable cause, long openAgainMs) {
        this.replica = replica;
        this.mayOpenAgain = openAgainMs >= 0;
        replica.handle().retract();
        replica.handle().markFailed();
        replica.events().diskFailed(replica.handle(), cause);
        if (mayOpenAgain) {
            replica.host().tellAfter(openAgainMs, new OpenAgain());
        }
    }

    /** The pause after a failure is over. */
    record OpenAgain() implements Partition.Internal {}

    /**
     * Takes a replica offline. If the cause is a failed disk, all other replicas in its directory go offline too; a damaged log affects no
     * other.
     */
    static Role because(Replica replica, Throwable cause) {
        replica.handle().retract();
        boolean diskFailed = replica.suspect(replica.home().directory(), cause);
        return new Offline(replica, cause, diskFailed ? -1 : replica.wanted().failed(cause, replica.uptimeMs()));
    }

    /** Runs work on the log. An exception takes the replica offline, not the node. */
    static Role ifDiskFails(Replica replica, ReplicaLog log, Work work) {
        try {
            return work.run();
        } catch (RuntimeException failure) {
            LOG.error(
                    "{}: the log failed, the replica is offline",
                    replica.handle().id(),
                    failure);
            return withLog(replica, log, failure);
        }
    }

    /**
     * A role has thrown during a command. A stopped actor would leave a stale view published and requests unanswered (safety rule R7).
     *
     * @param letGo closes the log, and answers the requests that wait for the role
     */
    static Role afterFailed(Partition.Command command, Replica replica, Throwable failure, Runnable letGo) {
        TopicIdPartition id = replica.handle().id();
        LOG.error(
                "{}: handling {} failed, the replica is offline",
                id,
                command.getClass().getSimpleName(),
                failure);
        Role offline = because(replica, failure);
        try {
            letGo.run();
            ErrorReplies.refuse(command, Errors.KAFKA_STORAGE_ERROR);
        } catch (RuntimeException again) {
            LOG.error("{}: cannot release the resources of the failed replica", id, again);
        }
        return offline;
    }

    /** Abandons a failed log, and takes the replica offline. */
    static Role withLog(Replica replica, ReplicaLog log, Throwable cause) {
        log.abandon();
        return because(replica, cause);
    }

    /** Work on the log that returns the next role. */
    interface Work {
        Role run();
    }

    @Override
    public Role receive(Partition.Command command) {
        return switch (command) {
            case OpenAgain _ -> onOpenAgain();
            case Partition.FailDisk fail -> onFailDisk(fail);
            case Partition.Close close -> onClose(close);
            case Partition.Delete delete -> onDelete(delete);
            default -> onAnythingElse(command);
        };
    }

    @Override
    public void resign(Errors why) {
        // No request waits here.
    }

    private Role onOpenAgain() {
        Optional<PartitionActor.Settings> settings = replica.wanted().settings();
        if (!mayOpenAgain || settings.isEmpty()) {
            return this;
        }
        LOG.info("{}: opening the log again", replica.handle().id());
        return new Opening(replica, settings.get(), CompletableFuture.completedFuture(true));
    }

    private Role onFailDisk(Partition.FailDisk fail) {
        mayOpenAgain &= fail.directory() != replica.home().directory();
        return this;
    }

    private Role onClose(Partition.Close close) {
        ErrorReplies.refuse(close, Errors.NOT_LEADER_OR_FOLLOWER);
        return new RemovedReplica(replica.host(), Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /** Removes the log although it is unusable, because a new topic may need its folder name. */
    private Role onDelete(Partition.Delete delete) {
        boolean deleted = false;
        try {
            LogDirectory directory = replica.home().directory();
            TopicIdPartition id = replica.handle().id();
            if (delete.keepsFiles()) {
                directory.find(id).ifPresent(log -> directory.strays().setAside(log, replica.nowMs()));
            } else {
                directory.deleteIfThere(id).ifPresent(files -> replica.onDiskThread(0, files));
            }
            deleted = true;
        } catch (RuntimeException failure) {
            LOG.warn("{}: the log cannot be deleted", replica.handle().id(), failure);
        }
        delete.done().complete(deleted);
        return new RemovedReplica(replica.host(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private Role onAnythingElse(Partition.Command command) {
        replica.wanted().note(command);
        try {
            ErrorReplies.refuse(command, Errors.KAFKA_STORAGE_ERROR);
        } catch (RuntimeException failure) {
            LOG.error("{}: cannot answer a request", replica.handle().id(), failure);
        }
        return this;
    }
}
