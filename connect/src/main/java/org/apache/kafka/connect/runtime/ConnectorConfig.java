package org.apache.kafka.connect.runtime;

import org.apache.kafka.common.config.ConfigDef;

/** What MirrorMaker's connectors use of the class of this name in Kafka's runtime. */
public final class ConnectorConfig {
    private ConnectorConfig() {}

    /** The settings of every connector that those connectors read. The worker validates all others itself. */
    public static ConfigDef configDef() {
        return new ConfigDef()
                .define("name", ConfigDef.Type.STRING, ConfigDef.Importance.HIGH, "The connector's name.")
                .define("connector.class", ConfigDef.Type.STRING, ConfigDef.Importance.HIGH, "The connector's class.")
                .define(
                        "tasks.max",
                        ConfigDef.Type.INT,
                        1,
                        ConfigDef.Range.atLeast(1),
                        ConfigDef.Importance.HIGH,
                        "The most tasks.");
    }
}
