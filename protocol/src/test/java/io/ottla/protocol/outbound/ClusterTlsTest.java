package io.ottla.protocol.outbound;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.protocol.tls.TestKeys;
import java.nio.file.Files;
import java.nio.file.Path;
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
}
