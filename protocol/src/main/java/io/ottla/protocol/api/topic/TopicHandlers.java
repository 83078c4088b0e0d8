package io.ottla.protocol.api.topic;

import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ContractSchemas;
import java.util.List;

/** The handlers of the APIs that describe, create and delete topics. */
public final class TopicHandlers {
    private TopicHandlers() {}

    /** The handlers of a node. */
    public static List<ApiHandler<?, ?>> create(Broker broker, ContractSchemas schemas) {
        return List.of(
                new MetadataHandler(broker),
                new DescribeTopicPartitionsHandler(broker),
                new CreateTopicsHandler(broker, schemas),
                new DeleteTopicsHandler(broker),
                new CreatePartitionsHandler(broker));
    }
}
