package io.ottla.console.api;

import io.ottla.web.endpoint.Endpoint;
import java.util.List;
import java.util.stream.Stream;

/** The endpoints by which an operator looks after nodes, replicas and access. */
record ClusterAdministration(Backend backend) {
    List<Endpoint> all() {
        return Stream.of(
                        new BalanceEndpoint(backend).all(),
                        new ReplicaEndpoints(backend).all(),
                        new SettingEndpoints(backend).all(),
                        new TransactionEndpoints(backend).all(),
                        new ClientEndpoints(backend).all(),
                        new AccessEndpoints(backend).all())
                .flatMap(List::stream)
                .toList();
    }
}
