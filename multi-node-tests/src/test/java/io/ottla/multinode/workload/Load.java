package io.ottla.multinode.workload;

import java.util.Map;

/** Clients that work through the faults of a run, and their checker. Closing ends them without a check. */
public interface Load extends AutoCloseable {
    /** What a client does. */
    enum Work {
        RECORDS,
        TRANSACTIONS,
        READS
    }

    /** A client, or its share of one partition. Each can stand still by itself. */
    record Client(Work work, String name) {}

    /**
     * For each client, a number that rises while it is served. Any thread may ask.
     *
     * @throws AssertionError if a client has given up
     */
    Map<Client, Long> progress();

    /** The cluster is whole, and a fault comes next. */
    void beforeFault();

    /** Ends the work and checks what the clients were told. The cluster is whole. */
    void finish();

    /** After closing: deletes the connectors and links that it has made. */
    default void remove() {}

    /** After closing: a restored cluster has taken the place of the first. Follows the manual, and checks that the work goes on. */
    default void goOnAfterRestore() {}

    @Override
    void close();
}
