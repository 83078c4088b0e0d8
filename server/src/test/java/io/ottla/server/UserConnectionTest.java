package io.ottla.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.config.BrokerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.provider.DirectoryConfigProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        assertThat(UserConnection.of(settings, advertised, false, Path::of))
                .containsEntry("bootstrap.servers", "node:1");
        assertThat(UserConnection.of(settings, advertised, true, Path::of))
                .containsEntry("bootstrap.servers", "node:2")
                .containsEntry("sasl.mechanism", "SCRAM-SHA-512")
                .containsEntry("ssl.truststore.location", "/certificates/ca.pem");
    }

    @Test
    void anInlineTrustStoreBecomesAFileThatFollowsItsReference(@TempDir Path folder) throws IOException {
        Path secret = Files.writeString(
                Files.createDirectory(folder.resolve("secret")).resolve("ca.crt"), "the old CA");
        BrokerSettings settings = BrokerSettings.of(NodeSettings.prepare(Map.of(
                "listeners",
                "SSL://node:1",
                "config.providers",
                "dir",
                "config.providers.dir.class",
                DirectoryConfigProvider.class.getName(),
                "ssl.truststore.certificates",
                "${dir:" + secret.getParent() + ":ca.crt}")));
        AuthoritiesFile file = new AuthoritiesFile(folder.resolve("ca.pem"), () -> settings.forListener("SSL"));
        AdvertisedAddresses advertised = AdvertisedAddresses.of(settings, Optional.empty(), List.of());

        assertThat(UserConnection.of(settings, advertised, false, listener -> file.path()))
                .containsEntry("ssl.truststore.location", file.path().toString())
                .containsEntry("ssl.truststore.type", "PEM")
                .doesNotContainKey("ssl.truststore.certificates");
        assertThat(file.path()).hasContent("the old CA");

        Files.writeString(secret, "the new CA");
        file.refresh();
        assertThat(file.path()).hasContent("the new CA");
    }

    @Test
    void refusesAConnectUserWithoutAPasswordListener() {
        BrokerSettings settings = BrokerSettings.of(Map.of("listeners", "SSL://node:1", "ottla.connect.user", "etl"));

        assertThatThrownBy(() -> NodeParts.checkClients(settings)).hasMessageContaining("needs a SASL listener");
    }
}
