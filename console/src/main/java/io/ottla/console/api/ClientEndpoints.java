package io.ottla.console.api;

import io.ottla.console.monitor.ClientSample;
import io.ottla.limits.clients.ClientKey;
import io.ottla.limits.clients.ClientLoad;
import io.ottla.limits.clients.ClientPushes;
import io.ottla.parts.ClusterFacts;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Right;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;

/** Who makes the load, summed over the nodes. */
record ClientEndpoints(Backend backend) {
    /** A client, and whether it has pushed metrics. */
    record Row(
            String port,
            String user,
            String clientId,
            List<String> addresses,
            List<String> software,
            ClientLoad.Counts total,
            ClientLoad.Counts perSecond,
            boolean pushes) {}

    /**
     * The clients, the heaviest first.
     *
     * @param silentNodes those that are up and have not told of their clients
     * @param pushed the metrics of the client id that was asked for
     */
    record Clients(List<Row> data, List<Integer> silentNodes, List<ClientPushes.Push> pushed) {}

    List<Endpoint> all() {
        return List.of(backend.getMonitored("/clients", "List the clients by their load", this::clients)
                .asking(ClientSample.PARAMETER)
                .answering("ConsoleClients")
                .needs(Right.to(AclOperation.DESCRIBE, _ -> AclResource.CLUSTER)));
    }

    private Clients clients(Call call) {
        Map<Integer, ClientSample> samples =
                backend.monitor().clients(call.query(ClientSample.PARAMETER).orElse(""));
        Set<ClientKey> pushing = samples.values().stream()
                .flatMap(sample -> sample.pushing().stream())
                .collect(Collectors.toSet());
        Map<ClientKey, ClientLoad> sums = new HashMap<>();
        samples.values()
                .forEach(sample -> sample.loads().forEach(load -> sums.merge(load.key(), load, ClientLoad::plus)));
        return new Clients(
                sums.values().stream()
                        .sorted(ClientLoad.ORDER)
                        .map(one -> new Row(
                                one.key().port(),
                                one.key().user(),
                                one.key().clientId(),
                                one.addresses(),
                                one.software(),
                                one.total(),
                                one.perSecond(),
                                pushing.contains(one.key())))
                        .toList(),
                backend.node().facts().nodes().stream()
                        .filter(node -> node.up() && !samples.containsKey(node.id()))
                        .map(ClusterFacts.Node::id)
                        .toList(),
                samples.values().stream()
                        .flatMap(sample -> sample.pushes().stream())
                        .toList());
    }
}
