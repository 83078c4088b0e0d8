package io.ottla.actors.simulation.cluster;

import io.ottla.storage.config.LogConfig;
import java.util.Random;

/** What goes on in a simulated cluster besides its own affairs. */
public interface Workload {
    /** How many partitions it needs, each of three replicas. */
    int partitions();

    /** Whether an operator moves partitions, changes settings and forgets brokers meanwhile. */
    default boolean bringsAnOperator() {
        return false;
    }

    /** Whether some seeds switch the topic between durable and not, and end with a power failure after which a node stays away. */
    default boolean switchesDurability() {
        return false;
    }

    /** Whether some seeds may have an operator who elects uncleanly at once. Little is promised of their records. */
    default boolean bearsUncleanElections() {
        return false;
    }

    /** The settings of its logs, which may differ by seed. */
    default LogConfig logs(LogConfig usual, Random random) {
        return usual;
    }

    /** Whether its logs may lack committed records, as {@link Table} allows. */
    default boolean removesRecords() {
        return false;
    }

    /** The partitions are there; the faults are about to begin. */
    void begin(SimulatedCluster cluster);

    /** Some milliseconds have passed for a node that runs and knows that it is registered. */
    void tick(int node);

    /** The faults are over, all nodes run and all routes pass; what is to come to an end before {@link #check} ends now or later. */
    default void peace() {}

    /** Time is up. */
    default void check() {}
}
