package io.ottla.protocol.api.share;

import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.metrics.TrafficMetrics;
import java.util.ArrayList;
import java.util.List;

/** The handlers of the APIs of share groups (KIP-932): for members, for administrators and for other nodes. */
public final class ShareHandlers {
    private ShareHandlers() {}

    /** The handlers of a node. */
    public static List<ApiHandler<?, ?>> create(Broker broker, TrafficMetrics traffic) {
        List<ApiHandler<?, ?>> all = new ArrayList<>(ShareStateHandler.all(broker));
        all.addAll(List.of(
                new ShareGroupHeartbeatHandler(broker),
                new ShareGroupDescribeHandler(broker),
                new ShareFetchHandler(broker, traffic),
                new ShareAcknowledgeHandler(broker),
                new DescribeShareGroupOffsetsHandler(broker),
                new AlterShareGroupOffsetsHandler(broker),
                new DeleteShareGroupOffsetsHandler(broker)));
        return all;
    }
}
