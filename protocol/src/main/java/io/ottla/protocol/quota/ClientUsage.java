package io.ottla.protocol.quota;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.protocol.metrics.QuotaMetrics.Client;

/** The usage of this node's clients. It survives changes of their quotas. Thread-safe. */
final class ClientUsage {
    private final Windows windows;
    private final UsageTable<Client, WindowedRate> rates;
    private final UsageTable<Client, MutationBucket> buckets;

    ClientUsage(BrokerSettings settings) {
        Windows ofClients = Windows.ofClients(settings);
        Windows ofMutations = Windows.ofMutations(settings);
        this.windows = ofClients;
        this.rates = new UsageTable<>(() -> new WindowedRate(ofClients), WindowedRate::isAtRest);
        this.buckets = new UsageTable<>(() -> new MutationBucket(ofMutations), MutationBucket::isAtRest);
    }

    Windows windows() {
        return windows;
    }

    WindowedRate rate(Limit limit, long nowMs) {
        return rates.of(limit.sharedBy(), nowMs);
    }

    MutationBucket bucket(Limit limit, long nowMs) {
        return buckets.of(limit.sharedBy(), nowMs);
    }
}
