package io.ottla.protocol.api;

import io.ottla.protocol.Broker;
import io.ottla.protocol.api.cluster.ClusterHandlers;
import io.ottla.protocol.api.config.ConfigHandlers;
import io.ottla.protocol.api.config.LogLevels;
import io.ottla.protocol.api.security.SecurityHandlers;
import io.ottla.protocol.api.topic.TopicHandlers;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The handlers of the APIs that administrators use, for a node whose log levels cannot be reached. */
final class AdminHandlers {
    private AdminHandlers() {}

    static List<ApiHandler<?, ?>> create(Broker broker) {
        return Stream.of(
                        TopicHandlers.create(broker, ContractSchemas.NONE),
                        ClusterHandlers.create(broker),
                        ConfigHandlers.create(
                                broker, LogLevels.NONE, listener -> Optional.empty(), ContractSchemas.NONE),
                        SecurityHandlers.create(broker))
                .flatMap(List::stream)
                .toList();
    }
}
