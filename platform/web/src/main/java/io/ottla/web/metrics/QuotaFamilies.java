package io.ottla.web.metrics;

import io.ottla.web.metrics.BrokerStats.Throttled;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** The delays that quotas imposed, by quota, user and client id. */
record QuotaFamilies(Collection<Throttled> clients) {
    void gather(Families families) {
        Map<Labels, Throttled> byClient = new LinkedHashMap<>();
        clients.forEach(one ->
                byClient.put(Labels.of("client_id", one.clientId(), "quota", one.quota(), "user", one.user()), one));
        families.counter("ottla_quota_throttled", "Requests and connections over a quota", byClient, Throttled::count)
                .counter("ottla_quota_throttle_seconds", "Delay imposed by a quota", byClient, Throttled::seconds);
    }
}
