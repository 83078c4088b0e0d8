package io.ottla.clients.admin;

import static io.ottla.clients.KafkaResults.result;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/** Shows and changes the settings of one node, of all nodes or of a group, or a node's log levels. */
public final class Settings {
    private static final Map<String, String> DELETING = Map.of(
            "log.retention.ms", "Records older than the new limit",
            "log.retention.bytes", "The oldest records of partitions above the new limit",
            "log.cleanup.policy", "Records that the new policy does not keep");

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

    private static String source(ConfigEntry.ConfigSource source) {
        return switch (source) {
            case DYNAMIC_BROKER_CONFIG, DYNAMIC_BROKER_LOGGER_CONFIG -> "node";
            case DYNAMIC_DEFAULT_BROKER_CONFIG -> "cluster";
            case STATIC_BROKER_CONFIG -> "file";
            case DYNAMIC_GROUP_CONFIG -> "group";
            default -> "default";
        };
    }

    /** What a change of a setting can destroy; empty if nothing. {@code value} is null if the setting is unset. */
    public static Optional<String> loss(String name, @Nullable String value) {
        boolean unlimited = value != null && value.strip().equals("-1");
        return Optional.ofNullable(unlimited ? null : DELETING.get(name))
                .map(records -> records + " are deleted for good, in every topic without its own "
                        + name.substring("log.".length()) + ".");
    }

    /** Sets all of these values or none. Times and sizes may have {@link Units}. */
    public void set(Map<String, String> values) {
        alter(Units.expand(values).entrySet().stream()
                .map(one -> new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                .toList());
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
        alter(names.stream()
                .distinct()
                .map(name -> new AlterConfigOp(new ConfigEntry(name, ""), AlterConfigOp.OpType.DELETE))
                .toList());
    }

    private void alter(List<AlterConfigOp> changes) {
        result(admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
    }
}
