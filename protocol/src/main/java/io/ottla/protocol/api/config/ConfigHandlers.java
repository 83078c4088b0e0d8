package io.ottla.protocol.api.config;

import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ContractSchemas;
import io.ottla.protocol.listener.ListenerSecurity;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The handlers of the APIs that describe and change settings. */
public final class ConfigHandlers {
    private ConfigHandlers() {}

    /** The handlers of a node with these log levels, and with this running security by listener name. */
    public static List<ApiHandler<?, ?>> create(
            Broker broker,
            LogLevels logLevels,
            Function<String, Optional<ListenerSecurity>> running,
            ContractSchemas schemas) {
        ConfigChanges changes = new ConfigChanges(broker, logLevels, running, schemas);
        return List.of(
                new DescribeConfigsHandler(broker, logLevels),
                new AlterConfigsHandler(changes),
                new IncrementalAlterConfigsHandler(changes),
                new ListConfigResourcesHandler(broker));
    }
}
