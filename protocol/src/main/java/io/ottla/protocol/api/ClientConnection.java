package io.ottla.protocol.api;

import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicPartition;

/** The connection of a request, as far as handlers may know it. */
public interface ClientConnection {
    /** A name for logs and fetch sessions, unique on this node. */
    String id();

    /**
     * The connection's event loop: work that must not race with its other requests. Never fails; once the node's port is
     * closed it runs nothing any more.
     */
    Executor eventLoop();

    /** Whether anybody is there to hear an answer. */
    default boolean isOpen() {
        return true;
    }

    /**
     * Runs a task on the event loop after a delay; cancelling is cheap. A task that is not due when the connection closes
     * never runs: nobody waits for what it would do.
     */
    Cancellable schedule(Runnable task, long delayMs);

    /** Like {@link #schedule}, but for a task that cleans up. It runs on a closed connection too. */
    default Cancellable scheduleEvenIfClosed(Runnable task, long delayMs) {
        return schedule(task, delayMs);
    }

    /** Runs a task on the event loop when the connection closes. Any thread may cancel it. */
    default Cancellable whenClosed(Runnable task) {
        return () -> {};
    }

    /**
     * Has this connection read from now on however much memory the requests of clients hold: it is another node's, and what they wait for
     * may depend on it.
     */
    default void servesCluster() {}

    /** Reads no further request for this long, because the client is over a quota. Any thread may call it. */
    default void mute(long delayMs) {}

    /** Whether a quota has ever delayed this connection. */
    default boolean wasMuted() {
        return false;
    }

    /** Notes that the client asked for a partition that another node leads. Any thread may call it. */
    default void askedWrongLeader(TopicPartition partition, int leader, int leaderEpoch) {}

    /** Whether {@link #askedWrongLeader} was called for this partition. A connection remembers one partition at a time. */
    default boolean hasAskedWrongLeader(TopicPartition partition) {
        return false;
    }

    /** The node's metadata may be stale (safety rule M12). Has the client ask another node next time. Any thread may call it. */
    default void sendElsewhere() {}

    /** Closes the connection after what is already answered (an error to a request that takes no response). */
    void closeAfterReplies();

    /** What the connection knows of its client. Use it on the event loop. */
    default Client client() {
        return new Client() {};
    }

    /** The client's own port; 0 if it is unknown. */
    default int clientPort() {
        return 0;
    }

    /** The client of a connection. */
    interface Client {
        /** It has named its library. */
        default void uses(String name, String version) {}

        /** Empty until it has named one. */
        default String softwareName() {
            return "";
        }

        /** Empty until it has named one. */
        default String softwareVersion() {
            return "";
        }

        /** Notes a commit of offsets without a member, and returns whether it is this connection's first for the group. */
        default boolean commitsFirstTo(String group) {
            return true;
        }
    }

    /** Something scheduled that may be called off. */
    interface Cancellable {
        /** Calls it off; harmless when it ran already. */
        void cancel();
    }
}
