package io.ottla.protocol.api.streams;

import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import java.util.List;

/** The handlers of the APIs of streams groups (KIP-1071). */
public final class StreamsHandlers {
    private StreamsHandlers() {}

    /** The handlers of a node. */
    public static List<ApiHandler<?, ?>> create(Broker broker) {
        return List.of(
                new StreamsGroupHeartbeatHandler(broker),
                new StreamsGroupDescribeHandler(broker),
                new StreamsTopologyDescriptionHandler(broker));
    }
}
