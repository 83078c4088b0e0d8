package io.ottla.connect.definition;

import static java.util.Objects.requireNonNullElse;

import io.ottla.connect.plugin.Loaded;
import io.ottla.connect.plugin.PluginInfo;
import io.ottla.connect.plugin.PluginKind;
import io.ottla.connect.plugin.Plugins;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.components.ConnectPlugin;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.source.ConnectorTransactionBoundaries;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks one configuration against the worker's rules and the rules of every plugin that it names. */
public final class ConnectorValidator {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectorValidator.class);
    private static final String DEAD_LETTERS = "errors.deadletterqueue.topic.name";
    private final PluginEnvironment environment;
    private final Map<String, String> config;
    private final PluginInfo plugin;
    private final Findings findings = new Findings();

    private ConnectorValidator(PluginEnvironment environment, Map<String, String> config) {
        this.environment = environment;
        this.config = config;
        this.plugin = environment.plugins().connector(config, List.of());
    }
    /** Runs all checks. It throws a {@link ConnectException} if the connector's class is unknown or cannot be loaded. */
    public static Validation validate(PluginEnvironment environment, Map<String, String> stored) {
        environment.plugins().rescan();
        ConnectorValidator validator = new ConnectorValidator(
                environment, environment.secrets().resolve(stored).data());
        environment.plugins().create(validator.plugin, Connector.class).run(validator::check);
        return validator.findings.result(validator.plugin.className(), stored, validator.config);
    }
    /** The definitions of a plugin's settings, in the shape of the REST API. */
    public static List<Map<String, Object>> describe(Plugins plugins, PluginInfo plugin) {
        Map<String, ConfigDef.ConfigKey> keys = new LinkedHashMap<>();
        if (plugin.kind().isConnector()) {
            keys.putAll(ConnectorKeys.of(plugin.kind(), Map.of()).configKeys());
        }
        try (Loaded<Object> loaded = plugins.create(plugin, Object.class)) {
            keys.putAll(loaded.call(ConnectorValidator::definitionOf).configKeys());
        }
        return keys.values().stream()
                .filter(key -> !key.internalConfig)
                .map(key -> Findings.describe(key.name, key))
                .toList();
    }

    private static ConfigDef definitionOf(Object plugin) {
        return plugin instanceof ConnectPlugin known
                ? requireNonNullElse(known.config(), new ConfigDef())
                : new ConfigDef();
    }

    private void check(Connector connector) {
        config.forEach((key, value) -> {
            if (value == null) {
                findings.error(key, "the value is null; set it or remove it");
            }
        });
        config.values().removeIf(Objects::isNull);
        ConfigDef common = ConnectorKeys.of(plugin.kind(), config);
        findings.add("", common, common.validate(config));
        checkComponents();
        checkOverrides("producer.override.", ProducerConfig.configDef());
        checkOverrides("consumer.override.", ConsumerConfig.configDef());
        checkOverrides("admin.override.", AdminClientConfig.configDef());
        environment.forbiddenOverrides(plugin, config).forEach(findings::error);
        if (connector instanceof SourceConnector source) {
            guarded("exactly.once.support", () -> checkSource(source));
        } else {
            checkSink();
        }
        guarded(
                "connector.class",
                () -> findings.add(
                        "",
                        connector.config(),
                        connector.validate(new HashMap<>(config)).configValues()));
        environment.secrets().unresolved(config).forEach((key, cause) -> {
            if (findings.isPassword(key)) {
                findings.error(key, cause);
            } else {
                LOG.warn("Connector {} gets the reference in {} as its value: {}", text("name"), key, cause);
            }
        });
    }

    private void checkComponents() {
        Component.CONVERTERS.stream()
                .filter(config::containsKey)
                .forEach(key -> checkComponent(Component.converter(config, key)));
        List<String> predicates = aliases("predicates");
        predicates.forEach(alias -> checkComponent(Component.predicate(config, alias)));
        for (String alias : aliases("transforms")) {
            Component transform = Component.transform(config, alias);
            checkComponent(transform);
            String predicate = text(transform.prefix() + "predicate");
            if (!predicate.isEmpty() && !predicates.contains(predicate)) {
                findings.error(transform.prefix() + "predicate", predicate + " is not defined; add it to predicates");
            }
            String negate = transform.prefix() + "negate";
            guarded(negate, () -> {
                if ((Boolean) ConfigDef.parseType(negate, config.getOrDefault(negate, "false"), ConfigDef.Type.BOOLEAN)
                        && predicate.isEmpty()) {
                    findings.error(negate, "there is nothing to negate; set " + transform.prefix() + "predicate");
                }
            });
        }
    }

    private List<String> aliases(String key) {
        List<String> aliases = ConnectorKeys.list(config.get(key));
        if (Set.copyOf(aliases).size() < aliases.size()) {
            findings.error(key, "an alias appears twice; give each one its own name");
        }
        return aliases;
    }

    private void checkComponent(Component component) {
        findings.add(
                "",
                new ConfigDef()
                        .define(
                                component.key(),
                                ConfigDef.Type.CLASS,
                                null,
                                ConfigDef.Importance.HIGH,
                                "The plugin's class or alias.",
                                component.group().orElse(null),
                                component.group().isPresent() ? 0 : -1,
                                ConfigDef.Width.LONG,
                                component.key()),
                List.of(new ConfigValue(
                        component.key(),
                        component.className(),
                        environment.plugins().names(component.kind()),
                        List.of())));
        guarded(component.key(), () -> {
            try (Loaded<Object> loaded = component.create(
                    environment.plugins(), Stream.ofNullable(plugin.location()).toList(), Object.class)) {
                loaded.run(instance -> {
                    ConfigDef definition = definitionOf(instance);
                    findings.add(component.prefix(), definition, definition.validate(component.settings()));
                    component.group().ifPresent(group -> addGroup(component, group, definition));
                });
            }
        });
    }

    /** Puts the settings of a transform or predicate into its group, with those that the worker reads for it. */
    private void addGroup(Component component, String group, ConfigDef own) {
        ConfigDef.Importance medium = ConfigDef.Importance.MEDIUM;
        ConfigDef common =
                new ConfigDef().define("plugin.version", ConfigDef.Type.STRING, null, medium, "The plugin's version.");
        if (component.kind() == PluginKind.TRANSFORMATION) {
            common.define(
                            "predicate",
                            ConfigDef.Type.STRING,
                            null,
                            medium,
                            "The alias of the predicate that chooses the records.")
                    .define("negate", ConfigDef.Type.BOOLEAN, false, medium, "Whether the predicate is negated.");
        }
        findings.add(component.prefix(), common, common.validate(ConnectorKeys.below(config, component.prefix())));
        int order = 1;
        for (ConfigDef part : List.of(own, common)) {
            ConfigDef grouped = new ConfigDef();
            grouped.embed(component.prefix(), group, order, part);
            findings.add("", grouped, List.of());
            order += part.names().size();
        }
    }

    private void checkOverrides(String prefix, ConfigDef client) {
        ConnectorKeys.below(config, prefix)
                .forEach((name, value) -> guarded(prefix + name, () -> {
                    ConfigDef.ConfigKey key = client.configKeys().get(name);
                    if (key != null) {
                        ConfigDef single = new ConfigDef().define(key);
                        findings.add(prefix, single, single.validate(Map.of(name, value)));
                    }
                }));
    }

    private void checkSource(SourceConnector source) {
        if (text("exactly.once.support").equalsIgnoreCase("required")) {
            if (!environment.settings().exactlyOnce()) {
                findings.error(
                        "exactly.once.support", "the worker has it disabled; set exactly.once.source.support=enabled");
            } else if (source.exactlyOnceSupport(config) != ExactlyOnceSupport.SUPPORTED) {
                findings.error(
                        "exactly.once.support",
                        "the connector does not declare it for this configuration; use requested");
            }
        }
        if (text("transaction.boundary").equalsIgnoreCase("connector")
                && source.canDefineTransactionBoundaries(config) != ConnectorTransactionBoundaries.SUPPORTED) {
            findings.error("transaction.boundary", "the connector cannot define transactions; use poll or interval");
        }
    }

    private void checkSink() {
        List<String> topics = ConnectorKeys.list(config.get("topics"));
        String regex = text("topics.regex");
        String deadLetters = text(DEAD_LETTERS);
        if (topics.isEmpty() == regex.isEmpty()) {
            List.of("topics", "topics.regex")
                    .forEach(key -> findings.error(key, "set exactly one of topics and topics.regex"));
        } else if (!deadLetters.isEmpty()
                && findings.value("topics.regex").errorMessages().isEmpty()
                && (topics.contains(deadLetters) || deadLetters.matches(regex))) {
            findings.error(DEAD_LETTERS, "the connector reads this topic; choose another one");
        }
        String group = config.getOrDefault("consumer.override.group.id", "connect-" + text("name"));
        if (group.equals(environment.settings().groupId())) {
            findings.error("name", "the consumer group " + group + " is the workers' group.id; choose another one");
        }
    }

    private String text(String key) {
        return config.getOrDefault(key, "").strip();
    }

    private void guarded(String key, Runnable check) {
        try {
            check.run();
        } catch (Exception e) {
            findings.error(key, e instanceof KafkaException ? e.getMessage() : e.toString());
        } catch (LinkageError e) {
            findings.error(key, environment.plugins().broken(plugin, e).getMessage());
        }
    }
}
