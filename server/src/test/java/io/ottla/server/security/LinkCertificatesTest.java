package io.ottla.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.server.certificates.CertificateAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinkCertificatesTest {
    @Test
    void warnsWhileALinksStoreCannotBeRead(@TempDir Path folder) throws Exception {
        Path authority = CertificateAuthority.openOrCreate(folder.resolve("ca")).certificateFile();
        Path store = Files.copy(authority, folder.resolve("trusted.pem"));
        MetadataImage image = MetadataReplay.replay(
                MetadataImage.EMPTY,
                List.of(
                        setting("security.protocol", "SSL"),
                        setting("ssl.truststore.type", "PEM"),
                        setting("ssl.truststore.location", store.toString())));
        BrokerSettings node = BrokerSettings.of(Map.of());
        LinkCertificates links = new LinkCertificates(() -> image, () -> node);
        assertThat(problemsAfterAMinute(links)).isEmpty();

        Files.delete(store);
        assertThat(problemsAfterAMinute(links)).singleElement().asString().contains("stores or secrets of link east");
        assertThat(links.current().get("east").trusted()).hasSize(1);

        Files.copy(authority, store);
        assertThat(problemsAfterAMinute(links)).isEmpty();
    }

    private static List<String> problemsAfterAMinute(LinkCertificates links) {
        for (int look = 0; look < LinkCertificates.LOOKS_PER_READ; look++) {
            links.look();
        }
        return links.problems();
    }

    private static MetadataEvent setting(String name, String value) {
        return new MetadataEvent.ConfigChanged(Links.resource("east"), name, Optional.of(value));
    }
}
