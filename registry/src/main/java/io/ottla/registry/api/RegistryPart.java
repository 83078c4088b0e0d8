package io.ottla.registry.api;

import static org.apache.kafka.common.config.ConfigDef.Importance.MEDIUM;
import static org.apache.kafka.common.config.ConfigDef.Type.INT;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.parts.Part;
import io.ottla.parts.PartContext;
import io.ottla.parts.SettingGroup;
import io.ottla.registry.SchemaRegistry;
import io.ottla.registry.store.RegistrySettings;
import io.ottla.registry.store.RegistryUnavailable;
import io.ottla.web.health.HealthCheck;
import io.ottla.web.health.TriedHealth;
import java.time.Duration;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Range;

/** The schema registry as a part of the node. */
public final class RegistryPart implements Part {
    private static final SettingGroup SETTINGS = new SettingGroup(
            "Schema registry",
            "ottla.registry.",
            new ConfigDef()
                    .define(
                            "replication.factor",
                            INT,
                            RegistrySettings.REPLICAS,
                            Range.between(1, 32_767),
                            MEDIUM,
                            "The replicas of `_schemas`. It has at most one on each broker, and gains the others as brokers join.")
                    .define(
                            "timeout.ms",
                            INT,
                            RegistrySettings.TIMEOUT_MS,
                            Range.between(1_000, 50_000),
                            MEDIUM,
                            "How long a request waits for `_schemas`."));

    private static final Duration CATCH_UP_EVERY = Duration.ofSeconds(5);

    /** The node's registry. Other parts may use it whether or not the node serves its API. */
    public static SchemaRegistry registry(PartContext node) {
        AbstractConfig settings = node.settings(SETTINGS);
        node.keepReplicas(RegistrySettings.TOPIC, settings.getInt("replication.factor"));
        node.keepDurable(RegistrySettings.TOPIC);
        return reader(node);
    }

    /** The node's registry, for a user that leaves the replicas and settings of the registry's topic to the nodes that write. */
    public static SchemaRegistry reader(PartContext node) {
        return node.shared(SchemaRegistry.class, () -> separate(node));
    }

    /** A further instance, for a user whose clients reach another cluster than those of the parts. Its user closes it. */
    public static SchemaRegistry separate(PartContext node) {
        AbstractConfig settings = node.settings(SETTINGS);
        SchemaRegistry registry = new SchemaRegistry(
                RegistrySettings.of(
                        node.clients(), settings.getInt("replication.factor"), settings.getInt("timeout.ms")),
                topic -> node.mirrors().writeRefusal(topic),
                topic -> node.mirrors().generation(topic)
                        + node.topicId(topic).map(Uuid::getLeastSignificantBits).orElse(0L),
                node::skippedSchemaIds);
        node.system()
                .scheduler()
                .scheduleWithFixedDelay(
                        CATCH_UP_EVERY,
                        CATCH_UP_EVERY,
                        () -> catchUp(node, registry),
                        node.system().executionContext());
        return registry;
    }

    /** A registry reads its log when it is asked. A node that fills up reads it unasked, or other things would take its room (safety rule X2). */
    private static void catchUp(PartContext node, SchemaRegistry registry) {
        HeapAccount heap = HeapAccount.OF_PROCESS;
        if (heap.held() > heap.heapBytes() / 4 && node.hasTopic(RegistrySettings.TOPIC)) {
            try {
                var _ = registry.read(image -> image);
            } catch (RegistryUnavailable stopping) {
                // The node stops, and needs no room any more.
            }
        }
    }

    @Override
    public String name() {
        return "registry";
    }

    @Override
    public String role() {
        return "registry";
    }

    @Override
    public SettingGroup settings() {
        return SETTINGS;
    }

    @Override
    public Running start(PartContext node) {
        SchemaRegistry registry = registry(node);
        HealthCheck health = new TriedHealth(
                name(),
                () -> registry.trouble().map(reason -> "its log cannot be used: " + reason),
                () -> registry.read(image -> image));
        return new Running(new RegistryRoutes(node.system(), node.observer(), registry), health, () -> {});
    }
}
