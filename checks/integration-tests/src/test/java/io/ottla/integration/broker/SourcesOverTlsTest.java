package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.SmallClusters;
import io.ottla.server.certificates.CertificateAuthority;
import io.ottla.testkit.OttlaCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node has one TLS listener with a private CA, and no Connect user. */
@Tag("long")
@Tag("part:security")
class SourcesOverTlsTest {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSourceWritesRecordsAndOffsets(boolean mutualWithAcls, @TempDir Path folder) throws Exception {
        Path key = CertificateAuthority.openOrCreate(folder.resolve("ca"))
                .issue(folder.resolve("node"), "node", List.of("127.0.0.1"));
        var builder = SmallClusters.builder()
                .set("listeners", "SSL://127.0.0.1:0")
                .set("ssl.keystore.location", key.toString())
                .set("ottla.http.ssl.listener", "none")
                .set("ottla.connect.offset.flush.interval.ms", "200");
        if (mutualWithAcls) {
            builder.set("ssl.client.auth", "required")
                    .set(
                            "ssl.truststore.location",
                            CertificateAuthority.openOrCreate(folder.resolve("clients"))
                                    .certificateFile()
                                    .toString())
                    .set(
                            "ottla.http.basic.users.file",
                            Files.writeString(folder.resolve("users"), "admin: secret")
                                    .toString())
                    .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                    .set("super.users", "User:admin");
        }
        try (OttlaCluster cluster = builder.start()) {
            String url = cluster.httpUrl() + "/connectors/greeting/";
            awaitText(
                    "PUT", url + "config", "{\"connector.class\":\"" + GreetingSource.class.getName() + "\"}", "tasks");
            awaitText("GET", url + "offsets", "", "greeted");
        }
    }

    private static void awaitText(String method, String url, String body, String expected) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .headers("Authorization", SecuredHttpNodes.basic("admin:secret"), "Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(CLIENT.send(request, HttpResponse.BodyHandlers.ofString())
                                .body())
                        .contains(expected));
    }
}
