package io.ottla.server.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.protocol.tls.Pem;
import io.ottla.web.health.Health;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnCertificateTest {
    @TempDir
    Path root;

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    private final Clock clock = ((InstantSource) now::get).withZone(ZoneOffset.UTC);

    @Test
    void isNeverNearItsEndInTenYears() throws Exception {
        OwnCertificate own = issueFrom(key("cluster.key"));

        for (int week = 0; week < 520; week++) {
            now.updateAndGet(before -> before.plus(Duration.ofDays(7)));
            own.refresh();

            assertThat(presented().getNotAfter()).isAfter(now.get().plus(Duration.ofDays(300)));
            assertThat(presented().getNotBefore()).isBefore(now.get());
        }
    }

    @Test
    void followsAKeyThatWasAnnouncedAndOutlastsAnyOther() throws Exception {
        Path file = key("cluster.key");
        String oldKey = Files.readString(file);
        String oldAuthority = ClusterKey.read(file).authority().trusted();
        Path next = key("next.key");
        OwnCertificate own = issueFrom(file);
        X509Certificate first = presented();

        for (String unusable : List.of("half a file", Files.readString(next), Files.readString(next) + oldAuthority)) {
            Files.writeString(file, unusable);
            own.refresh();
            assertThat(presented()).isEqualTo(first);
            assertThat(own.check()).isInstanceOf(Health.Warning.class);
        }

        Files.writeString(file, oldKey + ClusterKey.read(next).authority().trusted());
        own.refresh();
        Files.writeString(file, Files.readString(next) + oldAuthority + "\n");
        own.refresh();
        assertThat(own.check()).isEqualTo(Health.ready());
        assertThat(presented().getIssuerX500Principal()).isNotEqualTo(first.getIssuerX500Principal());
        assertThat(presented().getSubjectAlternativeNames())
                .containsExactlyElementsOf(first.getSubjectAlternativeNames());
        assertThat(new ClusterTls(root.resolve("node")).certificates().trusted())
                .hasSize(2);
    }

    @Test
    void theKeyIsPrivateAndStaysOutOfTheNodesFolder() throws Exception {
        Path file = key("cluster.key");
        issueFrom(file);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(root.resolve("node/ca.pem")).content().doesNotContain("PRIVATE KEY", "secret");
    }

    @Test
    void aKeyIsReadAsAnEditorOnWindowsHasSavedIt() throws Exception {
        Path file = key("cluster.key");
        String authority = ClusterKey.read(file).authority().trusted();

        Files.writeString(file, Files.readString(file).replace("\n", "\r\n"), StandardCharsets.UTF_16);

        assertThat(ClusterKey.read(file).authority().trusted()).isEqualTo(authority);
        assertThat(ClusterKey.read(file).password()).contains("secret");
    }

    @Test
    void anotherKindOfFileIsRefusedWithItsCause() throws Exception {
        Path key = key("cluster.key");
        String authority = ClusterKey.read(key).authority().trusted();
        issueFrom(key);
        Path mixed = Files.writeString(root.resolve("mixed"), authority + Files.readString(key("other.key")));

        assertRefused(root.resolve("absent"), "it does not exist");
        assertRefused(root.resolve("node/ca.pem"), "no complete BEGIN PRIVATE KEY");
        assertRefused(root.resolve("node/node.pem"), "not that of a CA");
        assertRefused(mixed, "its key does not belong to its first certificate");
    }

    private static void assertRefused(Path file, String cause) {
        assertThatThrownBy(() -> ClusterKey.read(file)).hasMessageContainingAll(file.toString(), cause);
    }

    private Path key(String name) {
        var unused = ClusterKey.readOrCreate(root.resolve(name), "secret");
        return root.resolve(name);
    }

    private OwnCertificate issueFrom(Path key) {
        return new OwnCertificate(key, root.resolve("node"), List.of("node1", "10.0.0.1"), clock);
    }

    private X509Certificate presented() throws Exception {
        return Pem.certificates(Files.readString(root.resolve("node/node.pem"))).get(0);
    }
}
