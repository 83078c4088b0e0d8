package io.ottla.connect.worker;

import io.ottla.connect.ipc.Beans;
import io.ottla.parts.worker.Pipe;
import io.ottla.parts.worker.Threads;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the node what plugins publish over JMX, under the names of the JMX exporter in lower case. */
final class PluginBeans {
    private static final Logger log = LoggerFactory.getLogger(PluginBeans.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration BEAN_READ_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_VALUES = 10_000;
    /** Each blocked bean holds a thread, and all beans of a plugin may wait for the same lock. */
    private static final int MAX_BLOCKED_PER_DOMAIN = 4;
    /** The beans of the JVM and of Kafka's clients, and names that the node's own metrics have. */
    private static final Pattern OTHER_DOMAINS = Pattern.compile(
            "(?i)(java|jdk|com\\.sun|sun|JMImplementation|kafka(?!\\.connect)|ottla|jvm|process|system|http|logback)(\\W.*|_.*)?");

    private final MBeanServer server;
    private final Duration patience;
    private final ExecutorService readers = Executors.newCachedThreadPool(work -> Threads.daemon("connect-bean", work));
    /** The reads that have not returned. They are not interrupted, because that can close a plugin's channels. */
    private final Map<ObjectName, Future<?>> blocked = new HashMap<>();

    private final Set<String> warnedDomains = new HashSet<>();

    /** A bean whose getters take longer than {@code patience} is left out. */
    PluginBeans(MBeanServer server, Duration patience) {
        this.server = server;
        this.patience = patience;
    }

    /** Does not return. */
    static void report(Pipe node) {
        LockSupport.parkNanos(INTERVAL.toNanos());
        PluginBeans beans = new PluginBeans(ManagementFactory.getPlatformMBeanServer(), BEAN_READ_TIMEOUT);
        boolean hadValues = false;
        while (true) {
            List<Beans.Value> values = beans.read();
            if (hadValues || !values.isEmpty()) {
                node.send(new Beans(values));
            }
            hadValues = !values.isEmpty();
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }

    List<Beans.Value> read() {
        blocked.values().removeIf(Future::isDone);
        List<Beans.Value> values = new ArrayList<>();
        for (ObjectName bean : new TreeSet<>(server.queryNames(null, null))) {
            if (values.size() < MAX_VALUES
                    && !OTHER_DOMAINS.matcher(bean.getDomain()).matches()
                    && !isBlocked(bean)) {
                values.addAll(readInTime(bean));
            }
        }
        return List.copyOf(values.subList(0, Math.min(values.size(), MAX_VALUES)));
    }

    private boolean isBlocked(ObjectName bean) {
        long inDomain = blocked.keySet().stream()
                .filter(other -> other.getDomain().equals(bean.getDomain()))
                .count();
        return blocked.containsKey(bean) || inDomain >= MAX_BLOCKED_PER_DOMAIN;
    }

    private List<Beans.Value> readInTime(ObjectName bean) {
        Future<List<Beans.Value>> read = readers.submit(() -> attributes(bean));
        try {
            return read.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | InterruptedException e) {
            blocked.put(bean, read);
            if (warnedDomains.add(bean.getDomain())) {
                log.warn("a getter of the MBean {} blocks; /metrics leaves that bean out meanwhile", bean);
            }
        } catch (ExecutionException e) {
            log.debug("cannot describe the bean {}: {}", bean, e.toString());
        }
        return List.of();
    }

    private List<Beans.Value> attributes(ObjectName bean) throws JMException {
        // The first property, usually the type, is part of the name. The others are labels.
        String first = bean.getKeyPropertyListString().split("=", 2)[0];
        Map<String, String> labels = new TreeMap<>();
        bean.getKeyPropertyList().forEach((key, value) -> {
            if (!key.equals(first)) {
                labels.put(identifier(key), value.startsWith("\"") ? ObjectName.unquote(value) : value);
            }
        });
        List<Beans.Value> values = new ArrayList<>();
        for (MBeanAttributeInfo attribute : server.getMBeanInfo(bean).getAttributes()) {
            String name = identifier(bean.getDomain() + "_" + bean.getKeyProperty(first) + "_" + attribute.getName());
            number(bean, attribute).ifPresent(value -> values.add(new Beans.Value(name, labels, value)));
        }
        return values;
    }

    private Optional<Double> number(ObjectName bean, MBeanAttributeInfo attribute) {
        try {
            Object value = attribute.isReadable() ? server.getAttribute(bean, attribute.getName()) : null;
            if (value instanceof Boolean flag) {
                return Optional.of(flag ? 1.0 : 0.0);
            }
            return value instanceof Number number
                    ? Optional.of(number.doubleValue()).filter(Double::isFinite)
                    : Optional.empty();
        } catch (JMException | RuntimeException e) {
            log.debug("cannot read {} of the bean {}: {}", attribute.getName(), bean, e.toString());
            return Optional.empty();
        }
    }

    private static String identifier(String text) {
        return text.toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "_")
                .replaceAll("^_|_$", "")
                .replaceFirst("^(?=\\d|$)", "x");
    }
}
