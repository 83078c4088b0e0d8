package io.ottla.protocol.api.telemetry;

import io.ottla.actors.config.ClientMetricsSettings.Wish;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What the cluster's subscriptions ask of one client, all together.
 *
 * @param prefixes of the names of the wanted metrics, sorted; {@code *} alone for all
 */
record Subscription(List<String> prefixes, int intervalMs) {
    private static final String EVERY_METRIC = "*";
    /** A client that no subscription matches asks again after this time. */
    private static final int ASK_AGAIN_MS = 300_000;

    /** @param client its value for each selector of the setting {@code match} */
    static Subscription of(List<Wish> subscriptions, Map<String, String> client) {
        List<Wish> matching = subscriptions.stream()
                .filter(wish -> wish.match().stream().allMatch(rule -> matches(rule, client)))
                .toList();
        List<String> prefixes = matching.stream()
                .flatMap(wish -> wish.metrics().stream())
                .distinct()
                .sorted()
                .toList();
        return new Subscription(
                prefixes.contains(EVERY_METRIC) ? List.of(EVERY_METRIC) : prefixes,
                matching.stream().mapToInt(Wish::intervalMs).min().orElse(ASK_AGAIN_MS));
    }

    private static boolean matches(String rule, Map<String, String> client) {
        String[] parts = rule.split("=", 2);
        return parts.length == 2 && Pattern.matches(parts[1].strip(), client.getOrDefault(parts[0].strip(), ""));
    }

    /** The same on every node. It changes with what is asked, so that the client asks again. */
    int id() {
        return 31 * prefixes.hashCode() + intervalMs;
    }

    boolean wants(String metric) {
        return prefixes.stream().anyMatch(prefix -> prefix.equals(EVERY_METRIC) || metric.startsWith(prefix));
    }
}
