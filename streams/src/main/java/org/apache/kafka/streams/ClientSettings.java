package org.apache.kafka.streams;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Derives the settings of each client: defaults, then the user's by prefix, then those the engine depends on. */
final class ClientSettings {
    private static final Logger LOG = LoggerFactory.getLogger(ClientSettings.class);
    static final int TRANSACTION_TIMEOUT_MS = 10_000;
    /** Brokers detect duplicates among this many batches of a producer. */
    private static final int MAX_IN_FLIGHT = 5;

    private static final Pattern PREFIXED = Pattern.compile("(consumer|producer|admin)[.].*");
    private final StreamsConfig config;

    ClientSettings(StreamsConfig config) {
        this.config = config;
    }

    Map<String, Object> mainConsumer(String groupId, String clientId, int threadIndex) {
        Map<String, Object> settings = consumer(StreamsConfig.MAIN_CONSUMER_PREFIX, clientId);
        settings.putIfAbsent("auto.offset.reset", "earliest");
        settings.put("group.id", groupId);
        settings.computeIfPresent("group.instance.id", (name, id) -> id + "-" + threadIndex);
        return settings;
    }

    Map<String, Object> stateConsumer(String prefix, String clientId) {
        Map<String, Object> settings = consumer(prefix, clientId);
        settings.remove("group.id");
        settings.remove("group.instance.id");
        settings.put("auto.offset.reset", "none");
        return settings;
    }

    private Map<String, Object> consumer(String prefix, String clientId) {
        Map<String, Object> settings = given(ConsumerConfig.configNames(), StreamsConfig.CONSUMER_PREFIX);
        settings.putAll(config.originalsWithPrefix(prefix));
        settings.putIfAbsent("max.poll.records", "1000");
        settings.put("client.id", clientId);
        force(settings, "enable.auto.commit", "false");
        force(settings, "allow.auto.create.topics", "false");
        if (config.isStreamsProtocolEnabled()) {
            settings.remove("group.protocol");
        }
        force(settings, "group.protocol", "classic");
        if (exactlyOnce()) {
            force(settings, "isolation.level", "read_committed");
            settings.putIfAbsent("internal.throw.on.fetch.stable.offset.unsupported", true);
        }
        return settings;
    }

    Map<String, Object> producer(String clientId) {
        Map<String, Object> settings = given(ProducerConfig.configNames(), StreamsConfig.PRODUCER_PREFIX);
        settings.putIfAbsent("linger.ms", "100");
        settings.put("client.id", clientId);
        settings.remove("transactional.id");
        if (exactlyOnce()) {
            force(settings, "enable.idempotence", true);
            settings.putIfAbsent("delivery.timeout.ms", Integer.MAX_VALUE);
            settings.putIfAbsent("transaction.timeout.ms", TRANSACTION_TIMEOUT_MS);
            String name = ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;
            if (ConfigDef.parseType(name, settings.get(name), ConfigDef.Type.INT) instanceof Integer count
                    && count > MAX_IN_FLIGHT) {
                throw new ConfigException(name, count, "exactly once allows at most " + MAX_IN_FLIGHT);
            }
        }
        return settings;
    }

    Map<String, Object> admin(String clientId) {
        Map<String, Object> settings = given(AdminClientConfig.configNames(), StreamsConfig.ADMIN_CLIENT_PREFIX);
        settings.putIfAbsent(StreamsConfig.ENABLE_METRICS_PUSH_CONFIG, true);
        settings.put("client.id", clientId);
        return settings;
    }

    /** The client's own settings and those that nobody knows, which may be meant for plug-ins. */
    Map<String, Object> given(Set<String> ownNames, String prefix) {
        Set<String> known = new HashSet<>(config.values().keySet());
        known.addAll(ConsumerConfig.configNames());
        known.addAll(ProducerConfig.configNames());
        known.addAll(AdminClientConfig.configNames());
        Map<String, Object> settings = new HashMap<>(config.originals());
        settings.keySet()
                .removeIf(name -> !ownNames.contains(name)
                        && (known.contains(name) || PREFIXED.matcher(name).matches()));
        settings.putAll(config.originalsWithPrefix(prefix));
        return settings;
    }

    private static void force(Map<String, Object> settings, String name, Object value) {
        Object given = settings.put(name, value);
        if (given != null && !given.toString().equalsIgnoreCase(value.toString())) {
            LOG.warn("Ignoring {}={}; the engine uses {}", name, given, value);
        }
    }

    boolean exactlyOnce() {
        return StreamsConfig.EXACTLY_ONCE_V2.equals(config.getString(StreamsConfig.PROCESSING_GUARANTEE_CONFIG));
    }
}
