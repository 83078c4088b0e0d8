package io.ottla.protocol.api.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.access.Caller;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.Endpoints;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.security.QuotaEntity;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.Handlers;
import io.ottla.protocol.api.TestBroker;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.outbound.connection.Tickets;
import io.ottla.protocol.quota.Quotas;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ReservedForNodesTest {
    private final TestBroker node = TestBroker.start();

    @Test
    void rightOnTheClusterDoesNotDeleteANodeTopic() {
        node.withTopic("_ottla_a", new Uuid(8, 8), List.of(1)).denying(Operation.DELETE, Resource.topic("_ottla_a"));
        var request =
                new DeleteTopicsRequestData().setTopicNames(List.of("_ottla_a")).setTimeoutMs(60_000);

        var response = node.ask(Handlers.deleteTopics(node.broker()), 5, request);

        assertThat(response.responses().find("_ottla_a").errorCode())
                .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
    }

    @Test
    void replicaIdExemptsFromQuotasOnlyWithClusterAction() {
        QuotaEntity everybody = new QuotaEntity(Map.of("user", Optional.empty()));
        node.publish(new MetadataEvent.SecurityChanged(
                new SecurityEvent.QuotaChanged(everybody, "request_percentage", Optional.of(1e-12))));
        assertThat(throttleMsAsReplica()).isZero();

        node.denying(Operation.CLUSTER_ACTION, Resource.CLUSTER);
        assertThat(throttleMsAsReplica()).isPositive();
    }

    @Test
    void nodeMustFetchWithItsBrokerEpoch() {
        node.caller = new Caller(Tickets.node(2), InetAddress.getLoopbackAddress(), Endpoints.INTERNAL);
        List<Errors> errors = new ArrayList<>();

        new ReplicaFetches(node.broker(), new RequestMetrics().traffic())
                .handle(
                        node.context(12),
                        new FetchRequestData().setReplicaId(2),
                        response -> errors.add(Errors.forCode(response.errorCode())));

        assertThat(errors).containsExactly(Errors.STALE_BROKER_EPOCH);
    }

    @SuppressWarnings("unchecked")
    private int throttleMsAsReplica() {
        var handler = (ApiHandler<OffsetForLeaderEpochRequestData, OffsetForLeaderEpochResponseData>)
                Quotas.of(node.broker(), new RequestMetrics().quotas())
                        .enforcedOn(List.of(new OffsetForLeaderEpochHandler(node.broker())))
                        .get(0);
        return node.ask(handler, 4, new OffsetForLeaderEpochRequestData().setReplicaId(2))
                .throttleTimeMs();
    }
}
