package io.ottla.console.api;

import io.ottla.web.endpoint.Endpoint;
import java.util.List;

/** The endpoints by which an operator looks after nodes, replicas and access. */
record ClusterAdministration(Backend backend) {
    List<Endpoint> all() {
        return List.of(new BalanceEndpoint(backend).endpoint());
    }
}
