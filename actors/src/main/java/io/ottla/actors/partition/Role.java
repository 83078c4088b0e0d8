package io.ottla.actors.partition;

import org.apache.kafka.common.protocol.Errors;

/** What a replica is at one time. A role is a plain object: it takes one command at a time, and returns the next role or itself. */
interface Role {
    /** Carries out a command, or refuses it. */
    Role receive(Partition.Command command);

    /** Ends the role, and answers every request that waits for it. */
    void resign(Errors why);
}
