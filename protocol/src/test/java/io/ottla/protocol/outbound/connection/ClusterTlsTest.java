package io.ottla.protocol.outbound.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.keys.UsedCertificates;
import io.ottla.protocol.tls.Pem;
import io.ottla.protocol.tls.TestKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterTlsTest {
    @ParameterizedTest
    @ValueSource(strings = {"rsa-pkcs1.key rsa.crt", "rsa.key ec.crt rsa.crt"})
    void refusesAFileThatTheNodesKafkaClientsCannotUse(String parts, @TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve(ClusterTls.CA_FILE), TestKeys.text("rsa.crt"));
        Files.writeString(folder.resolve(ClusterTls.NODE_FILE), TestKeys.text(parts.split(" ")));

        assertThatThrownBy(() -> new ClusterTls(folder)).hasMessageContaining("node.pem needs a PKCS#8 key");
    }

    @Test
    void theNodeAndItsClientsTakeANewCertificateOnlyWithItsAuthority(@TempDir Path folder) throws Exception {
        Path authorities = Files.writeString(folder.resolve(ClusterTls.CA_FILE), TestKeys.text("rsa.crt"));
        Path node = Files.writeString(folder.resolve(ClusterTls.NODE_FILE), TestKeys.text("rsa.key", "rsa.crt"));
        ClusterTls tls = new ClusterTls(folder);
        try (ClusterEngines client = new ClusterEngines()) {
            client.configure(new ConfigDef()
                    .withClientSslSupport()
                    .parse(Map.of(
                            "ssl.keystore.type",
                            "PEM",
                            "ssl.keystore.location",
                            node.toString(),
                            "ssl.truststore.type",
                            "PEM",
                            "ssl.truststore.location",
                            authorities.toString())));

            byte[] pkcs8 =
                    Pem.privateKey(TestKeys.text("ec.key"), Optional.empty()).getEncoded();
            Files.writeString(node, Pem.block("PRIVATE KEY", pkcs8) + TestKeys.text("ec.crt"));
            assertPresented("rsa.crt", tls, client);
            assertThat(tls.isOutdated()).isTrue();

            Files.writeString(authorities, TestKeys.text("rsa.crt", "ec.crt"));
            assertPresented("ec.crt", tls, client);
            assertThat(tls.isOutdated()).isFalse();
        }
    }

    private static void assertPresented(String certificate, ClusterTls tls, ClusterEngines client) throws Exception {
        tls.refresh();
        assertThat(tls.certificates().presented())
                .isEqualTo(Pem.certificates(TestKeys.text(certificate)))
                .isEqualTo(UsedCertificates.chainsIn(client.keystore()));
    }
}
