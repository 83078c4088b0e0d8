package io.ottla.actors.config;

import io.ottla.actors.config.catalogue.Catalogue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.common.protocol.Errors;

/** The settings of a subscription to client metrics (KIP-714). */
public final class ClientMetricsSettings {
    /** What is wrong, with the error Kafka answers for it. */
    public record Fault(Errors error, String message) {}

    private static final int LEAST_INTERVAL_MS = 100;
    private static final int MOST_INTERVAL_MS = 3_600_000;
    private static final Set<String> SELECTORS = Set.of(
            "client_instance_id",
            "client_id",
            "client_software_name",
            "client_software_version",
            "client_source_address",
            "client_source_port");

    private ClientMetricsSettings() {}

    /** What is wrong with the values a subscription is to have; empty if nothing is. */
    public static Optional<Fault> findFault(Map<String, String> overrides) {
        return overrides.keySet().stream()
                .filter(name -> Catalogue.CLIENT_METRICS.find(name).isEmpty())
                .sorted()
                .findFirst()
                .map(name -> new Fault(Errors.INVALID_REQUEST, "Unknown client metrics configuration: " + name))
                .or(() -> OverrideCheck.findFault(Catalogue.CLIENT_METRICS, overrides)
                        .map(message -> new Fault(Errors.INVALID_CONFIG, message)))
                .or(() -> contradiction(overrides));
    }

    /**
     * One subscription.
     *
     * @param match what a client must fulfil, each a selector, an equals sign and a pattern
     * @param metrics prefixes of the names of the wanted metrics
     */
    public record Wish(List<String> match, List<String> metrics, int intervalMs) {}

    /** The subscription with these values. */
    public static Wish read(Map<String, String> overrides) {
        SettingValues values = values(overrides);
        return new Wish(values.getList("match"), values.getList("metrics"), values.getInt("interval.ms"));
    }

    private static SettingValues values(Map<String, String> overrides) {
        return new SettingValues(Catalogue.CLIENT_METRICS, OverrideCheck.readable(Catalogue.CLIENT_METRICS, overrides));
    }

    private static Optional<Fault> contradiction(Map<String, String> overrides) {
        SettingValues values = values(overrides);
        int interval = values.getInt("interval.ms");
        if (interval < LEAST_INTERVAL_MS || interval > MOST_INTERVAL_MS) {
            return Optional.of(new Fault(
                    Errors.INVALID_REQUEST,
                    "Invalid value " + interval + " for interval.ms, interval must be between " + LEAST_INTERVAL_MS
                            + " and " + MOST_INTERVAL_MS + " (1 hour)"));
        }
        return values.getList("match").stream()
                .filter(pattern -> !isPattern(pattern))
                .findFirst()
                .map(pattern -> new Fault(Errors.INVALID_CONFIG, "Illegal client matching pattern: " + pattern));
    }

    private static boolean isPattern(String selectorAndPattern) {
        List<String> parts = List.of(selectorAndPattern.split("=", 2));
        if (parts.size() != 2 || !SELECTORS.contains(parts.get(0).trim())) {
            return false;
        }
        try {
            Pattern.compile(parts.get(1).trim());
            return true;
        } catch (PatternSyntaxException notPattern) {
            return false;
        }
    }
}
