package io.ottla.actors.partition;

import io.ottla.actors.reply.Reply;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A closed or deleted replica. It answers late commands with an error so that their senders do not hang, and stops
 * after an idle period.
 */
final class RemovedReplica implements Role {
    private static final Logger LOG = LoggerFactory.getLogger(RemovedReplica.class);

    private static final long QUIET_MS = 10_000;

    private final ReplicaHost host;
    private final Errors why;
    private boolean heard;
    private boolean quiet;

    RemovedReplica(ReplicaHost host, Errors why) {
        this.host = host;
        this.why = why;
        host.tellAfter(QUIET_MS, new Quiet());
    }

    /** Runs {@code last}, which closes or deletes the log. Completes {@code done} even if that fails, so that no caller waits forever. */
    static Role after(Runnable last, Reply<Boolean> done, Replica replica, ReplicaLog log, Errors why) {
        boolean isDone = false;
        try {
            last.run();
            isDone = true;
        } catch (RuntimeException failure) {
            LOG.error("{}: cannot close or remove the log", replica.handle().id(), failure);
            log.abandon();
            var _ = replica.suspect(replica.home().directory(), failure);
            replica.events().diskFailed(replica.handle(), failure);
        }
        done.complete(isDone);
        return new RemovedReplica(replica.host(), why);
    }

    /** Another period has passed. */
    record Quiet() implements Partition.Internal {}

    @Override
    public Role receive(Partition.Command command) {
        if (!(command instanceof Quiet)) {
            heard = true;
            ErrorReplies.refuse(command, why);
        } else if (heard) {
            heard = false;
            host.tellAfter(QUIET_MS, command);
        } else {
            quiet = true;
        }
        return this;
    }

    /** Whether a whole period has passed without a command. */
    boolean isQuiet() {
        return quiet;
    }

    @Override
    public void resign(Errors reason) {
        // No request waits here.
    }
}
