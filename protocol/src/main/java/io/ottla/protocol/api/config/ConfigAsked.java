package io.ottla.protocol.api.config;

import io.ottla.actors.config.BrokerSettings;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * The part of a request that concerns one resource's settings.
 *
 * @param typeId the kind of resource, as the request has it
 * @param name the resource
 * @param changes what shall become of single settings
 */
record ConfigAsked(byte typeId, String name, List<Change> changes) {

    /**
     * What shall become of one setting.
     *
     * @param name the setting
     * @param operation what to do with it, as IncrementalAlterConfigs numbers it
     * @param value what to set, append or subtract
     */
    record Change(String name, byte operation, @Nullable String value) {}

    /** The kind of resource, UNKNOWN when there is no such kind. */
    ConfigResource.Type type() {
        return ConfigResource.Type.forId(typeId);
    }

    /** Whether it is about the log levels of a node. */
    boolean aboutLoggers() {
        return type() == ConfigResource.Type.BROKER_LOGGER;
    }

    /** Whether it is about the defaults of topics, which are settings of brokers. */
    boolean meansAllTopics() {
        return type() == ConfigResource.Type.TOPIC && name.isEmpty();
    }

    /** Whether it is about one broker, not the defaults of all. */
    boolean aboutOneBroker() {
        return type() == ConfigResource.Type.BROKER && !name.isEmpty();
    }

    /** Whether it names a TLS or SASL setting of one broker. */
    boolean aboutSecurity() {
        return aboutOneBroker() && changes.stream().map(Change::name).anyMatch(BrokerSettings::isSecuritySetting);
    }

    /** The resource. */
    ConfigResource resource() {
        return new ConfigResource(type(), name);
    }

    /** This resource with nothing asked of it. The key is equal for all requests about one resource. */
    ConfigAsked key() {
        return new ConfigAsked(typeId, name, List.of());
    }
}
