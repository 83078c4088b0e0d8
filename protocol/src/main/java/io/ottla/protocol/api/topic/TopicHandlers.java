package io.ottla.protocol.api.topic;

import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import java.util.List;

/** The handlers of the APIs that describe, create and delete topics. */
public final class TopicHandlers {
    private TopicHandlers() {}

    /** The handlers of a node. */
    public static List<ApiHandler<?, ?>> create(Broker broker) {
        return List.of(
                new MetadataHandler(broker),
                new DescribeTopicPartitionsHandler(broker),
                new CreateTopicsHandler(broker),
                new DeleteTopicsHandler(broker),
                new CreatePartitionsHandler(broker));
    }
}
