package io.ottla.protocol.outbound;

import io.ottla.actors.node.OutboundContext;
import io.ottla.protocol.partition.ReplicationThrottle;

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
                context.steadyMs());
    }

    @Override
    public long waitMs(FollowedPartition place) {
        return counts(place) ? throttle.waitMs() : 0;
    }

    @Override
    public void moved(FollowedPartition place, long bytes) {
        if (counts(place)) {
            throttle.moved(bytes);
        }
    }

    private boolean counts(FollowedPartition place) {
        return throttle.appliesTo(place.id().topic(), place.id().partition(), nodeId);
    }
}
