package io.ottla.connect.node;

import io.ottla.connect.definition.HostSettings;
import io.ottla.parts.SettingGroup;
import io.ottla.parts.stall.StallRule;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Defines the node settings {@code ottla.connect.*}. */
public final class ConnectSettingGroup {
    static final List<String> WORKER_PROPERTIES = List.of(
            "plugin.path",
            "shared.path",
            "bootstrap.servers",
            "group.id",
            "key.converter",
            "value.converter",
            "exactly.once.source.support",
            "offset.flush.interval.ms");

    /** The settings. */
    public static final SettingGroup GROUP =
            new SettingGroup("Connect", "ottla.connect.", definition(), Map.of("plugin.path", "plugin.path"));

    /** The placement topic of a cluster with default settings. */
    public static final String DEFAULT_PLACEMENT_TOPIC = "_ottla-connect-configs-placement";

    /** The topic with the connectors' settings, unless the settings name another. */
    public static final String DEFAULT_CONFIG_TOPIC = "_ottla-connect-configs";

    static final String PLUGIN_FOLDER = "plugins";

    private ConnectSettingGroup() {}

    /** Whether the operator has given a setting of this group or created the plugin folder. Clients can do neither. */
    public static boolean isSetUp(AbstractConfig settings, Path dataDirectory) {
        return isConfigured(settings) || Files.isDirectory(dataDirectory.resolve(PLUGIN_FOLDER));
    }

    /** Whether a setting is given, besides the login that {@code dev --secure} gives to every node. */
    public static boolean isConfigured(AbstractConfig settings) {
        return !Set.of("user", "password.file").containsAll(settings.originals().keySet());
    }

    /** The password of the connectors' user. Throws a {@link ConfigException} if its file cannot be read. */
    public static String password(AbstractConfig settings) {
        String given = settings.getPassword("password").value();
        String file = settings.getString("password.file");
        try {
            return given.isEmpty() && !file.isEmpty()
                    ? TextFiles.read(Path.of(file)).lines().findFirst().orElse("")
                    : given;
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigException("ottla.connect.password.file=" + file
                    + ": not a readable text file; check the path and its permissions");
        }
    }

    private static ConfigDef definition() {
        ConfigDef.Importance medium = ConfigDef.Importance.MEDIUM;
        ConfigDef.Type text = ConfigDef.Type.STRING;
        ConfigDef.Type number = ConfigDef.Type.INT;
        ConfigDef definition = new ConfigDef()
                .define("config", text, "", medium, "A `connect-distributed.properties` file with worker properties.")
                .define("heap", text, "512m", medium, "The maximum heap of each worker process.")
                .define("jvm.options", text, "", medium, "JVM options of worker processes, separated by spaces.")
                .define(
                        "user",
                        text,
                        "",
                        medium,
                        "The SASL user for source offsets and for connectors without an owner.")
                .define("password", ConfigDef.Type.PASSWORD, "", medium, "That user's password.")
                .define(
                        "password.file",
                        text,
                        "",
                        medium,
                        "A file with that password, read if the password is not set.")
                .define(
                        "allow.remote.changes",
                        ConfigDef.Type.BOOLEAN,
                        false,
                        medium,
                        "Whether anonymous callers on other machines may change connectors.")
                .define(
                        "restart.backoff.ms",
                        number,
                        1_000,
                        ConfigDef.Range.atLeast(0),
                        medium,
                        "The first delay before a failed connector or task restarts; 0 turns restarts off.")
                .define(
                        "restart.backoff.max.ms",
                        number,
                        60_000,
                        ConfigDef.Range.atLeast(1),
                        medium,
                        "The longest delay before a restart.")
                .define(
                        "restart.record.attempts",
                        number,
                        3,
                        ConfigDef.Range.atLeast(0),
                        medium,
                        "How often in a row a task may write records and then fail in one way, before it stays failed; 0 means without end.")
                .define(
                        "stall.ms",
                        ConfigDef.Type.LONG,
                        StallRule.DEFAULT_LIMIT_MS,
                        ConfigDef.Range.atLeast(HostSettings.MIN_STALL_MS),
                        medium,
                        "How long a connector or task may make no progress before it is shown as stalled.")
                .define(
                        "session.timeout.ms",
                        number,
                        2_000,
                        ConfigDef.Range.atLeast(1_000),
                        medium,
                        "How long a node may be silent before its tasks move.");
        WORKER_PROPERTIES.forEach(
                name -> definition.define(name, text, "", medium, "Overrides the worker property `" + name + "`."));
        return definition;
    }
}
