package io.ottla.actors.partition;

import java.util.concurrent.Executor;

/** Gives a replica's roles time, timers and threads. A node's host is the partition actor; a simulation has its own. Any thread. */
public interface ReplicaHost {
    /** The time of day, in milliseconds since 1970. */
    long wallMs();

    /** A monotonic time in milliseconds, for measuring durations. */
    long uptimeMs();

    /** Queues a command for the replica, behind those that wait already. */
    void tell(Partition.Command command);

    /** Queues a command for the replica when the delay has passed. */
    void tellAfter(long delayMs, Partition.Command command);

    /** Runs a job on these threads when the delay has passed, while the replica goes on. */
    void runInBackground(Executor threads, long delayMs, Runnable job);
}
