package io.ottla.admin;

import io.ottla.clients.BrokerConnections;
import io.ottla.clients.ClusterClients;
import io.ottla.limits.conventions.OwnField;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;

/** Asks brokers which version of Ottla they run. */
public final class NodeVersions {
    private static final int TIMEOUT_MS = 3_000;
    /** The first version of the request that has tagged fields. */
    private static final short FLEXIBLE = 3;

    private NodeVersions() {}

    /** Kafka's own builder drops the tagged fields that it does not know. */
    private static final class Question extends ApiVersionsRequest.Builder {
        Question() {
            super(FLEXIBLE);
        }

        @Override
        public ApiVersionsRequest build(short version) {
            return new ApiVersionsRequest(
                    OwnField.put(super.build(version).data().duplicate(), (byte) 1), version);
        }
    }

    /** By node id. A broker that does not answer is missing, and so is one of 0.4.0 or of Apache Kafka. Blocks. */
    public static Map<Integer, String> of(ClusterClients clients, String clientId, Collection<Node> brokers) {
        Map<Integer, String> versions = new HashMap<>();
        Set<Integer> waiting = new HashSet<>();
        try (BrokerConnections connections = clients.connections(clientId)) {
            for (Node broker : brokers) {

                waiting.add(broker.id());
                connections
                        .open(broker)
                        .send(
                                new Question(),
                                TIMEOUT_MS,
                                ApiVersionsResponse.class,
                                response -> {
                                    OwnField.of(response.data(), 1)
                                            .ifPresent(text -> versions.put(
                                                    broker.id(),
                                                    StandardCharsets.UTF_8
                                                            .decode(text)
                                                            .toString()));
                                    waiting.remove(broker.id());
                                },
                                _ -> waiting.remove(broker.id()));
            }
            for (long endNs = System.nanoTime() + TIMEOUT_MS * 1_000_000L;
                    !waiting.isEmpty() && System.nanoTime() - endNs < 0; ) {
                connections.poll(TIMEOUT_MS / 100);
            }
        }
        return versions;
    }
}
