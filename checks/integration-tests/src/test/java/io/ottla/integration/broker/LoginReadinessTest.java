package io.ottla.integration.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes halfway through being secured: plaintext between them, logins for clients, and an issuer behind a private CA. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("faults")
@Tag("part:security")
class LoginReadinessTest {
    private static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ";
    private static final String FAILURES = "kafka_server_socket_server_metrics_failed_authentication_total";
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static CompanyIssuer issuer;
    private static OttlaCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        issuer = new CompanyIssuer(folder);
        issuer.publish("/http");
        cluster = SmallClusters.builder()
                .brokers(2)
                .set("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0")
                .set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512,OAUTHBEARER")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        SecuredListeners.PLAIN + "user_jaas=\"right\";")
                .set(
                        "listener.name.sasl_plaintext.oauthbearer.sasl.jaas.config",
                        OAUTH
                                + "ssl.truststore.location=\"%s\" ssl.keystore.location=\"%s\";"
                                        .formatted(issuer.trustStore, issuer.clientKey))
                .set("sasl.oauthbearer.jwks.endpoint.url", issuer.url("/kafka"))
                .set("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", "500")
                .set("sasl.oauthbearer.expected.audience", "kafka")
                .set("sasl.oauthbearer.allow.unverified.issuer", "true")
                .set("ottla.http.bearer.jwks.url", issuer.url("/http"))
                .set("ottla.http.bearer.jwks.ssl.truststore.location", issuer.trustStore.toString())
                .set("ottla.http.bearer.jwks.ssl.keystore.location", issuer.clientKey.toString())
                .set("ottla.http.bearer.jwt.audience", "http")
                .set("ottla.http.bearer.allow.unverified.issuer", "true")
                .set(
                        "ottla.http.basic.users.file",
                        Files.writeString(folder.resolve("users"), "file: right")
                                .toString())
                .firstUser("scram", "right")
                .start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
        issuer.close();
    }

    @Test
    @Order(1)
    void isNotReadyAndLetsClientsRetryUntilItHasTheIssuersKeys() throws Exception {
        HttpResponse<String> waiting = get(1, "/health/ready", "");
        assertThat(waiting.statusCode()).isEqualTo(503);
        assertThat(waiting.body())
                .contains("listener SASL_PLAINTEXT", "sasl.oauthbearer.jwks.endpoint.url", "not a usable key set");

        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                cluster.listener("SASL_PLAINTEXT"),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.jaas.config",
                OAUTH + "token=\"" + issuer.token("alice", "kafka") + "\";",
                "sasl.login.callback.handler.class",
                FixedBearerToken.class))) {
            Future<String> described = admin.describeCluster().clusterId();
            soon().until(() -> failures(1, "SASL_PLAINTEXT") + failures(2, "SASL_PLAINTEXT") > 0);
            issuer.publish("/kafka");

            assertThat(described.get()).isNotEmpty();
        }
        soon().until(() -> get(1, "/health/ready", "").statusCode() == 200);
    }

    @Test
    @Order(2)
    void theHttpPortTrustsItsOwnAuthority() throws Exception {
        String token = "Bearer " + issuer.token("alice", "http");

        soon().until(() -> get(1, "/metrics", token).statusCode() == 200);
    }

    @Test
    @Order(3)
    void everyWrongLoginGetsTheSameAnswerAndIsCounted() throws Exception {
        issuer.publish("/kafka");
        soon().until(() -> get(2, "/health/ready", "").statusCode() == 200);
        HttpResponse<String> unknown = get(2, "/metrics", basic("nobody:wrong"));
        long before = failures(2, "HTTP");
        List<String> wrong = List.of(
                basic("file:wrong"),
                basic("scram:wrong"),
                basic("jaas:wrong"),
                basic("scram:"),
                "Bearer x",
                "Bearer " + issuer.token("alice", "other"));

        for (String credentials : wrong) {
            HttpResponse<String> refused = get(2, "/metrics", credentials);
            assertThat(refused.statusCode()).isEqualTo(401);
            assertThat(refused.body()).isEqualTo(unknown.body());
            assertThat(refused.headers().allValues("WWW-Authenticate"))
                    .isEqualTo(unknown.headers().allValues("WWW-Authenticate"));
        }

        assertThat(failures(2, "HTTP") - before).isEqualTo(wrong.size());
        for (String user : List.of("file", "scram", "jaas", "scram")) {
            assertThat(get(2, "/metrics", basic(user + ":right")).statusCode())
                    .as(user)
                    .isEqualTo(200);
        }
    }

    @Test
    @Order(4)
    void judgesNoPasswordBeforeItHasTheClustersUsers() throws Exception {
        int voter;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            voter = admin.describeMetadataQuorum()
                    .quorumInfo()
                    .get()
                    .voters()
                    .get(0)
                    .replicaId();
        }
        int other = 3 - voter;
        cluster.killBroker(other);
        cluster.killBroker(voter);

        CompletableFuture<Void> starting = CompletableFuture.runAsync(() -> cluster.startBroker(other));
        try {
            int first = soon().ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> get(other, "/metrics", basic("scram:right")).statusCode(), status -> true);
            assertThat(first).isEqualTo(503);
            assertThat(get(other, "/metrics", basic("jaas:right")).statusCode())
                    .as("a user whom dynamic settings may have removed")
                    .isEqualTo(503);
        } finally {
            cluster.startBroker(voter);
            starting.get();
        }
        assertThat(get(other, "/metrics", basic("scram:right")).statusCode()).isEqualTo(200);
    }

    private static long failures(int node, String listener) throws Exception {
        return get(node, "/metrics", basic("file:right"))
                .body()
                .lines()
                .filter(line -> line.startsWith(FAILURES) && line.contains("listener=\"" + listener + "\""))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    private static HttpResponse<String> get(int node, String path, String authorization)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(cluster.httpUrl(node) + path));
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(60));
    }
}
