package io.ottla.protocol.net;

import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Tells from a connection's refusals that its client takes this node for another one.
 *
 * <p>A client that connects while nodes swap addresses keeps that connection, whatever the metadata says later. It sends the other
 * node's requests here for ever. The check of KIP-1242 prevents that only for clients that name the node that they mean.
 * So one partition is watched at a time, and the client is misrouted if it keeps asking for it under one leader.
 */
final class Misrouting {

    /** How long a client may keep asking for a partition that another node leads. */
    static final long TOLERATED_MS = 5_000;

    /** A producer may have five requests in flight before it learns of the first refusal. */
    static final int TOLERATED_REFUSALS = 5;

    private @Nullable Watched watched;

    private record Watched(TopicPartition partition, int leaderEpoch, long firstMs, long lastMs, long refusals) {}

    /** Notes a refusal, and returns whether the client is misrouted. Any thread may call it. */
    synchronized boolean refused(TopicPartition partition, int leaderEpoch, long nowMs) {
        Watched before = watched;
        if (before != null && before.partition().equals(partition) && before.leaderEpoch() == leaderEpoch) {
            watched = new Watched(partition, leaderEpoch, before.firstMs(), nowMs, before.refusals() + 1);
            return before.refusals() >= TOLERATED_REFUSALS && nowMs - before.firstMs() >= TOLERATED_MS;
        }
        if (before == null || nowMs - before.lastMs() >= TOLERATED_MS) {
            watched = new Watched(partition, leaderEpoch, nowMs, nowMs, 1);
        }
        return false;
    }

    /** Whether this is the partition that is watched. */
    synchronized boolean watches(TopicPartition partition) {
        return watched != null && watched.partition().equals(partition);
    }
}
