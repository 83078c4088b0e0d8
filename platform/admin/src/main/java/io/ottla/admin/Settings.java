package io.ottla.admin;

import static io.ottla.clients.KafkaResults.result;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/** Shows and changes the settings of one node, of all nodes, of a topic or of a group, or a node's log levels. */
public final class Settings {
    /** A broker begins the documentation of such a setting with these words, and gives the reason in the first line. */
    private static final String NO_EFFECT = "It has no effect in Ottla.";

    private static final Set<String> READ_AT_START = Set.of("listeners");

    private final Admin admin;
    private final ConfigResource resource;

    /**
     * One setting.
     *
     * @param value null if there is none, or if it is a secret
     * @param source where the value comes from: node, cluster, file, group or default
     * @param readOnly whether a change needs the node's file and a restart
     */
    public record Setting(
            String name,
            @Nullable String value,
            String source,
            boolean secret,
            boolean readOnly,
            String documentation) {}

    private Settings(Admin admin, ConfigResource.Type type, String name) {
        this.admin = admin;
        this.resource = new ConfigResource(type, name);
    }

    /** The defaults of all nodes. Only those that were set are listed. */
    public static Settings ofCluster(Admin admin) {
        return new Settings(admin, ConfigResource.Type.BROKER, "");
    }

    /** The settings of a broker that is up. */
    public static Settings ofNode(Admin admin, int id) {
        return new Settings(admin, ConfigResource.Type.BROKER, running(admin, id));
    }

    /** The log levels of a broker that is up. A change lasts until its next start. */
    public static Settings ofLoggers(Admin admin, int id) {
        return new Settings(admin, ConfigResource.Type.BROKER_LOGGER, running(admin, id));
    }

    /** The settings of a group, which need not exist yet. */
    public static Settings ofGroup(Admin admin, String group) {
        return new Settings(admin, ConfigResource.Type.GROUP, group);
    }

    /** The settings of a topic. */
    public static Settings ofTopic(Admin admin, String topic) {
        return new Settings(admin, ConfigResource.Type.TOPIC, topic);
    }

    /** The client would wait for any other node until it times out. */
    private static String running(Admin admin, int id) {
        List<Integer> ids = result(admin.describeCluster().nodes()).stream()
                .map(Node::id)
                .sorted()
                .toList();
        if (!ids.contains(id)) {
            throw new InvalidRequestException("node " + id + " is not a running broker; those are " + ids);
        }
        return Integer.toString(id);
    }

    /** The settings by name. */
    public List<Setting> list() {
        DescribeConfigsOptions options = new DescribeConfigsOptions().includeDocumentation(true);
        return result(admin.describeConfigs(List.of(resource), options).all()).values().stream()
                .flatMap(config -> config.entries().stream())
                .map(entry -> new Setting(
                        entry.name(),
                        entry.isSensitive() ? null : entry.value(),
                        source(entry.source()),
                        entry.isSensitive(),
                        entry.isReadOnly(),
                        Objects.requireNonNullElse(entry.documentation(), "")))
                .sorted(Comparator.comparing(Setting::name))
                .toList();
    }

    /** The value of one setting. Empty too for a caller without DESCRIBE_CONFIGS. */
    public Optional<String> value(String name) {
        return visible().stream()
                .filter(setting -> setting.name().equals(name))
                .findAny()
                .map(Setting::value);
    }

    private List<Setting> visible() {
        try {
            return list();
        } catch (AuthorizationException hidden) {
            return List.of();
        }
    }

    /** Names those of these settings that are stored here and change nothing, with the reason. */
    public List<String> withoutEffect(Collection<String> names) {
        if (resource.isDefault()) {
            // Only a node describes the settings that were not set.
            return ofNode(
                            admin,
                            result(admin.describeCluster().nodes())
                                    .iterator()
                                    .next()
                                    .id())
                    .withoutEffect(names);
        }
        List<String> warnings = new ArrayList<>();
        Set<String> unknown = new TreeSet<>(resource.type() == ConfigResource.Type.BROKER ? names : List.of());
        for (Setting setting : names.isEmpty() ? List.<Setting>of() : visible()) {
            if (names.contains(setting.name())) {
                unknown.remove(setting.name());
                withoutEffect(setting.name(), setting.documentation()).ifPresent(warnings::add);
            }
        }
        // A node describes the settings of its listeners and of its parts only once they are set.
        unknown.stream()
                .filter(name -> !name.startsWith("listener.name.") && !name.startsWith("ottla."))
                .forEach(name -> warnings.add(name + " is no setting of a node, so only a plugin can read it."));
        return warnings;
    }

    /** Why one setting has no effect, judged by the documentation that a broker gave. Empty if it has an effect. */
    public static Optional<String> withoutEffect(String name, String documentation) {
        if (documentation.startsWith(NO_EFFECT)) {
            return documentation.lines().findFirst().map(reason -> name + reason.substring("It".length()));
        }
        return READ_AT_START.contains(name)
                ? Optional.of(
                        name + " has no effect here. A node opens only the listeners of its file and its options.")
                : Optional.empty();
    }

    private static String source(ConfigEntry.ConfigSource source) {
        return switch (source) {
            case DYNAMIC_BROKER_CONFIG, DYNAMIC_BROKER_LOGGER_CONFIG -> "node";
            case DYNAMIC_DEFAULT_BROKER_CONFIG -> "cluster";
            case STATIC_BROKER_CONFIG -> "file";
            case DYNAMIC_GROUP_CONFIG -> "group";
            default -> "default";
        };
    }

    /** What a change of a setting can destroy; empty if nothing. */
    public static Optional<String> loss(String name) {
        return SettingLoss.of(name).map(SettingLoss::words);
    }

    /** What these changes destroy, by the values in force, in a sentence each. An empty value removes its setting. */
    public List<String> losses(Map<String, Optional<String>> changes) {
        return new SettingChanges(admin, resource).losses(changes);
    }

    /** The source of the values that are set on this resource itself. */
    public static ConfigEntry.ConfigSource ownSource(ConfigResource resource) {
        return switch (resource.type()) {
            case TOPIC -> ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
            case GROUP -> ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG;
            default ->
                resource.isDefault()
                        ? ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG
                        : ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG;
        };
    }

    /** Whether a described setting has this value. A broker may spell it in another way, such as 0.5 for 0.50. */
    public static boolean hasValue(ConfigEntry entry, String value) {
        ConfigDef.Type type = switch (entry.type()) {
            case BOOLEAN, INT, SHORT, LONG, DOUBLE, LIST ->
                ConfigDef.Type.valueOf(entry.type().name());
            default -> ConfigDef.Type.STRING;
        };
        try {
            return Objects.equals(
                    ConfigDef.parseType(entry.name(), value, type),
                    ConfigDef.parseType(entry.name(), entry.value(), type));
        } catch (ConfigException invalid) {
            return false;
        }
    }

    /** The request for these changes. An empty value removes its setting. */
    public static List<AlterConfigOp> operations(Map<String, Optional<String>> changes) {
        return changes.entrySet().stream()
                .map(one -> new AlterConfigOp(
                        new ConfigEntry(one.getKey(), one.getValue().orElse("")),
                        one.getValue().isPresent() ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE))
                .toList();
    }

    /** Sets all of these values or none. Times and sizes may have {@link Units}. */
    public void set(Map<String, String> values) {
        Map<String, Optional<String>> changes = new LinkedHashMap<>();
        Units.expand(values).forEach((name, value) -> changes.put(name, Optional.of(value)));
        alter(changes);
    }

    /** Removes values, so that the next source counts again. Refuses a name that is not set here. */
    public void unset(Collection<String> names) {
        boolean ofGroup = resource.type() == ConfigResource.Type.GROUP;
        String own = ofGroup ? "group" : resource.isDefault() ? "cluster" : "node";
        Map<String, String> sources = list().stream().collect(Collectors.toMap(Setting::name, Setting::source));
        for (String name : names) {
            String source = sources.get(name);
            if (!own.equals(source)) {
                throw new InvalidRequestException(name + " is not set for the " + own
                        + (source == null ? "" : "; the source of its value is '" + source + "'"));
            }
        }
        alter(names.stream().distinct().collect(Collectors.toMap(name -> name, _ -> Optional.empty())));
    }

    private void alter(Map<String, Optional<String>> changes) {
        result(admin.incrementalAlterConfigs(Map.of(resource, operations(changes)))
                .all());
    }
}
