package io.ottla.protocol.api.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.access.Caller;
import io.ottla.protocol.api.TestBroker;
import java.net.InetAddress;
import java.util.List;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 has only secured listeners. Broker 2 is still open. Each leads one partition. */
class MissingListenerTest {
    @ParameterizedTest
    @CsvSource({
        "SASL_SSL, 6, 1, LISTENER_NOT_FOUND",
        "SASL_SSL, 5, 1, LEADER_NOT_AVAILABLE",
        "PLAINTEXT, 12, 2, LISTENER_NOT_FOUND"
    })
    void omitsABrokerWithoutTheCallersListener(SecurityProtocol protocol, int version, int reachable, Errors error) {
        TestBroker node = TestBroker.start().withSecuredBroker(1).withOrders(List.of(1), List.of(2));
        node.caller = new Caller(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress(), protocol.name(), protocol);

        var response = node.ask(new MetadataHandler(node.broker()), version, new MetadataRequestData().setTopics(null));

        assertThat(response.brokers().stream().map(one -> one.nodeId()).toList())
                .containsExactly(reachable);
        var partitions = response.topics().find("orders").partitions();
        assertThat(partitions.stream().map(one -> one.leaderId()).toList()).containsExactlyInAnyOrder(reachable, -1);
        assertThat(partitions.stream()
                        .map(one -> Errors.forCode(one.errorCode()))
                        .toList())
                .containsExactlyInAnyOrder(Errors.NONE, error);
    }
}
