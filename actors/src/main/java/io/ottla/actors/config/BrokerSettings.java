package io.ottla.actors.config;

import io.ottla.actors.config.catalogue.Catalogue;
import io.ottla.actors.config.catalogue.Effect;
import io.ottla.actors.metadata.ReplicaDefaults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The validated, immutable settings of one broker. In order of precedence: dynamic per-broker values, dynamic
 * cluster-wide values, static values, defaults.
 */
public final class BrokerSettings {
    private static final BrokerSettings DEFAULTS = of(Map.of());

    private final Map<String, String> given;
    private final BrokerLayers layers;
    private final SettingValues values;
    private final Listeners listeners;
    private final SettingsCipher cipher;

    private BrokerSettings(
            Map<String, String> given,
            BrokerLayers layers,
            SettingValues values,
            Listeners listeners,
            SettingsCipher cipher) {
        this.given = given;
        this.layers = layers;
        this.values = values;
        this.listeners = listeners;
        this.cipher = cipher;
    }

    /** The settings of a broker of which nothing is said. */
    public static BrokerSettings defaults() {
        return DEFAULTS;
    }

    /**
     * Reads what stands in a file or on the command line.
     *
     * @param given values by Kafka's names
     * @throws SettingsException with all unknown names, wrong values and contradictions
     */
    public static BrokerSettings of(Map<String, String> given) {
        List<String> problems = new ArrayList<>(NameCheck.findFaults(given));
        Map<String, String> statics = withBothIds(given);
        SettingValues values = new SettingValues(Catalogue.BROKER, ParsedValues.parse(statics, problems));
        if (problems.isEmpty()) {
            problems.addAll(BrokerRules.findFaults(values));
        }
        Listeners listeners = Listeners.read(values, problems);
        if (!problems.isEmpty()) {
            throw new SettingsException(problems);
        }
        Map<String, String> kept = Collections.unmodifiableMap(new TreeMap<>(given));
        return new BrokerSettings(
                kept,
                new BrokerLayers(statics, Map.of(), Map.of()),
                values,
                listeners,
                new SettingsCipher(logDirNames(values)));
    }

    /**
     * {@code broker.id} is the old name of {@code node.id}: where one is given, both have a value, as Kafka's own
     * description shows.
     */
    private static Map<String, String> withBothIds(Map<String, String> given) {
        Map<String, String> both = new HashMap<>(given);
        Optional.ofNullable(given.get("node.id")).ifPresent(id -> both.putIfAbsent("broker.id", id));
        Optional.ofNullable(given.get("broker.id"))
                .filter(id -> !id.trim().startsWith("-"))
                .ifPresent(id -> both.putIfAbsent("node.id", id));
        return Map.copyOf(both);
    }

    /**
     * This broker's settings with other dynamic values, which were checked when they were set. A value that this version
     * cannot read is left out: see {@link #unreadable}.
     *
     * @param clusterWide the dynamic defaults of all brokers
     * @param perBroker the dynamic values of this broker
     */
    public BrokerSettings withDynamic(Map<String, String> clusterWide, Map<String, String> perBroker) {
        BrokerLayers changed = layers.withDynamic(clusterWide, cipher.decrypt(perBroker));
        if (changed.equals(layers)) {
            return this;
        }
        SettingValues read =
                new SettingValues(Catalogue.BROKER, ParsedValues.parse(changed.merged(), new ArrayList<>()));
        return new BrokerSettings(given, changed, read, listeners, cipher);
    }

    /** A copy that keeps the key of dynamic secrets in these folders, for a node whose logs are not in {@code log.dirs}. */
    public BrokerSettings withKeyIn(List<Path> folders) {
        return new BrokerSettings(
                given,
                layers,
                values,
                listeners,
                new SettingsCipher(folders.stream().map(Path::toString).toList()));
    }

    /** The settings after changes to this broker's dynamic values; an empty value removes one. */
    public BrokerSettings withChanges(Map<String, Optional<String>> changes) {
        Map<String, String> perBroker = new HashMap<>(layers.perBroker());
        perBroker.keySet().removeAll(changes.keySet());
        changes.forEach((name, value) -> value.ifPresent(text -> perBroker.put(name, text)));
        return withDynamic(layers.clusterWide(), perBroker);
    }

    /** A dynamic value of this broker as the journal keeps it: encrypted if it is a secret. Blocks. */
    public String toStored(String name, String value) throws IOException {
        return cipher.encrypt(name, value);
    }

    /** The settings of one listener: {@code listener.name.NAME.KEY} replaces {@code KEY}. */
    public BrokerSettings forListener(String listener) {
        return new BrokerSettings(
                given, layers, values.withPrefix("listener.name." + listener + "."), listeners, cipher);
    }

    /** The settings of one SASL mechanism of a listener. */
    public BrokerSettings forMechanism(String listener, String mechanism) {
        return forListener(listener).forListener(listener + "." + mechanism);
    }

    /** Whether the setting is given with this listener's prefix. */
    public boolean isSetForListener(String listener, String name) {
        return layers.merged().keySet().stream().anyMatch(("listener.name." + listener + "." + name)::equalsIgnoreCase);
    }

    /** Whether a name, with or without a listener's prefix, is a TLS or SASL setting. */
    public static boolean isSecuritySetting(String name) {
        return name.contains("ssl.") || name.contains("sasl.");
    }

    /** The TLS and SASL values that are set, to detect changes. They include secrets. */
    public Map<String, String> securityValues() {
        Map<String, String> set = layers.merged();
        set.keySet().removeIf(name -> !isSecuritySetting(name));
        return set;
    }

    /**
     * The value of a setting of type PASSWORD, unless it is absent or empty. A reference to the file of a key or certificate is resolved
     * by each call, which then blocks.
     *
     * @throws IllegalArgumentException if that reference cannot be resolved
     */
    public Optional<String> findSecret(String name) {
        return followed(name, values.findSecret(name));
    }

    /** Like {@link #findSecret}, but for a setting of type STRING that may refer to the file of a key. */
    public Optional<String> findFollowed(String name) {
        return followed(name, values.findString(name));
    }

    private Optional<String> followed(String name, Optional<String> found) {
        ProviderReferences references = new ProviderReferences(given);
        try {
            return found.map(value -> references.isFollowed(name, value) ? references.resolve(name, value) : value)
                    .filter(value -> !value.isEmpty());
        } catch (SettingsException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Whether a setting of type PASSWORD has a value or a reference. */
    public boolean hasSecret(String name) {
        return values.findSecret(name).filter(secret -> !secret.isEmpty()).isPresent();
    }

    /** Throws an {@link IllegalArgumentException} if one of the settings names a class that is not Kafka's own. */
    public void refusePlugins(String... names) {
        for (String name : names) {
            String type = findString(name).orElse("");
            if (!type.isEmpty() && !type.startsWith("org.apache.kafka.common.security.")) {
                throw new IllegalArgumentException(
                        name + " names " + type + ", but plugin classes are not loaded; remove the setting");
            }
        }
    }

    /** What is wrong with dynamic values that were left out. */
    public List<String> unreadable() {
        List<String> problems = new ArrayList<>();
        ParsedValues.parse(layers.merged(), problems);
        return problems;
    }

    /** What was given at start, unchanged. */
    public Map<String, String> given() {
        return given;
    }

    /** Whether an operator set this, at start or since; else its value is the default. */
    public boolean isSet(String name) {
        return layers.merged().containsKey(name);
    }

    /** Given settings that do nothing in this version, with the reason. */
    public Map<String, String> noEffect() {
        return GivenEffects.of(given.keySet(), Effect.Kind.NO_EFFECT);
    }

    /** Given settings that belong to parts of Kafka without counterpart here, such as KRaft, with the reason. */
    public Map<String, String> ignored() {
        return GivenEffects.of(given.keySet(), Effect.Kind.IGNORED);
    }

    /** The number of a setting of type INT or SHORT. */
    public int getInt(String name) {
        return values.getInt(name);
    }

    /** The number of a setting of type LONG, INT or SHORT. */
    public long getLong(String name) {
        return values.getLong(name);
    }

    /** The number of a setting of type DOUBLE. */
    public double getDouble(String name) {
        return values.getDouble(name);
    }

    /** The value of a setting of type BOOLEAN. */
    public boolean getBoolean(String name) {
        return values.getBoolean(name);
    }

    /** The value of a setting of type STRING or CLASS. */
    public String getString(String name) {
        return values.getString(name);
    }

    /** The values of a setting of type LIST. */
    public List<String> getList(String name) {
        return values.getList(name);
    }

    /** The number of a setting that may have none. */
    public Optional<Long> findLong(String name) {
        return values.findLong(name);
    }

    /** The value of a setting of type STRING or CLASS that may have none. */
    public Optional<String> findString(String name) {
        return values.findString(name);
    }

    /** The values of a setting of type LIST that may have none. */
    public Optional<List<String>> findList(String name) {
        return values.findList(name);
    }

    /** The node's number: {@code node.id}, or {@code broker.id} where an old file has only that. */
    public int nodeId() {
        return values.getInt("node.id");
    }

    /** Where the logs are. */
    public List<Path> logDirs() {
        return logDirNames(values).stream().map(Path::of).toList();
    }

    private static List<String> logDirNames(SettingValues values) {
        return values.findList("log.dirs").orElseGet(() -> values.getList("log.dir"));
    }

    /** Where the broker listens, without KRaft's controller listeners. */
    public List<Listener> listeners() {
        return listeners.bound();
    }

    /**
     * What clients are told: {@code advertised.listeners}, or the listeners themselves, whose port 0 and empty host
     * the caller fills in.
     */
    public List<Listener> advertisedListeners() {
        return listeners.advertised();
    }

    /** Limits of connections for single addresses. */
    public Map<String, Integer> maxConnectionsByAddress() {
        return AddressLimits.read(values.getString("max.connections.per.ip.overrides"));
    }

    /** {@code default.replication.factor}, or {@link ReplicaDefaults#UNSET}. */
    public int replicationFactor() {
        return orUnset("default.replication.factor");
    }

    /** {@code min.insync.replicas}, or {@link ReplicaDefaults#UNSET}. */
    public int minInSyncReplicas() {
        return orUnset("min.insync.replicas");
    }

    private int orUnset(String name) {
        return isSet(name) ? getInt(name) : ReplicaDefaults.UNSET;
    }

    /** Age at which records may be deleted; negative for never. */
    public long retentionMs() {
        return retentionMs(values);
    }

    /** How long offsets are kept after their group became empty. */
    public long offsetsRetentionMs() {
        return TimeUnit.MINUTES.toMillis(values.getLong("offsets.retention.minutes"));
    }

    static long retentionMs(SettingValues values) {
        long millis = TopicDefaults.find("retention.ms", values)
                .map(value -> ((Number) value).longValue())
                .orElseThrow(() -> new IllegalStateException("log.retention.hours has no default"));
        return Math.max(-1, millis);
    }

    public SettingValues values() {
        return values;
    }

    public BrokerLayers layers() {
        return layers;
    }
}
