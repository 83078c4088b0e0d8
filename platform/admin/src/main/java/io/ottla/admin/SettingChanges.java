package io.ottla.admin;

import static io.ottla.clients.KafkaResults.result;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;

/** Compares the settings that are in force with those after a change, to find what it loses. Blocks. */
record SettingChanges(Admin admin, ConfigResource resource) {
    private static final String RETENTION = "log.retention.ms";

    /** One sentence for each loss. An empty value removes its setting. */
    List<String> losses(Map<String, Optional<String>> changes) {
        if (changes.keySet().stream().allMatch(name -> SettingLoss.of(name).isEmpty())) {
            return List.of();
        }
        List<Config> affected = resource.isDefault() ? ofNodes().toList() : List.of(describe(resource));
        return changes.entrySet().stream()
                .flatMap(change -> SettingLoss.of(change.getKey())
                        .filter(loss ->
                                affected.stream().anyMatch(one -> loses(loss, one, change.getKey(), change.getValue())))
                        .map(SettingLoss::words)
                        .or(() -> change.getValue().flatMap(value -> droppedJobs(change.getKey(), value.strip())))
                        .stream())
                .toList();
    }

    private Optional<String> droppedJobs(String name, String value) {
        if (!isRetention(name) || !value.matches("\\d{1,18}")) {
            return Optional.empty();
        }
        return new OldJobs(
                        admin, topic -> resource.type() != ConfigResource.Type.TOPIC || topic.equals(resource.name()))
                .lossBy(Long.parseLong(value), System.currentTimeMillis());
    }

    private static boolean isRetention(String name) {
        return RETENTION.equals(name) || RETENTION.equals("log." + name);
    }

    private boolean loses(SettingLoss loss, Config config, String name, Optional<String> value) {
        ConfigEntry entry = config.get(name);
        if (entry == null) {
            return loss.isCausedBy(Optional.empty(), value);
        }
        if (resource.isDefault() && entry.source() == ConfigSource.DYNAMIC_BROKER_CONFIG) {
            // The node's own value stays in force.
            return false;
        }
        // A group that loses its own setting gets the nodes' dead letters.
        if (value.isEmpty() && (entry.source() != own() || resource.type() == ConfigResource.Type.GROUP)) {
            return false;
        }
        return loss.isCausedBy(
                Optional.ofNullable(entry.value()).or(() -> inOtherUnits(name, config)),
                value.or(() -> inherited(entry)).or(() -> inOtherUnits(name, config)));
    }

    private ConfigSource own() {
        return Settings.ownSource(resource);
    }

    private Optional<String> inherited(ConfigEntry entry) {
        return entry.synonyms().stream()
                .filter(synonym -> synonym.source() != own())
                .filter(synonym -> !synonym.name().matches(".*[.](minutes|hours)"))
                .findFirst()
                .map(ConfigEntry.ConfigSynonym::value);
    }

    /** A node without {@code log.retention.ms} goes by minutes or hours. Of a topic's nodes, the shortest time counts. */
    private Optional<String> inOtherUnits(String name, Config config) {
        if (!isRetention(name)) {
            return Optional.empty();
        }
        return (RETENTION.equals(name) ? Stream.of(config) : ofNodes())
                .flatMap(node -> millis(node, "log.retention.minutes", TimeUnit.MINUTES)
                        .or(() -> millis(node, "log.retention.hours", TimeUnit.HOURS))
                        .stream())
                .min(Long::compareUnsigned)
                .map(String::valueOf);
    }

    private static Optional<Long> millis(Config node, String name, TimeUnit unit) {
        return Optional.ofNullable(node.get(name))
                .map(ConfigEntry::value)
                .map(number -> unit.toMillis(Long.parseLong(number)));
    }

    private Stream<Config> ofNodes() {
        return result(admin.describeCluster().nodes()).stream()
                .map(node -> describe(new ConfigResource(ConfigResource.Type.BROKER, node.idString())));
    }

    /** Without entries for a caller who may not see them. */
    private Config describe(ConfigResource asked) {
        try {
            return result(admin.describeConfigs(List.of(asked), new DescribeConfigsOptions().includeSynonyms(true))
                            .all())
                    .values()
                    .iterator()
                    .next();
        } catch (AuthorizationException hidden) {
            return new Config(List.of());
        }
    }
}
