package io.ottla.actors.config.describe;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.GroupDefaults;
import io.ottla.actors.config.GroupSettings;
import io.ottla.actors.config.LoggerLevels;
import io.ottla.actors.config.OverrideCheck;
import io.ottla.actors.config.SettingValues;
import io.ottla.actors.config.TopicDefaults;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.config.catalogue.Catalogue;
import io.ottla.actors.config.catalogue.Setting;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.ReplicaDefaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes a resource's settings for DescribeConfigs: values, sources and synonyms. The caller filters them by the
 * request.
 */
public final class ConfigDescriber {
    private ConfigDescriber() {}

    /**
     * All settings of a resource, ordered by name.
     *
     * @param resource a topic, this broker, all brokers (empty name), a group or a subscription; whether it exists is
     *     the caller's business
     * @param overrides the dynamic values stored for it; a broker's own are in {@code broker} already
     * @param broker the settings of the answering broker
     */
    public static List<DescribedConfig> describe(
            ConfigResource resource, Map<String, String> overrides, BrokerSettings broker) {
        return switch (resource.type()) {
            case TOPIC -> topic(overrides, broker);
            case BROKER ->
                resource.name().isEmpty() ? BrokerDescriber.clusterDefaults(overrides) : BrokerDescriber.broker(broker);
            case GROUP -> group(overrides, broker);
            case CLIENT_METRICS -> clientMetrics(overrides);
        };
    }

    /**
     * All settings of a topic, with the {@code min.insync.replicas} that holds by default for so many replicas.
     *
     * @param replicas the most replicas that one of its partitions has, without those that are being added
     */
    public static List<DescribedConfig> describeTopic(
            Map<String, String> overrides, BrokerSettings broker, MetadataImage image, int replicas) {
        Optional<String> byDefault = Optional.of(Integer.toString(
                ReplicaDefaults.minInSync(ReplicaDefaults.atLevel(ReplicaDefaults.UNSET, image), replicas)));
        return topic(overrides, broker).stream()
                .map(config -> config.name().equals("min.insync.replicas") ? config.withDefault(byDefault) : config)
                .toList();
    }

    /** The levels of all loggers. They have neither type nor synonyms. */
    public static List<DescribedConfig> loggers(LoggerLevels loggers) {
        return loggers.levels().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(logger -> new DescribedConfig(
                        logger.getKey(),
                        Optional.of(logger.getValue()),
                        ConfigSource.DYNAMIC_BROKER_LOGGER,
                        false,
                        false,
                        List.of(),
                        Optional.empty(),
                        Optional.of("")))
                .toList();
    }

    private static List<DescribedConfig> topic(Map<String, String> overrides, BrokerSettings broker) {
        SettingValues values = TopicSettings.values(overrides, broker);
        return describe(
                Catalogue.TOPIC,
                overrides,
                values,
                ConfigSource.DYNAMIC_TOPIC,
                setting -> TopicDefaults.brokerNameOf(setting.name())
                        .map(name -> BrokerDescriber.synonyms(name, broker.layers()))
                        .orElse(List.of()));
    }

    private static List<DescribedConfig> group(Map<String, String> overrides, BrokerSettings broker) {
        SettingValues values = GroupSettings.values(overrides, broker);
        return describe(
                Catalogue.GROUP,
                overrides,
                values,
                ConfigSource.GROUP,
                setting -> GroupDefaults.brokerNameOf(setting.name())
                        .map(name -> BrokerDescriber.synonyms(name, broker.layers()))
                        .orElseGet(() -> ownDefault(setting)));
    }

    private static List<ConfigSynonym> ownDefault(Setting setting) {
        return List.of(new ConfigSynonym(setting.name(), setting.defaultText(), ConfigSource.DEFAULT));
    }

    private static List<DescribedConfig> clientMetrics(Map<String, String> overrides) {
        SettingValues values = new SettingValues(
                Catalogue.CLIENT_METRICS, OverrideCheck.readable(Catalogue.CLIENT_METRICS, overrides));
        return describe(Catalogue.CLIENT_METRICS, overrides, values, ConfigSource.CLIENT_METRICS, setting -> List.of());
    }

    private static List<DescribedConfig> describe(
            Catalogue catalogue,
            Map<String, String> overrides,
            SettingValues values,
            ConfigSource own,
            Inherited inherited) {
        List<DescribedConfig> described = new ArrayList<>();
        for (Setting setting : catalogue.all()) {
            boolean overridden = overrides.containsKey(setting.name());
            if (overridden || !setting.internal()) {
                List<ConfigSynonym> synonyms = new ArrayList<>();
                Optional<String> value = values.find(setting.name()).map(setting::render);
                if (overridden) {
                    synonyms.add(new ConfigSynonym(setting.name(), value, own));
                }
                synonyms.addAll(inherited.synonyms(setting));
                described.add(described(setting, value, synonyms));
            }
        }
        return described;
    }

    private static DescribedConfig described(Setting setting, Optional<String> value, List<ConfigSynonym> synonyms) {
        return new DescribedConfig(
                setting.name(),
                value,
                synonyms.isEmpty() ? ConfigSource.DEFAULT : synonyms.get(0).source(),
                false,
                setting.sensitive(),
                synonyms,
                Optional.of(setting.type()),
                Optional.of(documentation(setting)));
    }

    /** The commands and the console know a setting without effect by the first line. */
    static String documentation(Setting setting) {
        return (setting.effect().isEffective()
                        ? ""
                        : "It has no effect in Ottla. " + setting.effect().reason() + "\n")
                + setting.documentation();
    }

    /** The values that a setting inherits, highest precedence first. */
    private interface Inherited {
        List<ConfigSynonym> synonyms(Setting setting);
    }
}
