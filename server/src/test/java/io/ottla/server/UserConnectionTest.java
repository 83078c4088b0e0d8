package io.ottla.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.config.BrokerSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UserConnectionTest {
    @Test
    void aUserTakesTheSecuredListenerBesideAPlaintextOne() {
        BrokerSettings settings = BrokerSettings.of(Map.of(
                "listeners", "PLAINTEXT://node:1,SASL_SSL://node:2",
                "sasl.enabled.mechanisms", "GSSAPI,SCRAM-SHA-512",
                "ssl.keystore.location", "/certificates/node.pem",
                "ottla.cluster.certificates", "/certificates"));
        AdvertisedAddresses advertised = AdvertisedAddresses.of(settings, Optional.empty(), List.of());

        assertThat(UserConnection.isSecured(settings)).isTrue();
        assertThat(UserConnection.of(settings, advertised, false)).containsEntry("bootstrap.servers", "node:1");
        assertThat(UserConnection.of(settings, advertised, true))
                .containsEntry("bootstrap.servers", "node:2")
                .containsEntry("sasl.mechanism", "SCRAM-SHA-512")
                .containsEntry("ssl.truststore.location", "/certificates/ca.pem");
    }

    @Test
    void refusesAConnectUserWithoutAPasswordListener() {
        BrokerSettings settings = BrokerSettings.of(Map.of("listeners", "SSL://node:1", "ottla.connect.user", "etl"));

        assertThatThrownBy(() -> NodeParts.checkClients(settings)).hasMessageContaining("needs a SASL listener");
    }
}
