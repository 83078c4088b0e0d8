package io.ottla.server;

import akka.actor.typed.ActorSystem;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.node.BrokerNode;
import io.ottla.coordinators.NodeCoordinators;
import io.ottla.coordinators.delivery.ShareCounters;
import io.ottla.protocol.Broker;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.outbound.connection.Sockets;
import io.ottla.server.parts.NodeTiers;
import io.ottla.server.stats.NodeStats;
import io.ottla.web.jmx.BrokerBeans;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes a node's JMX beans, off the thread that starts it. A bean server does not tell who looks for a name, so a topic's
 * beans must be there before their first reader: a timer compares a few numbers, and takes a sample only if they changed.
 */
final class NodeBeans implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NodeBeans.class);
    private static final long CHECK_INTERVAL_SECONDS = 5;

    private final ActorSystem<?> system;
    private final BrokerNode<NodeCoordinators> node;
    private final RequestMetrics metrics;
    private final Sockets sockets;
    private final NodeTiers tiers;
    private final long startNanos = System.nanoTime();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "ottla-jmx");
        thread.setDaemon(true);
        return thread;
    });
    private @Nullable BrokerBeans beans;
    private List<Number> sampledShape = List.of();

    private NodeBeans(
            ActorSystem<?> system,
            BrokerNode<NodeCoordinators> node,
            Sockets sockets,
            RequestMetrics metrics,
            NodeTiers tiers) {
        this.sockets = sockets;
        this.tiers = tiers;
        this.system = system;
        this.node = node;
        this.metrics = metrics;
    }

    /** Starts to publish them, unless nobody could read them. */
    @SuppressWarnings("FutureReturnValueIgnored") // The task catches its failures, and ends with the timer.
    static Optional<NodeBeans> start(
            ActorSystem<?> system,
            BrokerNode<NodeCoordinators> node,
            Sockets sockets,
            RequestMetrics metrics,
            NodeTiers tiers,
            BrokerSettings settings) {
        List<String> jvmOptions = ManagementFactory.getRuntimeMXBean().getInputArguments();
        unheededVariable(System.getenv(), jvmOptions)
                .ifPresent(name -> log.warn(
                        "{} has no effect: put the JVM's options for JMX into OTTLA_NODE_OPTS, as docs/monitoring.md shows",
                        name));
        if (!isWanted(settings.getString("ottla.jmx.beans"), jvmOptions)) {
            return Optional.empty();
        }
        NodeBeans started = new NodeBeans(system, node, sockets, metrics, tiers);
        started.timer.scheduleWithFixedDelay(started::check, 0, CHECK_INTERVAL_SECONDS, TimeUnit.SECONDS);
        return Optional.of(started);
    }

    /** With {@code auto}, whether the JVM has a JMX port or an agent. */
    static boolean isWanted(String setting, List<String> jvmOptions) {
        return setting.equals("auto")
                ? opensJmx(jvmOptions) || jvmOptions.stream().anyMatch(option -> option.startsWith("-javaagent:"))
                : setting.equals("on");
    }

    /** The variable by which Kafka's scripts would have opened a JMX port that this JVM does not have. */
    static Optional<String> unheededVariable(Map<String, String> environment, List<String> jvmOptions) {
        return Stream.of("JMX_PORT", "KAFKA_JMX_PORT", "KAFKA_JMX_OPTS")
                .filter(name -> !environment.getOrDefault(name, "").isBlank() && !opensJmx(jvmOptions))
                .findFirst();
    }

    private static boolean opensJmx(List<String> jvmOptions) {
        return jvmOptions.stream().anyMatch(option -> option.startsWith("-Dcom.sun.management."));
    }

    private synchronized void check() {
        try {
            List<Number> shape = shape();
            if (!timer.isShutdown() && !shape.equals(sampledShape)) {
                opened().refresh();
                sampledShape = shape;
            }
        } catch (RuntimeException e) {
            log.warn("the list of JMX beans could not be brought up to date", e);
        }
    }

    /** Numbers of which one changes when beans come or go. */
    private List<Number> shape() {
        return List.of(
                Broker.of(node).metadata().image().sequenceNr(),
                metrics.traffic().topicCount(),
                metrics.byRequestName().size(),
                Broker.of(node).shares().counters().count(ShareCounters.Event.LOAD),
                Broker.of(node).shares().topicCounters().size(),
                Broker.of(node).shares().groupCounters().size(),
                Broker.of(node).shares().stats().size());
    }

    private BrokerBeans opened() {
        if (beans == null) {
            NodeStats stats = new NodeStats(system, node, sockets, metrics, tiers::admin);
            beans = BrokerBeans.open(
                    ManagementFactory.getPlatformMBeanServer(),
                    Broker.of(node).clusterId(),
                    stats,
                    stats.limits(),
                    () -> System.nanoTime() - startNanos);
        }
        return beans;
    }

    @Override
    public synchronized void close() {
        timer.shutdown();
        if (beans != null) {
            beans.close();
        }
    }
}
