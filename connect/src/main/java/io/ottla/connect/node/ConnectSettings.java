package io.ottla.connect.node;

import io.ottla.clients.ClusterClients;
import io.ottla.connect.definition.HostSettings;
import io.ottla.connect.definition.Secrets;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.login.DelegatedLogin;
import io.ottla.connect.state.ConnectJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** The settings of Connect: {@code ottla.connect.*} and the properties of a Kafka Connect worker. */
public final class ConnectSettings {
    private static final String PREFIX = ConnectSettingGroup.GROUP.prefix();

    private static final List<String> CLIENTS = List.of("producer.", "consumer.", "admin.");
    /** Options that open a port: JMX, the debugger, and agents whose arguments name one. */
    private static final String PORT_OPTION = "-Dcom\\.sun\\.management\\.(jmxremote|config).*|-(agentlib:|Xrun)jdwp.*"
            + "|-(javaagent|agentlib|agentpath):[^=]*=(([^=,]*:)?\\d+(:.*)?|(.*,)?port=.*)";

    private final AbstractConfig own;
    private final Map<String, String> worker = new HashMap<>();
    private final Map<String, Object> storeConnection = new HashMap<>();
    private final boolean namesCluster;
    private final boolean external;
    private final Path dataDirectory;

    /**
     * Reads and checks the settings.
     *
     * @param own the values of {@link ConnectSettingGroup#GROUP}
     * @param connection the address and credentials of the node's clients; used unless another cluster is named
     * @throws ConfigException with one line that names the wrong setting
     */
    public ConnectSettings(AbstractConfig own, Map<String, ?> connection, Path dataDirectory) {
        this(own, connection, Map.of(), Map.of(), dataDirectory);
    }

    /**
     * Reads and checks the settings on a running node.
     *
     * @param asNode the connection of a secured node's stores, which never reaches a worker process
     * @param nodeProviders the node's config providers, which workers inherit
     */
    public ConnectSettings(
            AbstractConfig own,
            Map<String, ?> connection,
            Map<String, ?> asNode,
            Map<String, String> nodeProviders,
            Path dataDirectory) {
        this.own = own;
        this.dataDirectory = dataDirectory;
        if (!own("config").isEmpty()) {
            worker.putAll(read(own("config")));
        }
        ConnectSettingGroup.WORKER_PROPERTIES.stream()
                .filter(name -> !own(name).isEmpty())
                .forEach(name -> worker.put(name, own(name)));
        Secrets.inherit(nodeProviders, worker);
        if (worker.containsKey("config.providers")) {
            worker.putAll(Secrets.resolveWithBuiltInProviders(worker));
        }
        namesCluster = worker.containsKey("bootstrap.servers");
        external = namesCluster || worker.containsKey("config.storage.topic");
        worker.putIfAbsent(
                "plugin.path",
                dataDirectory.resolve(ConnectSettingGroup.PLUGIN_FOLDER).toString());
        worker.putIfAbsent("shared.path", dataDirectory.resolve("libs").toString());
        worker.putIfAbsent("group.id", HostSettings.DEFAULT_GROUP);
        worker.putIfAbsent("config.storage.topic", "_" + group() + "-configs");
        worker.putIfAbsent("offset.storage.topic", "_" + group() + "-offsets");
        worker.putIfAbsent("status.storage.topic", "_" + group() + "-status");
        worker.putIfAbsent("placement.storage.topic", topic("config") + "-placement");
        worker.putIfAbsent("task.shutdown.graceful.timeout.ms", "5000");
        // As in Kafka Connect, admin clients inherit the security settings of the worker file.
        Map<String, String> fromFile = security(worker);
        if (!worker.containsKey("bootstrap.servers")) {
            storeConnection.putAll(asNode);
            Map<String, Object> chosen = new HashMap<>(connection);
            // Kafka's defaults must not override those of ottla.connect.user.
            chosen.remove("security.protocol", "PLAINTEXT");
            chosen.remove("sasl.mechanism", "GSSAPI");
            if (worker.containsKey("ssl.truststore.certificates")) {
                // A client refuses two trust stores.
                chosen.keySet().removeAll(List.of("ssl.truststore.location", "ssl.truststore.password"));
            }
            if (worker.containsKey("ssl.truststore.location")) {
                // The node's file is PEM, which says nothing about this one.
                chosen.remove(
                        "ssl.truststore.type",
                        worker("ssl.truststore.location").matches(".*\\.(pem|crt)") ? "" : "PEM");
            }
            chosen.forEach((name, value) -> worker.putIfAbsent(name, text(value)));
            shareTransport();
        }
        addCredentials();
        addRegistryAccess();
        fromFile.forEach((name, value) -> worker.putIfAbsent("admin." + name, value));
        check();
    }

    /** Whether anonymous callers on other machines may change connectors. */
    public boolean allowsRemoteChanges() {
        return Boolean.parseBoolean(own("allow.remote.changes"));
    }

    /** A worker property that is true by default. */
    public boolean isEnabled(String property) {
        return !worker(property).equalsIgnoreCase("false");
    }

    /** Whether the settings name a cluster or topics that may already hold connectors. */
    boolean isExternal() {
        return external;
    }

    /** How often a node looks for Kafka's workers. Without a worker file's topics, they would have to be given Ottla's group on purpose. */
    long groupCheckMs() {
        return isExternal() ? 2_000 : 30_000;
    }

    /** Whether the settings name a cluster, which need not be the node's. */
    boolean namesCluster() {
        return namesCluster;
    }

    /** Whether Connect uses the node's own cluster, and that is secured. */
    boolean usesSecuredNode() {
        return !storeConnection.isEmpty();
    }

    /** Whether workers have no login for the node's secured listener, and use the default offsets topic. */
    boolean needsOffsetsTicket() {
        return usesSecuredNode()
                && worker("security.protocol").matches("(?i)SSL|SASL_.*")
                && worker.keySet().stream().noneMatch(name -> name.matches("sasl\\.jaas\\.config|ssl\\.keystore\\..*"))
                && !own("jvm.options").contains("java.security.auth.login.config")
                && topic("offset").equals("_" + group() + "-offsets");
    }

    boolean usesNodeRegistry() {
        return !worker.containsKey("schema.registry.url");
    }

    boolean isSetUp() {
        return ConnectSettingGroup.isSetUp(own, dataDirectory);
    }

    boolean isExactlyOnce() {
        return worker("exactly.once.source.support").equalsIgnoreCase("enabled");
    }

    String group() {
        return worker("group.id");
    }

    List<String> jvmOptions() {
        return Arrays.stream(
                        ("-Xmx" + heap() + " " + own("jvm.options")).strip().split("\\s+"))
                .toList();
    }

    /** Only one process can bind a port, and that is the shared one. */
    List<String> isolatedJvmOptions() {
        return jvmOptions().stream()
                .filter(option -> !option.matches(PORT_OPTION))
                .toList();
    }

    long stallMs() {
        return Long.parseLong(own("stall.ms"));
    }

    long stopTimeoutMs() {
        return Long.parseLong(worker("task.shutdown.graceful.timeout.ms"));
    }

    private String heap() {
        return own("heap");
    }

    int sessionTimeoutMs() {
        return Integer.parseInt(own("session.timeout.ms"));
    }

    String topic(String store) {
        return worker(store + ".storage.topic");
    }

    /** The replicas that each internal topic is to have in a cluster that is large enough; -1 where the broker decides. */
    public Map<String, Integer> topicReplicas() {
        Map<String, Integer> replicas = new HashMap<>();
        for (String store : List.of("config", "offset", "status", "placement")) {
            String given = worker(store + ".storage.replication.factor");
            if (given.isEmpty() && store.equals("placement")) {
                given = worker("config.storage.replication.factor");
            }
            replicas.put(
                    topic(store), given.matches("-?\\d{1,5}") ? Integer.parseInt(given) : TopicSetup.DEFAULT_REPLICAS);
        }
        return replicas;
    }

    /** The topic with the connectors' settings. */
    public String configTopic() {
        return topic("config");
    }

    Map<String, String> topicSettings(String store) {
        return withPrefix(worker, store + ".storage.");
    }

    List<Path> pluginPath() {
        return folders("plugin.path");
    }

    private List<Path> folders(String property) {
        return Arrays.stream(worker(property).split(","))
                .map(String::strip)
                .filter(path -> !path.isEmpty())
                .map(Path::of)
                .toList();
    }

    /** The worker's properties. References to config providers that are plugins are not resolved. */
    Map<String, String> workerProperties() {
        return Collections.unmodifiableMap(worker);
    }

    /** Those of them with which the node's own clients connect. */
    Map<String, String> connectionProperties() {
        if (usesSecuredNode()) {
            return Map.of();
        }
        Map<String, String> connection = security(worker);
        connection.put("bootstrap.servers", worker("bootstrap.servers"));
        return connection;
    }

    /** The login of the node's own clients, if the resolved properties name classes that must not run in the node. */
    Optional<DelegatedLogin> delegatedLogin(Map<String, String> resolved) {
        return storeConnection.isEmpty() && DelegatedLogin.isNeeded(security(resolved))
                ? Optional.of(new DelegatedLogin(resolved, folders("shared.path"), isolatedJvmOptions()))
                : Optional.empty();
    }

    ClusterClients clients(Map<String, String> resolved, Optional<DelegatedLogin> login) {
        return storeConnection.isEmpty()
                ? new ClusterClients(
                        resolved.getOrDefault("bootstrap.servers", "").strip(),
                        login.map(DelegatedLogin::clientSettings).orElseGet(() -> security(resolved)))
                : new ClusterClients(text(storeConnection.get("bootstrap.servers")), storeConnection);
    }

    private static Map<String, String> security(Map<String, String> properties) {
        Map<String, String> security = new HashMap<>(properties);
        security.keySet().removeIf(name -> !name.matches("(security|ssl|sasl)\\..*"));
        return security;
    }

    Message.Start start(Map<String, String> defaults) {
        Map<String, String> properties = new HashMap<>(defaults);
        properties.putAll(worker);
        properties.put(HostSettings.STALL_MS, own("stall.ms"));
        properties.put(HostSettings.RECORD_ATTEMPTS, own("restart.record.attempts"));
        return new Message.Start(
                properties,
                Long.parseLong(own("restart.backoff.ms")),
                Long.parseLong(own("restart.backoff.max.ms")),
                stopTimeoutMs());
    }

    private String own(String name) {
        return text(own.values().get(name));
    }

    private static String text(@Nullable Object value) {
        return value instanceof Password secret ? secret.value() : Objects.toString(value, "");
    }

    private String worker(String name) {
        return worker.getOrDefault(name, "").strip();
    }

    private void addCredentials() {
        if (own("user").isEmpty()) {
            return;
        }
        worker.putIfAbsent("security.protocol", "SASL_PLAINTEXT");
        worker.putIfAbsent("sasl.mechanism", "PLAIN");
        String module =
                worker("sasl.mechanism").startsWith("SCRAM") ? "scram.ScramLoginModule" : "plain.PlainLoginModule";
        String login =
                "org.apache.kafka.common.security." + module + " required username=" + ConnectJson.tree(own("user"))
                        + " password=" + ConnectJson.tree(ConnectSettingGroup.password(own)) + ";";
        require(
                "security.protocol",
                worker("security.protocol"),
                "(?i)SASL_.*",
                PREFIX + "user needs SASL_PLAINTEXT or SASL_SSL");
        shareTransport();
        worker.putIfAbsent("sasl.jaas.config", login);
        CLIENTS.forEach(client -> worker.putIfAbsent(client + "sasl.jaas.config", login));
    }

    /** The registry of a secured node has the certificate and the users of its listeners. */
    private void addRegistryAccess() {
        if (!usesSecuredNode() || !usesNodeRegistry()) {
            return;
        }
        if (withPrefix(worker, "schema.registry.ssl.truststore.").isEmpty()) {
            withPrefix(worker, "ssl.truststore.")
                    .forEach((name, value) -> worker.put("schema.registry.ssl.truststore." + name, value));
        }
        if (!own("user").isEmpty()) {
            worker.putIfAbsent("basic.auth.credentials.source", "USER_INFO");
            worker.putIfAbsent("basic.auth.user.info", own("user") + ":" + ConnectSettingGroup.password(own));
        }
    }

    /** Connectors get the protocol and the truststore, but not the node's login or key. */
    private void shareTransport() {
        Map.copyOf(worker).forEach((name, value) -> {
            if (name.matches("security.protocol|sasl.mechanism|ssl\\.(?!key).*")) {
                CLIENTS.forEach(client -> worker.putIfAbsent(client + name, value));
            }
        });
    }

    private void check() {
        require(PREFIX + "heap", heap(), "[1-9][0-9]{1,5}[mM]|[1-9][0-9]{0,2}[gG]", "use a size such as 512m or 2g");
        require(PREFIX + "jvm.options", own("jvm.options"), "(-\\S++\\s*)*", "each option must begin with a dash");
        requireWorker(
                "rest.extension.classes",
                "",
                "REST extensions are not supported; remove it and use the HTTP port's authentication");
        requireWorker(
                "exactly.once.source.support",
                "(?i)(disabled|preparing|enabled)?",
                "use disabled, preparing or enabled");
        requireWorker("task.shutdown.graceful.timeout.ms", "[0-9]{1,9}", "use a number of ms");
        Set<String> topics = new HashSet<>();
        for (String store : List.of("config", "offset", "status", "placement")) {
            requireWorker(store + ".storage.topic", "[a-zA-Z0-9._-]{1,249}", "use a valid topic name");
            for (String count : List.of(".storage.partitions", ".storage.replication.factor")) {
                requireWorker(
                        store + count,
                        "(-1|[1-9][0-9]{0,3})?",
                        "use a positive number, or -1 for the broker's default");
            }
            if (!topics.add(topic(store))) {
                throw new ConfigException(
                        store + ".storage.topic=" + topic(store) + ": each store needs a topic of its own");
            }
        }
    }

    private void requireWorker(String name, String pattern, String advice) {
        require(name, worker(name), pattern, advice);
    }

    private static void require(String name, String value, String pattern, String advice) {
        if (!value.matches(pattern)) {
            throw new ConfigException(name + "=" + value + ": " + advice);
        }
    }

    private static Map<String, String> withPrefix(Map<String, String> settings, String prefix) {
        Map<String, String> found = new HashMap<>();
        settings.forEach((name, value) -> {
            if (name.startsWith(prefix)) {
                found.put(name.substring(prefix.length()), value.strip());
            }
        });
        return found;
    }

    private static Map<String, String> read(String file) {
        try {
            return Utils.propsToStringMap(Utils.loadProps(file));
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigException(
                    PREFIX + "config=" + file + ": not a readable properties file; check the path and its permissions");
        }
    }
}
