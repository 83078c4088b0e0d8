package io.ottla.server.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.keys.ReloadingEngines;
import io.ottla.keys.UsedCertificates;
import io.ottla.parts.plugin.ApiLoader;
import io.ottla.protocol.outbound.connection.ClusterEngines;
import io.ottla.protocol.tls.Pem;
import io.ottla.server.certificates.CertificateAuthority;
import io.ottla.server.parts.NodeParts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserConnectionTest {
    @Test
    void pluginsSeeTheTlsEnginesThatTheNodeNamesInTheSettingsOfTheirClients() throws ClassNotFoundException {
        for (Class<?> engines : List.of(ReloadingEngines.class, ClusterEngines.class)) {
            assertThat(new ApiLoader().loadClass(engines.getName())).isEqualTo(engines);
        }
    }

    @Test
    void aUserTakesTheSecuredListenerBesideAPlaintextOne() {
        BrokerSettings settings = BrokerSettings.of(Map.of(
                "listeners", "PLAINTEXT://node:1,SASL_SSL://node:2",
                "sasl.enabled.mechanisms", "GSSAPI,SCRAM-SHA-512",
                "ssl.keystore.location", "/certificates/node.pem",
                "ottla.cluster.certificates", "/certificates"));
        AdvertisedAddresses advertised = AdvertisedAddresses.of(settings, Optional.empty(), List.of());

        assertThat(UserConnection.isSecured(settings)).isTrue();
        assertThat(UserConnection.of(settings, advertised, false, listener -> Optional.empty()))
                .containsEntry("bootstrap.servers", "node:1");
        assertThat(UserConnection.of(settings, advertised, true, listener -> Optional.empty()))
                .containsEntry("bootstrap.servers", "node:2")
                .containsEntry("sasl.mechanism", "SCRAM-SHA-512")
                .containsEntry("ssl.truststore.location", "/certificates/ca.pem");
    }

    @Test
    void anInlineTrustStoreBecomesAFileThatFollowsTheListener(@TempDir Path folder) throws Exception {
        BrokerSettings settings =
                BrokerSettings.of(Map.of("listeners", "SSL://node:1", "ssl.truststore.certificates", "inline"));
        AdvertisedAddresses advertised = AdvertisedAddresses.of(settings, Optional.empty(), List.of());
        List<X509Certificate> old =
                read(CertificateAuthority.openOrCreate(folder.resolve("old")).certificateFile());
        List<X509Certificate> next =
                read(CertificateAuthority.openOrCreate(folder.resolve("next")).certificateFile());
        AtomicReference<List<X509Certificate>> trusted = new AtomicReference<>(old);
        AuthoritiesFile file = new AuthoritiesFile(folder.resolve("ca.pem"), trusted::get);

        assertThat(UserConnection.of(settings, advertised, false, listener -> Optional.of(file.path())))
                .containsEntry("ssl.truststore.location", file.path().toString())
                .containsEntry("ssl.truststore.type", "PEM")
                .doesNotContainKey("ssl.truststore.certificates");
        assertThat(UserConnection.of(settings, advertised, false, listener -> Optional.empty()))
                .containsEntry("ssl.truststore.certificates", "inline");

        trusted.set(List.of());
        file.refresh();
        assertThat(read(file.path())).isEqualTo(old);
        List<X509Certificate> both = List.of(old.get(0), next.get(0));
        trusted.set(both);
        file.refresh();
        assertThat(read(file.path())).isEqualTo(both);
    }

    @Test
    void aConnectorsInlineAuthoritiesReplaceTheInheritedFile(@TempDir Path folder) throws Exception {
        Path own = CertificateAuthority.openOrCreate(folder.resolve("own")).certificateFile();
        Path inherited =
                CertificateAuthority.openOrCreate(folder.resolve("node")).certificateFile();

        try (ReloadingEngines engines = new ReloadingEngines()) {
            engines.configure(new ConfigDef()
                    .withClientSslSupport()
                    .parse(Map.of(
                            "ssl.truststore.type",
                            "PEM",
                            "ssl.truststore.location",
                            inherited.toString(),
                            "ssl.truststore.certificates",
                            Files.readString(own))));

            assertThat(UsedCertificates.of(null, engines.truststore()).trusted())
                    .isEqualTo(read(own));
        }
    }

    @Test
    void refusesAConnectUserWithoutAPasswordListener() {
        BrokerSettings settings = BrokerSettings.of(Map.of("listeners", "SSL://node:1", "ottla.connect.user", "etl"));

        assertThatThrownBy(() -> NodeParts.checkClients(settings)).hasMessageContaining("needs a SASL listener");
    }

    private static List<X509Certificate> read(Path file) throws Exception {
        return Pem.certificates(Files.readString(file));
    }
}
