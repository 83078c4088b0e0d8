package io.ottla.connect.definition;

import io.ottla.connect.plugin.PluginKind;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Defines the settings that the worker reads from a connector's configuration. */
public final class ConnectorKeys {
    private final ConfigDef definition = new ConfigDef();
    private String group = "Common";
    private int order;

    private ConnectorKeys() {}
    /** The definitions for a source or a sink. Some depend on the groups that the configuration names. */
    static ConfigDef of(PluginKind kind, Map<String, String> config) {
        ConnectorKeys keys = new ConnectorKeys();
        keys.common();
        if (kind == PluginKind.SINK) {
            keys.add("topics", ConfigDef.Type.LIST, "", null, "The topics to read.");
            keys.add(
                    "topics.regex",
                    ConfigDef.Type.STRING,
                    "",
                    ConnectorKeys::checkPatterns,
                    "A pattern of the topics to read.");
        } else {
            keys.exactlyOnce();
            keys.topicCreation(config);
        }
        keys.errors();
        keys.begin("Transforms");
        keys.add("transforms", ConfigDef.Type.LIST, "", null, "The aliases of the transforms, in order.");
        keys.begin("Predicates");
        keys.add("predicates", ConfigDef.Type.LIST, "", null, "The aliases of the predicates.");
        return keys.definition;
    }
    /** The items of a comma-separated value. */
    public static List<String> list(@Nullable String value) {
        return value == null
                ? List.of()
                : Stream.of(value.split(","))
                        .map(String::strip)
                        .filter(item -> !item.isEmpty())
                        .toList();
    }
    /** A mutable copy of the settings with this prefix, without the prefix. */
    public static Map<String, String> below(Map<String, String> config, String prefix) {
        Map<String, String> found = new HashMap<>();
        config.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                found.put(key.substring(prefix.length()), value);
            }
        });
        return found;
    }

    private void common() {
        add(
                "name",
                ConfigDef.Type.STRING,
                ConfigDef.NO_DEFAULT_VALUE,
                new ConfigDef.NonEmptyStringWithoutControlChars(),
                "The connector's unique name.");
        add(
                "connector.class",
                ConfigDef.Type.STRING,
                ConfigDef.NO_DEFAULT_VALUE,
                null,
                "The connector's class or alias.");
        add("connector.plugin.version", ConfigDef.Type.STRING, null, null, "The connector's version or version range.");
        add("tasks.max", ConfigDef.Type.INT, 1, Range.atLeast(1), "The largest number of tasks.");
        add(
                "tasks.max.enforce",
                ConfigDef.Type.BOOLEAN,
                true,
                null,
                "Whether more tasks than tasks.max fail the connector.");
        for (String converter : Component.CONVERTERS) {
            add(
                    converter,
                    ConfigDef.Type.STRING,
                    null,
                    null,
                    "The converter's class or alias; by default the worker's.");
            add(
                    converter + ".plugin.version",
                    ConfigDef.Type.STRING,
                    null,
                    null,
                    "The converter's version or version range.");
        }
        choice("config.action.reload", "What happens when a secret expires.", "restart", "none");
        add(
                HostSettings.STALL_MS,
                ConfigDef.Type.LONG,
                null,
                ConnectorKeys::checkStallLimit,
                "Milliseconds without progress after which a task is stalled; by default the node's.");
    }

    private void errors() {
        begin("Error Handling");
        choice("errors.tolerance", "Which failed records are skipped.", "none", "all");
        add(
                "errors.retry.timeout",
                ConfigDef.Type.LONG,
                0L,
                null,
                "Milliseconds to retry a conversion or transform; -1 is unlimited.");
        add(
                "errors.retry.delay.max.ms",
                ConfigDef.Type.LONG,
                60_000L,
                Range.atLeast(0),
                "The longest delay between retries.");
        add("errors.log.enable", ConfigDef.Type.BOOLEAN, false, null, "Whether failed records are logged.");
        add(
                "errors.log.include.messages",
                ConfigDef.Type.BOOLEAN,
                false,
                null,
                "Whether the log identifies the record.");
        add("errors.deadletterqueue.topic.name", ConfigDef.Type.STRING, "", null, "The topic for failed records.");
        add(
                "errors.deadletterqueue.topic.replication.factor",
                ConfigDef.Type.SHORT,
                (short) -1,
                ConnectorKeys::checkCount,
                "Its replication factor; -1 is the broker's default.");
        add(
                "errors.deadletterqueue.context.headers.enable",
                ConfigDef.Type.BOOLEAN,
                false,
                null,
                "Whether headers describe the failure.");
    }

    private void exactlyOnce() {
        begin("Exactly Once Support");
        choice(
                "exactly.once.support",
                "Whether the connector must support exactly-once delivery.",
                "requested",
                "required");
        choice("transaction.boundary", "What ends a transaction.", "poll", "interval", "connector");
        add(
                "transaction.boundary.interval.ms",
                ConfigDef.Type.LONG,
                null,
                null,
                "The length of a transaction; by default offset.flush.interval.ms.");
        add(
                "offsets.storage.topic",
                ConfigDef.Type.STRING,
                null,
                new ConfigDef.NonEmptyString(),
                "The connector's own offsets topic.");
    }

    private void topicCreation(Map<String, String> config) {
        begin("Topic Creation");
        add("topic.creation.groups", ConfigDef.Type.LIST, "", null, "The groups of rules for new topics, in order.");
        Set<String> names = new LinkedHashSet<>(list(config.get("topic.creation.groups")));
        if (!names.isEmpty() || !below(config, "topic.creation.default.").isEmpty()) {
            names.add("default");
        }
        for (String name : names) {
            String prefix = "topic.creation." + name;
            Object fallback = name.equals("default") ? ConfigDef.NO_DEFAULT_VALUE : null;
            add(
                    prefix + ".include",
                    ConfigDef.Type.LIST,
                    "",
                    ConnectorKeys::checkPatterns,
                    "Patterns of the group's topics.");
            add(
                    prefix + ".exclude",
                    ConfigDef.Type.LIST,
                    "",
                    ConnectorKeys::checkPatterns,
                    "Patterns of topics outside the group.");
            add(
                    prefix + ".partitions",
                    ConfigDef.Type.INT,
                    fallback,
                    ConnectorKeys::checkCount,
                    "The partitions of a new topic.");
            add(
                    prefix + ".replication.factor",
                    ConfigDef.Type.SHORT,
                    fallback,
                    ConnectorKeys::checkCount,
                    "The replication factor of a new topic.");
        }
    }

    private void begin(String name) {
        group = name;
        order = 0;
    }

    private void choice(String name, String doc, String... values) {
        add(name, ConfigDef.Type.STRING, values[0], ConfigDef.CaseInsensitiveValidString.in(values), doc);
    }

    private void add(
            String name,
            ConfigDef.Type type,
            @Nullable Object fallback,
            ConfigDef.@Nullable Validator check,
            String doc) {
        definition.define(
                name,
                type,
                fallback,
                check,
                ConfigDef.Importance.MEDIUM,
                doc,
                group,
                ++order,
                ConfigDef.Width.MEDIUM,
                name);
    }

    private static void checkStallLimit(String name, Object value) {
        if (value instanceof Long millis
                && (millis < HostSettings.MIN_STALL_MS
                        || millis > Duration.ofDays(365).toMillis())) {
            throw new ConfigException(name, value, "use between " + HostSettings.MIN_STALL_MS + " ms and a year");
        }
    }

    private static void checkCount(String name, Object value) {
        if (value instanceof Number count && count.intValue() < 1 && count.intValue() != -1) {
            throw new ConfigException(name, value, "use a positive number, or -1 for the broker's default");
        }
    }

    private static void checkPatterns(String name, Object value) {
        if (value instanceof List<?> patterns) {
            patterns.forEach(pattern -> checkPatterns(name, pattern));
        } else if (value instanceof String pattern) {
            try {
                var _ = Pattern.compile(pattern);
            } catch (PatternSyntaxException e) {
                throw new ConfigException(name, value, "not a regular expression: " + e.getDescription());
            }
        }
    }
}
