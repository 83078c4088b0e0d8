package io.ottla.web.metrics;

import io.ottla.limits.clients.ClientKey;
import io.ottla.limits.clients.ClientLoad;
import io.ottla.limits.clients.ClientLoads;
import io.ottla.limits.clients.ClientPushes;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.LinkedHashMap;
import java.util.Map;

/** The load of each client, and the metrics that clients push. */
public record ClientFamilies(ClientLoads clients) implements MultiCollector {
    private static final String CLIENT = "ottla_client_";

    @Override
    public MetricSnapshots collect() {
        Map<Labels, ClientLoad.Counts> totals = new LinkedHashMap<>();
        Map<Labels, Integer> origins = new LinkedHashMap<>();
        for (ClientLoad load : clients.all()) {
            Labels labels = labels(load.key()).add("port", load.key().port());
            totals.put(labels, load.total());
            origins.put(
                    labels.add(
                                    "address",
                                    String.join(
                                            ",",
                                            load.addresses().stream().sorted().toList()))
                            .add(
                                    "software",
                                    String.join(
                                            ",",
                                            load.software().stream().sorted().toList())),
                    1);
        }
        Map<Labels, ClientPushes.Value> pushed = new LinkedHashMap<>();
        for (ClientPushes.Push push : clients.pushed().all()) {
            Labels labels = labels(push.key()).add("client_instance_id", push.instanceId());
            push.values()
                    .forEach(one ->
                            pushed.put(labels.add("metric", one.name()).add("attributes", one.attributes()), one));
        }
        return new Families()
                .counter(CLIENT + "requests", "Requests of a client", totals, ClientLoad.Counts::requests)
                .counter(CLIENT + "received_bytes", "Bytes from a client", totals, ClientLoad.Counts::bytesIn)
                .counter(CLIENT + "sent_bytes", "Bytes to a client", totals, ClientLoad.Counts::bytesOut)
                .counter(
                        CLIENT + "errors",
                        "Requests of a client whose answer has an error",
                        totals,
                        ClientLoad.Counts::errors)
                .counter(
                        CLIENT + "throttled_seconds",
                        "Delays of a client by quotas",
                        totals,
                        counts -> counts.throttledMs() / 1000)
                .gauge(CLIENT + "origin", "The last addresses and libraries of a client", origins, Integer::doubleValue)
                .gauge(
                        CLIENT + "pushed",
                        "The last value of a metric that a client has pushed",
                        pushed,
                        ClientPushes.Value::value)
                .counter(
                        CLIENT + "pushed_omitted",
                        "Pushed values that have found no room",
                        clients.pushed().omitted())
                .all();
    }

    private static Labels labels(ClientKey key) {
        return Labels.of("user", key.user(), "client_id", key.clientId());
    }
}
