package io.ottla.web.jmx;

import io.ottla.web.metrics.BrokerStats;
import io.ottla.web.metrics.SeriesLimits;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.management.InstanceAlreadyExistsException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The beans of one node in a bean server. A reader's thread takes a new sample when the last one is a second old, and each
 * sample adds and removes beans. The first node in a JVM has Kafka's names; the names of further ones end with the keys
 * {@code cluster} and {@code node}. Thread-safe.
 */
public final class BrokerBeans implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(BrokerBeans.class);
    private static final long MAX_AGE_NANOS = 1_000_000_000;
    private static final String CLUSTER_ID = KafkaBeans.SERVER + "ClusterId";

    private final MBeanServer server;
    private final BrokerStats stats;
    private final SeriesLimits limits;
    private final LongSupplier uptimeNanos;
    private final Set<String> registered = new HashSet<>();
    private String ownKeys = "";
    private volatile Sample sample = Sample.start();
    private long sampledAtNanos;
    private boolean closed;

    private BrokerBeans(MBeanServer server, BrokerStats stats, SeriesLimits limits, LongSupplier uptimeNanos) {
        this.server = server;
        this.stats = stats;
        this.limits = limits;
        this.uptimeNanos = uptimeNanos;
    }

    /**
     * Takes the node's names. Its metrics appear with the first {@link #refresh}.
     *
     * @param uptimeNanos the time since the counters were 0
     */
    public static BrokerBeans open(
            MBeanServer server, String clusterId, BrokerStats stats, SeriesLimits limits, LongSupplier uptimeNanos) {
        BrokerBeans beans = new BrokerBeans(server, stats, limits, uptimeNanos);
        beans.claim(clusterId);
        return beans;
    }

    /** The server admits one bean of a name, so this also decides between nodes in different class loaders. */
    private synchronized void claim(String clusterId) {
        Supplier<Map<String, Object>> id = () -> Map.of("Value", clusterId);
        if (!register(CLUSTER_ID, new ReadOnlyBean(id, id))) {
            ownKeys = ",cluster=" + KafkaBeans.keyValue(clusterId) + ",node="
                    + stats.node().id();
            closed = !register(CLUSTER_ID, new ReadOnlyBean(id, id));
        }
    }

    /** Takes a sample now, and so brings the list of beans up to date. May block for as long as a scrape. */
    public synchronized void refresh() {
        if (closed) {
            return;
        }
        Sample next = sample.next((double) uptimeNanos.getAsLong() / 1e9);
        new KafkaBeans(stats, limits, next).gather();
        sample = next;
        registered.stream()
                .filter(name -> !next.names().contains(name))
                .toList()
                .forEach(this::remove);
        for (String name : next.names()) {
            if (!registered.contains(name) && register(name, bean(name))) {
                registered.add(name);
            }
        }
        sampledAtNanos = uptimeNanos.getAsLong();
    }

    /** Removes the beans. The one that holds the names goes last. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            Set.copyOf(registered).forEach(this::remove);
            remove(CLUSTER_ID);
        }
    }

    private ReadOnlyBean bean(String name) {
        return new ReadOnlyBean(() -> sample.attributes(name), () -> fresh().attributes(name));
    }

    private synchronized Sample fresh() {
        if (uptimeNanos.getAsLong() - sampledAtNanos >= MAX_AGE_NANOS) {
            refresh();
        }
        return sample;
    }

    /** False if the name is taken. */
    private boolean register(String name, ReadOnlyBean bean) {
        try {
            server.registerMBean(bean, new ObjectName(name + ownKeys));
            return true;
        } catch (InstanceAlreadyExistsException taken) {
            return false;
        } catch (JMException e) {
            throw new IllegalStateException("cannot register the bean " + name + ownKeys, e);
        }
    }

    private void remove(String name) {
        registered.remove(name);
        try {
            server.unregisterMBean(new ObjectName(name + ownKeys));
        } catch (JMException e) {
            log.debug("somebody else has removed the bean {}", name, e);
        }
    }
}
