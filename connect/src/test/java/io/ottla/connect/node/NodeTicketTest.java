package io.ottla.connect.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeTicketTest {
    @Test
    void onlyTheStoresLogInAsTheNode() {
        ConnectSettings settings = new ConnectSettings(
                ConnectSettingGroup.GROUP.read(Map.of("ottla.connect.user", "etl", "ottla.connect.password", "secret")),
                Map.of(
                        "bootstrap.servers",
                        "clients:1",
                        "security.protocol",
                        "SASL_SSL",
                        "sasl.mechanism",
                        "SCRAM-SHA-512"),
                Map.of("bootstrap.servers", "nodes:2", "sasl.jaas.config", "node-ticket"),
                Map.of(),
                Path.of(""));

        Map<String, String> worker = settings.start(Map.of()).properties();
        assertThat(worker).containsEntry("bootstrap.servers", "clients:1").doesNotContainValue("node-ticket");
        assertThat(worker.get("producer.sasl.jaas.config")).contains("ScramLoginModule", "etl");
        assertThat(settings.clients(settings.workerProperties(), Optional.empty())
                        .connection())
                .containsEntry("sasl.jaas.config", "node-ticket");
    }

    @Test
    void convertersTrustTheNodesRegistryWithoutAUser() {
        ConnectSettings settings = new ConnectSettings(
                ConnectSettingGroup.GROUP.read(Map.of()),
                Map.of("bootstrap.servers", "clients:1", "ssl.truststore.location", "ca.pem"),
                Map.of("bootstrap.servers", "nodes:2"),
                Map.of(),
                Path.of(""));

        assertThat(settings.start(Map.of()).properties())
                .containsEntry("schema.registry.ssl.truststore.location", "ca.pem")
                .doesNotContainKey("basic.auth.user.info");
    }
}
