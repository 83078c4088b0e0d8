package io.ottla.protocol.outbound;

import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.protocol.partition.ReplicationThrottle;
import io.ottla.protocol.partition.ReplicationThrottle.Limit;
import org.jspecify.annotations.Nullable;

/** The throttle of this node's followers, which all streams share. */
final class FollowerThrottle implements Throttle {
    private final ReplicationThrottle throttle;
    private final int nodeId;

    FollowerThrottle(OutboundContext context) {
        this.nodeId = context.nodeId();
        this.throttle = new ReplicationThrottle(
                ReplicationThrottle.Side.FOLLOWER,
                context.nodeId(),
                context.metadata(),
                context.settings(),
                context.moveRates(),
                context.steadyMs());
    }

    @Override
    public long waitMs(FollowedPartition place) {
        Limit limit = limitOf(place);
        // Held back at the leader's high watermark, it would be behind again when it asks, and never join the ISR.
        return limit == null || (throttle.isOfMoves(limit) && place.hasCaughtUp()) ? 0 : limit.waitMs();
    }

    @Override
    public void moved(FollowedPartition place, long bytes) {
        Limit limit = limitOf(place);
        if (limit != null) {
            limit.moved(bytes);
        }
    }

    private @Nullable Limit limitOf(FollowedPartition place) {
        return throttle.limitOf(place.id().topic(), place.id().partition(), nodeId);
    }
}
