package io.ottla.clients;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * Creates every Kafka client of one part of the node. They have one address and, except through {@link #as}, one principal.
 * Creating this object opens no connection. Thread-safe.
 */
public final class ClusterClients implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final Map<String, Object> connection;
    /** For each open client, how another thread stops it. */
    private final Map<Object, Runnable> open;

    private final AtomicBoolean closed;
    private final Optional<Function<String, Map<String, String>>> logins;

    /** For a principal, the end of a client id by which the brokers know that a client works for it. */
    private final Optional<UnaryOperator<String>> vouchers;

    private final Optional<String> worksFor;

    /**
     * Clients of one cluster.
     *
     * @param bootstrapServers {@code HOST:PORT,HOST:PORT}
     * @param security {@code security.protocol}, {@code ssl.*} and {@code sasl.*}; they determine the principal
     */
    public ClusterClients(String bootstrapServers, Map<String, ?> security) {
        this(bootstrapServers, security, Optional.empty());
    }

    /** Clients that can also act for users; {@code logins} gives the security settings of a principal. */
    public ClusterClients(
            String bootstrapServers, Map<String, ?> security, Optional<Function<String, Map<String, String>>> logins) {
        this.logins = logins;
        vouchers = Optional.empty();
        worksFor = Optional.empty();
        open = new ConcurrentHashMap<>();
        closed = new AtomicBoolean();
        connection = new HashMap<>(security);
        connection.put("bootstrap.servers", bootstrapServers);
    }

    private ClusterClients(ClusterClients part, Map<String, String> login) {
        logins = Optional.empty();
        vouchers = Optional.empty();
        worksFor = Optional.empty();
        open = part.open;
        closed = part.closed;
        connection = new HashMap<>(part.connection);
        connection.putAll(login);
    }

    private ClusterClients(ClusterClients part, Optional<UnaryOperator<String>> vouchers, Optional<String> worksFor) {
        this.vouchers = vouchers;
        this.worksFor = worksFor;
        logins = part.logins;
        open = part.open;
        closed = part.closed;
        connection = part.connection;
    }

    /** A view whose admin clients can end their client ids with a voucher that the brokers trust; see {@link #workingFor}. */
    public ClusterClients vouchingBy(UnaryOperator<String> voucherOf) {
        return new ClusterClients(this, Optional.of(voucherOf), Optional.empty());
    }

    /** Whether {@link #workingFor} has an effect. It has none towards another cluster. */
    public boolean vouches() {
        return vouchers.isPresent();
    }

    /** A view with the same rights, whose admin clients have their changes logged as those of this principal. */
    public ClusterClients workingFor(String principal) {
        return new ClusterClients(this, vouchers, Optional.of(principal));
    }

    /** Whether {@link #as} changes the principal. It does not on an open node, or towards another cluster. */
    public boolean actsForUsers() {
        return logins.isPresent();
    }

    /**
     * Creates clients with the rights of a principal such as {@code User:alice}. Close those clients, not the returned
     * view: that would close all clients of the part. Without logins, they only {@linkplain #workingFor work for} it.
     */
    public ClusterClients as(String principal) {
        return logins.map(login -> new ClusterClients(this, login.apply(principal)))
                .orElseGet(() -> workingFor(principal));
    }

    /** Clients that connect without TLS and without credentials. */
    public static ClusterClients anonymous(String bootstrapServers) {
        return new ClusterClients(bootstrapServers, Map.of());
    }

    /** An admin client whose calls fail after the timeout. */
    public Admin admin(String clientId, Duration timeout) {
        int millis = (int) timeout.toMillis();
        String voucher = vouchers.flatMap(worksFor::map).orElse("");
        Admin admin = Admin.create(
                config(clientId + voucher, Map.of("default.api.timeout.ms", millis, "request.timeout.ms", millis / 2)));
        return tracked(Admin.class, admin, () -> admin.close(CLOSE_TIMEOUT));
    }

    /** A producer. It waits for all in-sync replicas unless the settings say otherwise. */
    public Producer<byte[], byte[]> producer(String clientId, Map<String, ?> settings) {
        Producer<byte[], byte[]> producer =
                new KafkaProducer<>(config(clientId, settings), new ByteArraySerializer(), new ByteArraySerializer());
        return tracked(Producer.class, producer, () -> producer.close(CLOSE_TIMEOUT));
    }

    /** A consumer. It commits nothing by itself unless the settings say otherwise. */
    public Consumer<byte[], byte[]> consumer(String clientId, Map<String, ?> settings) {
        Map<String, Object> config = config(clientId, settings);
        config.putIfAbsent("enable.auto.commit", false);
        Consumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        return tracked(Consumer.class, consumer, consumer::wakeup);
    }

    /** Connections for requests that the public clients cannot send. Their user closes them. */
    public BrokerConnections connections(String clientId) {
        if (closed.get()) {
            throw new IllegalStateException("cannot connect to the cluster: the node is stopping");
        }
        return new BrokerConnections(config(clientId, Map.of("socket.connection.setup.timeout.ms", 5_000)));
    }

    /** The address and the credentials. They may be the node's, so users' code must not get them. */
    public Map<String, Object> connection() {
        return new HashMap<>(connection);
    }

    /** The number of clients that were created and not closed. */
    public int openClients() {
        return open.size();
    }

    /** Refuses new clients and closes admin clients and producers. Consumers are woken up; their own threads close them. */
    @Override
    public void close() {
        closed.set(true);
        open.values().forEach(Runnable::run);
        open.clear();
    }

    /** The settings of one client cannot change the address or the credentials. */
    Map<String, Object> config(String clientId, Map<String, ?> settings) {
        Map<String, Object> config = new HashMap<>(settings);
        config.put("client.id", clientId);
        // JMX beans and pushed metrics (KIP-714) cost start-up time and memory for each client.
        config.put("metric.reporters", "");
        config.put("enable.metrics.push", false);
        config.putAll(connection);
        return config;
    }

    @SuppressWarnings("unchecked") // The proxy implements the client's own interface.
    private <T extends AutoCloseable> T tracked(Class<?> type, T client, Runnable stop) {
        open.put(client, stop);
        if (closed.get()) {
            open.remove(client);
            Utils.closeQuietly(client, "a Kafka client");
            throw new IllegalStateException("cannot create a Kafka client: the node is stopping");
        }
        return (T) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getName().equals("equals") && method.getParameterCount() == 1) {
                return isSame(proxy, arguments[0]);
            }
            if (method.getName().equals("close")) {
                open.remove(client);
            }
            try {
                return method.invoke(client, arguments);
            } catch (InvocationTargetException e) {
                throw Objects.requireNonNullElse(e.getCause(), e);
            }
        });
    }

    /** The client itself would not know its proxy. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Object proxy, Object other) {
        return proxy == other;
    }
}
