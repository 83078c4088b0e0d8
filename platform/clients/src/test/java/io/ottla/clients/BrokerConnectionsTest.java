package io.ottla.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.Test;

class BrokerConnectionsTest {
    @Test
    void aConnectionMayBeClosedBeforeItHasBegun() throws Exception {
        List<KafkaException> failures = new ArrayList<>();
        try (ServerSocket broker = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                BrokerConnections connections =
                        new BrokerConnections(Map.of("bootstrap.servers", "127.0.0.1:" + broker.getLocalPort()))) {
            BrokerConnection connection = connections.open("127.0.0.1", broker.getLocalPort());

            connection.close();
            connection.send(
                    MetadataRequest.Builder.allTopics(), 1_000, MetadataResponse.class, answer -> {}, failures::add);
            connections.poll(0);
        }

        assertThat(failures).singleElement().asString().contains("does not answer");
    }
}
