package io.ottla.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.security.Acl;
import io.ottla.actors.metadata.security.AclPattern;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.keys.UsedCertificates;
import io.ottla.protocol.tls.Pem;
import io.ottla.server.certificates.CertificateAuthority;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecurityWarningsTest {

    @Test
    void warnsOfAclsThatTheNodeIgnores() {
        AclPattern orders = new AclPattern(ResourceType.TOPIC, "orders", PatternType.LITERAL);
        Acl acl = new Acl(orders, "User:a", "*", AclOperation.READ, AclPermissionType.ALLOW);
        MetadataEvent created = new MetadataEvent.SecurityChanged(new SecurityEvent.AclCreated(acl));

        assertThat(problems(false, false, created)).contains("authorizer.class.name");
        assertThat(problems(true, false, created)).isEmpty();
    }

    @Test
    void warnsOfALivePeerWithoutTheInternalListener() {
        MetadataEvent registered = new MetadataEvent.BrokerRegistered(
                2, new UUID(0, 2), "host", 9092, Optional.empty(), NodeAddress.UNKNOWN, new UUID(1, 2), List.of());
        MetadataEvent live = new MetadataEvent.BrokerUnfenced(2);

        assertThat(problems(true, true, registered, live)).contains("node 2", "ottla.internal.port");
        assertThat(problems(true, true, registered)).isEmpty();
        assertThat(problems(false, false, registered, live)).isEmpty();
    }

    @Test
    void warnsBeforeACertificateExpiresAndBeforeTheLastAuthorityOfAStoreDoes(@TempDir Path folder) throws Exception {
        CertificateAuthority authority = CertificateAuthority.openOrCreate(folder);
        X509Certificate early = Pem.certificates(Files.readString(authority.issue(folder.resolve("a"), "a", List.of())))
                .get(0);
        X509Certificate late =
                Pem.certificates(Files.readString(authority.certificateFile())).get(0);
        Map<String, UsedCertificates> uses = Map.of(
                "listener APPS", new UsedCertificates(List.of(early, late), List.of()),
                "http", new UsedCertificates(List.of(), List.of(early)),
                "cluster", new UsedCertificates(List.of(), List.of(early, late)));
        CertificatesInUse certificates = new CertificatesInUse(() -> uses, () -> false);
        Duration notice = Duration.ofDays(30);
        Instant expiry = early.getNotAfter().toInstant();

        assertThat(certificates.expiring(expiry.minus(notice), notice)).isEmpty();
        assertThat(certificates.expiring(expiry.minus(notice).plusSeconds(1), notice))
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("'CN=a' (listener APPS) is valid only until " + expiry),
                        line -> assertThat(line).contains("'CN=a' (http)"));
        assertThat(((GaugeSnapshot) certificates.collect().get(0)).getDataPoints())
                .hasSize(5)
                .filteredOn(point -> "http".equals(point.getLabels().get("use")))
                .extracting(point -> (long) point.getValue())
                .containsExactly(expiry.getEpochSecond());
    }

    private static String problems(boolean acls, boolean tickets, MetadataEvent... events) {
        MetadataImage image = MetadataReplay.replay(MetadataImage.EMPTY, List.of(events));
        return String.join("\n", new SecurityWarnings.Setup(acls, tickets).problems(image));
    }
}
