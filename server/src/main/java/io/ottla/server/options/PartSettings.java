package io.ottla.server.options;

import static org.apache.kafka.common.config.ConfigDef.Importance.MEDIUM;
import static org.apache.kafka.common.config.ConfigDef.Type.INT;
import static org.apache.kafka.common.config.ConfigDef.Type.LIST;

import io.ottla.actors.config.catalogue.SettingsProvider;
import io.ottla.clients.ClientSettings;
import io.ottla.parts.Part;
import io.ottla.parts.SettingGroup;
import io.ottla.web.WebSettings;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Range;

/** All settings of a node that are not the broker's. */
public final class PartSettings implements SettingsProvider {
    /** What {@code --roles} says, as a setting. */
    public static final String ROLES = "ottla.roles";

    public static final SettingGroup NODE = new SettingGroup(
            "Roles and workers",
            "ottla.",
            new ConfigDef()
                    .define(
                            "roles",
                            LIST,
                            null,
                            MEDIUM,
                            "What the node runs; by default everything. `broker` holds replicas, `http` is the"
                                    + " REST proxy, `console` the console, `registry` the schema registry, `connect` Connect and `mirror` the flows."
                                    + " `streams` serves the status and stores of Streams applications. Health and metrics are always served."
                                    + " `--roles` overrides it.")
                    .define(
                            "worker.heap.mb",
                            INT,
                            512,
                            Range.atLeast(32),
                            MEDIUM,
                            "The maximum heap of each worker process, in MiB. The REST proxy and the schema"
                                    + " registry use no worker."));
    static final SettingGroup WEB = new SettingGroup("HTTP port", "ottla.http.", WebSettings.definition());
    public static final SettingGroup CLIENTS = new SettingGroup(
            "The node's own Kafka clients",
            "ottla.clients.",
            ClientSettings.definition(),
            Map.of("ottla.http.bootstrap.servers", "bootstrap.servers"));

    static List<SettingGroup> groups() {
        return Stream.concat(
                        Stream.of(NODE, WEB, CLIENTS), Roles.INSTALLED.stream().map(Part::settings))
                .toList();
    }

    @Override
    public List<ConfigDef> definitions() {
        return groups().stream().map(SettingGroup::withFullNames).toList();
    }
}
