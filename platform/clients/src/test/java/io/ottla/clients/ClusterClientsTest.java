package io.ottla.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class ClusterClientsTest {
    @Test
    void theSettingsOfOneClientChangeNeitherAddressNorCredentials() {
        ClusterClients clients = new ClusterClients("kafka:9093", Map.of("security.protocol", "SSL"));
        assertThat(clients.config(
                        "id", Map.of("bootstrap.servers", "other:1", "security.protocol", "PLAINTEXT", "linger.ms", 7)))
                .containsEntry("bootstrap.servers", "kafka:9093")
                .containsEntry("security.protocol", "SSL")
                .containsEntry("linger.ms", 7);
    }

    @Test
    void countsOpenClientsAndClosesTheRest() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            ClusterClients clients = ClusterClients.anonymous("127.0.0.1:" + silent.getLocalPort());
            var producer = clients.producer("left-open", Map.of("enable.idempotence", false));
            clients.consumer("closed", Map.of()).close();
            assertThat(clients.openClients()).isEqualTo(1);
            assertThat(List.of(producer).indexOf(producer))
                    .as("a client equals itself")
                    .isZero();

            clients.close();

            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("t", new byte[0])))
                    .isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> clients.consumer("late", Map.of())).hasMessageContaining("stopping");
        }
    }
}
