package io.ottla.actors.controller.state.balance;

import io.ottla.balance.BalanceStatus;
import java.util.Locale;
import org.apache.kafka.common.Uuid;

/**
 * One step of a plan.
 *
 * @param from the broker that gives up the replica or the preferred leadership
 * @param to the broker that takes it; the same as {@code from} for a move between directories
 * @param fromPath the directory that the replica leaves; empty for a move of the leader
 * @param toPath the directory that the replica goes to; empty for a move of the leader
 */
public record Move(
        Goal goal,
        Uuid topicId,
        String topic,
        int partition,
        int from,
        int to,
        String fromPath,
        String toPath,
        long bytes,
        String reason) {

    /** What a move does. */
    public enum Kind {
        /** Copies a replica to another broker. */
        REPLICA,
        /** Copies a replica to another log directory of its broker. */
        DIRECTORY,
        /** Makes another replica the preferred leader, and copies nothing. */
        LEADER
    }

    /** The kind of this move, derived from its goal and its brokers. */
    public Kind kind() {
        if (goal == Goal.LEADERS) {
            return Kind.LEADER;
        }
        return from == to ? Kind.DIRECTORY : Kind.REPLICA;
    }

    ReplicaKey source() {
        return new ReplicaKey(topicId, partition, from);
    }

    ReplicaKey target() {
        return new ReplicaKey(topicId, partition, to);
    }

    /** This move as the status shows it; {@code left} is the number of bytes that it has yet to copy. */
    BalanceStatus.Move shown(long left, boolean running, String why) {
        boolean within = kind() == Kind.DIRECTORY;
        return new BalanceStatus.Move(
                topic,
                partition,
                kind().name().toLowerCase(Locale.ROOT),
                goal.label(),
                from + (within ? ":" + fromPath : ""),
                to + (within ? ":" + toPath : ""),
                left,
                running,
                why);
    }
}
