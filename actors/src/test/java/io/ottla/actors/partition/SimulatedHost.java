package io.ottla.actors.partition;

import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.partition.PartitionLog;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/** Runs the real roles of one replica in a simulation's thread, as the partition actor does in a node. */
public final class SimulatedHost implements ReplicaHost {
    private final Surroundings surroundings;
    private final PartitionHandle handle;
    private final ReplicaMachine machine;
    private final Deque<Partition.Command> mailbox = new ArrayDeque<>();
    private @Nullable PartitionLog log;
    private @Nullable Throwable failure;
    private boolean busy;
    private boolean stopped;

    /** The process that a replica runs in, and the simulation that watches it. */
    public interface Surroundings {
        /** The time of day. */
        long wallMs();

        /** The time for periods. */
        long uptimeMs();

        /** Runs a step later, if the process still lives then. */
        void after(long delayMs, Runnable step);

        /** How long the next job takes that runs in the background. */
        long jobMs();

        /** How long a command waits that finds the mailbox empty; with 0 it is carried out at once. */
        default long mailboxMs() {
            return 0;
        }

        /** Whether the replica may go offline without failing the test. */
        default boolean mayGoOffline() {
            return false;
        }

        /** Must run {@code receive}, which hands the command to the replica. Invariants are checked around it. */
        void around(Partition.Command command, Runnable receive);
    }

    /** A replica that opens its log in this directory once the folder is free. */
    public SimulatedHost(
            int nodeId,
            TopicIdPartition id,
            LogDirectory directory,
            PartitionActor.Settings settings,
            CompletionStage<?> folderIsFree,
            Replication replication,
            Surroundings surroundings) {
        this.surroundings = surroundings;
        this.handle = new PartitionHandle(id);
        handle.livesIn(directory.path());
        handle.deliverTo(this::tell);
        ReplicaLocation home =
                new ReplicaLocation(directory, new PartitionActor.DiskThreads(Runnable::run, Runnable::run));
        PartitionEvents events = new PartitionEvents() {
            @Override
            public void diskFailed(PartitionHandle partition, Throwable cause) {
                failure = cause;
            }
        };
        this.machine = ReplicaMachine.open(nodeId, handle, home, settings, folderIsFree, replication, events, this);
    }

    /** Whether this command brings what a rebuild has asked tiered storage for. */
    public static boolean isHandover(Partition.Command command) {
        return command instanceof Rebuilding.HandedOver;
    }

    /** What the rest of a node sees of the replica. */
    public PartitionHandle handle() {
        return handle;
    }

    /** The log behind the roles, once it is open: to look at its producers, and to break a rule on purpose. */
    public Optional<PartitionLog> log() {
        return Optional.ofNullable(log);
    }

    /** Whether no command waits. */
    public boolean isIdle() {
        return mailbox.isEmpty();
    }

    /** The process has ended. */
    public void stop() {
        stopped = true;
    }

    @Override
    public long wallMs() {
        return surroundings.wallMs();
    }

    @Override
    public long uptimeMs() {
        return surroundings.uptimeMs();
    }

    /** What the replica tells itself comes in a step of its own: a future that runs this method would swallow a violation. */
    @Override
    public void tell(Partition.Command command) {
        if (command instanceof Partition.Internal) {
            tellAfter(0, command);
        } else {
            deliver(command);
        }
    }

    /** Carries out this command and all before it. For a step of the simulation that is not within the replica. */
    public void tellAtOnce(Partition.Command command) {
        mailbox.add(command);
        busy = true;
        drain();
    }

    private void deliver(Partition.Command command) {
        mailbox.add(command);
        if (!busy) {
            busy = true;
            long waitMs = surroundings.mailboxMs();
            if (waitMs == 0) {
                drain();
            } else {
                surroundings.after(waitMs, this::drain);
            }
        }
    }

    private void drain() {
        while (!stopped && !mailbox.isEmpty()) {
            Partition.Command command = mailbox.remove();
            if (command instanceof Opening.Opened opened) {
                log = opened.log();
            }
            surroundings.around(command, () -> receive(command));
        }
        busy = false;
    }

    private void receive(Partition.Command command) {
        machine.receive(command);
        if (failure != null && !surroundings.mayGoOffline()) {
            throw new AssertionError("the replica is offline: " + failure, failure);
        }
    }

    @Override
    public void tellAfter(long delayMs, Partition.Command command) {
        surroundings.after(delayMs, () -> deliver(command));
    }

    @Override
    public void runInBackground(Executor threads, long delayMs, Runnable job) {
        surroundings.after(delayMs + surroundings.jobMs(), () -> threads.execute(job));
    }
}
