package io.ottla.actors.partition;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.StorageException;
import java.time.Clock;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Makes the actor of one partition replica.
 *
 * <pre>
 *   Opening --log open--> Following &lt;--Follow-- Leading
 *      |  ^                   |  --Lead(higher epoch)-->  |
 *      |  '---after a pause---.                           |
 *      '------error-----> Offline &lt;-------- error --------'
 * </pre>
 *
 * A replica of a tiered topic passes through {@link Rebuilding} on its way to either role.
 *
 * <p>Runs on its log directory's dispatcher, where appending to the page cache is allowed (safety rule R5). A replica that is moved to another
 * directory stays on its dispatcher until the node starts again: an actor that were made anew would forget what it has proposed as leader.
 */
public final class PartitionActor {
    private PartitionActor() {}

    /**
     * A replica that opens its log and then waits to be told its role.
     *
     * @param nodeId the node it is on
     * @param handle where it publishes what readers may see
     * @param directory where its log is or will be
     * @param settings the topic's settings
     * @param folderIsFree completes when no other replica uses the log's folder: a topic may be made anew under its old name
     * @param threads where its disk work runs
     * @param replication how it reaches the partition's other replicas
     * @param events told what becomes of it
     * @param clock the time
     */
    public static Behavior<Partition.Command> create(
            int nodeId,
            PartitionHandle handle,
            LogDirectory directory,
            Settings settings,
            CompletionStage<?> folderIsFree,
            DiskThreads threads,
            Replication replication,
            PartitionEvents events,
            Clock clock) {
        ReplicaLocation home = new ReplicaLocation(directory, threads);
        handle.livesIn(directory.path());
        Replica replica =
                new Replica(nodeId, handle, new Wanted(), new Replica.CurrentHome(home), replication, events, clock);
        replica.wanted().configure(settings);
        return Opening.create(replica, settings, folderIsFree);
    }

    /**
     * A replica whose log is lost, or in a directory that is not there: it refuses everything, and reports that its disk failed. It is never opened.
     *
     * @param nodeId the node it is on
     * @param handle where it would publish
     * @param any another home on the node, which it does not use
     */
    public static Behavior<Partition.Command> createOffline(
            int nodeId,
            PartitionHandle handle,
            ReplicaLocation any,
            Replication replication,
            PartitionEvents events,
            Clock clock) {
        Replica replica =
                new Replica(nodeId, handle, new Wanted(), new Replica.CurrentHome(any), replication, events, clock);
        StorageException cause = new StorageException(handle.id()
                + ": its log is missing; put its folder or volume back and restart, or run an unclean election");
        return Behaviors.setup(context -> new Offline(context, replica, cause, -1));
    }

    /** The settings of a topic and its brokers, as far as a replica needs them, and the partition's pointer into tiered storage. */
    public record Settings(LogConfig log, ReplicationRules rules, TierPointer tier) {
        /** Of a partition that has nothing in tiered storage. */
        public Settings(LogConfig log, ReplicationRules rules) {
            this(log, rules, TierPointer.NONE);
        }
    }

    /**
     * The threads of a log directory for what waits for its disk.
     *
     * @param disk recovery, deletion, reads of cold files
     * @param flushes fsyncs that acknowledgements wait for
     * @param writeBack all other fsyncs, which may be large
     */
    public record DiskThreads(Executor disk, Executor flushes, Executor writeBack) {
        /** With one executor for all fsyncs. */
        public DiskThreads(Executor disk, Executor flushes) {
            this(disk, flushes, flushes);
        }
    }
}
