package io.ottla.connect.worker;

import io.ottla.connect.ipc.Beans;
import io.ottla.parts.worker.Pipe;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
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
    private static final int MAX_VALUES = 10_000;
    /** The beans of the JVM and of Kafka's clients, and names that the node's own metrics have. */
    private static final Pattern OTHER_DOMAINS = Pattern.compile(
            "(?i)(java|jdk|com\\.sun|sun|JMImplementation|kafka(?!\\.connect)|ottla|jvm|process|system|http|logback)(\\W.*|_.*)?");

    private PluginBeans() {}

    /** Does not return. A plugin's getter can block, so it needs a thread of its own. */
    static void report(Pipe node) {
        boolean hadValues = false;
        while (true) {
            LockSupport.parkNanos(INTERVAL.toNanos());
            List<Beans.Value> values = read(ManagementFactory.getPlatformMBeanServer());
            if (hadValues || !values.isEmpty()) {
                node.send(new Beans(values));
            }
            hadValues = !values.isEmpty();
        }
    }

    static List<Beans.Value> read(MBeanServer server) {
        List<Beans.Value> values = new ArrayList<>();
        for (ObjectName bean : new TreeSet<>(server.queryNames(null, null))) {
            if (values.size() < MAX_VALUES
                    && !OTHER_DOMAINS.matcher(bean.getDomain()).matches()) {
                addAttributes(server, bean, values);
            }
        }
        return List.copyOf(values.subList(0, Math.min(values.size(), MAX_VALUES)));
    }

    private static void addAttributes(MBeanServer server, ObjectName bean, List<Beans.Value> values) {
        // The first property, usually the type, is part of the name. The others are labels.
        String first = bean.getKeyPropertyListString().split("=", 2)[0];
        Map<String, String> labels = new TreeMap<>();
        bean.getKeyPropertyList().forEach((key, value) -> {
            if (!key.equals(first)) {
                labels.put(identifier(key), value.startsWith("\"") ? ObjectName.unquote(value) : value);
            }
        });
        try {
            for (MBeanAttributeInfo attribute : server.getMBeanInfo(bean).getAttributes()) {
                String name =
                        identifier(bean.getDomain() + "_" + bean.getKeyProperty(first) + "_" + attribute.getName());
                number(server, bean, attribute).ifPresent(value -> values.add(new Beans.Value(name, labels, value)));
            }
        } catch (JMException | RuntimeException e) {
            log.debug("cannot describe the bean {}: {}", bean, e.toString());
        }
    }

    private static Optional<Double> number(MBeanServer server, ObjectName bean, MBeanAttributeInfo attribute) {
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
