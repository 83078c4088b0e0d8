package io.ottla.protocol.api;

import io.ottla.protocol.Broker;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The handlers of the APIs that administrators use, for a node whose log levels cannot be reached. */
final class AdminHandlers {
    private AdminHandlers() {}

    static List<ApiHandler<?, ?>> create(Broker broker) {
        return Stream.of(
                        TopicHandlers.create(broker),
                        ClusterHandlers.create(broker),
                        ConfigHandlers.create(broker, LogLevels.NONE, listener -> Optional.empty()),
                        SecurityHandlers.create(broker))
                .flatMap(List::stream)
                .toList();
    }
}
