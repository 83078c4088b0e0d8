package io.ottla.server.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.protocol.outbound.connection.ClusterTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificatesTest {
    @TempDir
    Path root;

    @Test
    void keepsTheCaAndHidesTheKeys() throws Exception {
        Path first = authority("ca").issue(root.resolve("a"), "a", List.of("a.example", "::1"));
        authority("ca").issue(root.resolve("b"), "b", List.of());

        assertThat(root.resolve("a/ca.pem")).hasSameTextualContentAs(root.resolve("b/ca.pem"));
        for (Path key : List.of(first, root.resolve("ca/ca-key.pem"))) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void aCertificateOfAnotherCaDoesNotLoad() throws Exception {
        authority("ca").issue(root.resolve("a"), "a", List.of());
        Files.copy(authority("other").certificateFile(), root.resolve("a/ca.pem"), StandardCopyOption.REPLACE_EXISTING);

        assertThatThrownBy(() -> new ClusterTls(root.resolve("a"))).isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void refusesHostsWithPortsOrPaths() {
        for (String host : List.of("", "a:9092", "../a")) {
            assertThatThrownBy(() -> CertificateAuthority.checkHosts(List.of(host)))
                    .hasMessageContaining("not a host");
        }
    }

    @Test
    void theKeyOfAnotherNodeDoesNotLoad() throws Exception {
        Path own = authority("ca").issue(root.resolve("a"), "a", List.of());
        Path other = authority("ca").issue(root.resolve("b"), "b", List.of());
        Files.writeString(own, without("CERTIFICATE", other) + without("PRIVATE KEY", own));

        assertThatThrownBy(() -> new ClusterTls(root.resolve("a"))).hasMessageContaining("no certificate matches");
    }

    private static String without(String block, Path pem) throws Exception {
        return Files.readString(pem).replaceAll("-----BEGIN " + block + "-----[^-]*-----END " + block + "-----", "");
    }

    private CertificateAuthority authority(String name) {
        return CertificateAuthority.openOrCreate(root.resolve(name));
    }
}
