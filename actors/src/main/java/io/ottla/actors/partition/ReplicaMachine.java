package io.ottla.actors.partition;

import io.ottla.storage.disk.StorageException;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;

/**
 * One partition replica, in its present {@link Role}. It is given one command at a time, by its actor or by a simulation.
 *
 * <pre>
 *   Opening --log open--> Following &lt;--Follow-- Leading
 *      |  ^                   |  --Lead(higher epoch)-->  |
 *      |  '---after a pause---.                           |
 *      '------error-----> Offline &lt;-------- error --------'
 * </pre>
 *
 * A replica of a tiered topic passes through {@link Rebuilding} on its way to either role.
 */
public final class ReplicaMachine {
    private final PartitionHandle handle;
    private Role role;

    private ReplicaMachine(PartitionHandle handle, Role first) {
        this.handle = handle;
        this.role = first;
    }

    /** A replica that opens its log and then waits to be told its role. {@link PartitionActor#create} explains the parameters. */
    public static ReplicaMachine open(
            int nodeId,
            PartitionHandle handle,
            ReplicaLocation home,
            PartitionActor.Settings settings,
            CompletionStage<?> folderIsFree,
            Replication replication,
            PartitionEvents events,
            ReplicaHost host) {
        Replica replica =
                new Replica(nodeId, handle, new Wanted(), new Replica.CurrentHome(home), replication, events, host);
        replica.wanted().configure(settings);
        return new ReplicaMachine(handle, new Opening(replica, settings, folderIsFree));
    }

    /** A replica whose log is lost. It is offline for as long as the node runs. */
    static ReplicaMachine withoutLog(
            int nodeId,
            PartitionHandle handle,
            ReplicaLocation any,
            Replication replication,
            PartitionEvents events,
            ReplicaHost host) {
        Replica replica =
                new Replica(nodeId, handle, new Wanted(), new Replica.CurrentHome(any), replication, events, host);
        StorageException cause = new StorageException(handle.id()
                + ": its log is missing; put its folder or volume back and restart, or run an unclean election");
        return new ReplicaMachine(handle, new Offline(replica, cause, -1));
    }

    /** Carries out a command. Returns false once the replica is removed and has been idle for a while, so that its actor can stop. */
    public boolean receive(Partition.Command command) {
        role = role.receive(command);
        return !(role instanceof RemovedReplica removed && removed.isQuiet());
    }

    /** No command will be received any more. Answers the requests that wait, and has the handle refuse later ones. */
    void stop() {
        handle.deliverTo(ErrorReplies::notLeader);
        if (!(role instanceof RemovedReplica)) {
            handle.retract();
            role.resign(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }
}
