package io.ottla.actors.partition;

import io.ottla.actors.partition.state.Losses;
import io.ottla.actors.reply.Stages;
import io.ottla.storage.partition.PartitionLog;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A replica whose log is being opened or recovered on a disk thread. Commands are queued meanwhile. */
final class Opening implements Role {
    private static final Logger LOG = LoggerFactory.getLogger(Opening.class);

    private static final int MAX_WAITING = 8_704;

    /**
     * The queue length up to which client commands are accepted; enough for many connections with full pipelines. Their bytes are bounded
     * where they are read. The rest of the queue is reserved for the node's own commands, which must not be lost.
     */
    private static final int DATA_COMMANDS = 8_192;

    private final Replica replica;
    private final PartitionActor.Settings settings;
    private final Deque<Partition.Command> waiting = new ArrayDeque<>(0);

    Opening(Replica replica, PartitionActor.Settings settings, CompletionStage<?> folderIsFree) {
        this.replica = replica;
        this.settings = settings;
        // The role is known only when an offline replica reopens. So the first attempt never drops unreadable records,
        // and a transient read error loses nothing.
        boolean salvages = replica.wanted().role().orElse(null) instanceof Partition.Follow follow
                && Losses.mayCutUnreadable(follow.partition(), replica.nodeId());
        var _ = folderIsFree
                .thenApplyAsync(free -> replica.open(settings.log(), salvages), job -> replica.onDiskThread(0, job))
                .whenComplete((log, failure) ->
                        replica.host().tell(log != null ? new Opened(log) : new OpenFailed(Stages.unwrap(failure))));
    }

    /** The log is open. */
    record Opened(PartitionLog log) implements Partition.Internal {}

    /** The log could not be opened. */
    record OpenFailed(Throwable cause) implements Partition.Internal {}

    @Override
    public Role receive(Partition.Command command) {
        Role next;
        try {
            next = handle(command);
        } catch (RuntimeException | AssertionError | StackOverflowError failure) {
            next = Offline.afterFailed(command, replica, failure, () -> {});
        }
        while (next != this && !waiting.isEmpty()) {
            next = next.receive(waiting.remove());
        }
        return next;
    }

    private Role handle(Partition.Command command) {
        if (command instanceof Opened opened) {
            Role next = goOn(new ReplicaLog(replica, opened.log(), settings));
            replica.events().opened(replica.handle());
            return next;
        } else if (command instanceof OpenFailed failed) {
            LOG.error(
                    "{}: cannot open the log, the replica is offline",
                    replica.handle().id(),
                    failed.cause());
            return Offline.because(replica, failed.cause());
        } else if (!(command instanceof Partition.Maintain || command instanceof Partition.ExpireProducers)) {
            queue(command);
        }
        return this;
    }

    /**
     * The first role after opening. After a failure the replica resumes following, but never leads again in the same epoch (safety rule
     * R7).
     */
    private Role goOn(ReplicaLog log) {
        Partition.Command role = replica.wanted().role().orElse(null);
        if (role instanceof Partition.Follow follow) {
            int epoch = follow.partition().leaderEpoch();
            return new Following(replica, log, epoch - 1).receive(follow);
        }
        int epoch = role instanceof Partition.Lead lead ? lead.partition().leaderEpoch() : -1;
        return new Following(replica, log, epoch);
    }

    private void queue(Partition.Command command) {
        if (waiting.size() >= DATA_COMMANDS && ErrorReplies.canRefuse(command)) {
            ErrorReplies.notLeader(command);
        } else if (waiting.size() >= MAX_WAITING) {
            throw new IllegalStateException(MAX_WAITING + " commands wait for the log to open");
        } else {
            waiting.add(command);
        }
    }

    @Override
    public void resign(Errors why) {
        while (!waiting.isEmpty()) {
            ErrorReplies.refuse(waiting.remove(), why);
        }
    }
}
