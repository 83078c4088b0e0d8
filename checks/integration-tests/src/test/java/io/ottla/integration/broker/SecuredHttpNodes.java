package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.integration.SmallClusters;
import io.ottla.server.certificates.CertificateAuthority;
import io.ottla.testkit.OttlaCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.awaitility.core.ConditionFactory;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.keys.EllipticCurves;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Two secured nodes, and calls to their HTTP ports. Alice has rights on names that begin with "a-"; Bob has none; tests grant Carol and Dave some. */
abstract class SecuredHttpNodes {
    static final Duration LIMIT = Duration.ofSeconds(120);
    static final String SCHEMA = "{'schema':'\\'string\\''}";
    static final String RECORD = "{'value':{'type':'STRING','data':'hello'}}";
    static OttlaCluster cluster;
    static CertificateAuthority authority;
    static CertificateAuthority clientAuthority;
    static PublicJsonWebKey issuer;
    static HttpClient client;
    static String v3;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        authority = CertificateAuthority.openOrCreate(folder.resolve("ca"));
        clientAuthority = CertificateAuthority.openOrCreate(folder.resolve("client-ca"));
        issuer = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        Path keys = Files.writeString(folder.resolve("keys.json"), new JsonWebKeySet(issuer).toJson());
        Path worker = Files.write(
                folder.resolve("worker.properties"),
                List.of("offset.storage.partitions=1", "status.storage.partitions=1"));
        cluster = SmallClusters.builder()
                .brokers(2)
                .set("listeners", "SSL://127.0.0.1:0,SASL_SSL://127.0.0.1:0")
                .set(
                        "ssl.keystore.location",
                        authority
                                .issue(folder.resolve("node"), "node", List.of("127.0.0.1", "localhost"))
                                .toString())
                .set("ottla.cluster.certificates", folder.resolve("node").toString())
                .set(
                        "ssl.truststore.location",
                        clientAuthority.certificateFile().toString())
                .set("ssl.client.auth", "requested")
                .set("ssl.principal.mapping.rules", "RULE:^.*CN=([^,]*).*$/$1/")
                .set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512,OAUTHBEARER")
                .set(
                        "listener.name.sasl_ssl.plain.sasl.jaas.config",
                        SecuredListeners.PLAIN + "user_alice=\"secret\" user_bob=\"secret\" user_carol=\"secret\""
                                + " user_dave=\"secret\";")
                .set("sasl.oauthbearer.jwks.endpoint.url", keys.toUri().toString())
                .set("sasl.oauthbearer.expected.audience", "kafka")
                .set("sasl.oauthbearer.clock.skew.seconds", "0")
                .set("sasl.oauthbearer.allow.unverified.issuer", "true")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:admin")
                .set(1, "ottla.connect.config", worker.toString())
                .set(1, "ottla.connect.user", "alice")
                .set(1, "ottla.connect.password", "secret")
                .set(1, "ottla.connect.offset.flush.interval.ms", "200")
                .firstUser("admin", "secret")
                .start();
        client = client(authority, Map.of());
        v3 = "/v3/clusters/"
                + new ObjectMapper()
                        .readTree(eventually(1, "admin", "GET /v3/clusters", ""))
                        .at("/data/0/cluster_id")
                        .asText();
        expect(201, "admin", "POST " + v3 + "/topics", "{'topic_name':'a-orders','partitions_count':1}");
        expect(201, "admin", "POST " + v3 + "/acls", acl("TOPIC", "a-"));
        expect(201, "admin", "POST " + v3 + "/acls", acl("GROUP", "a-"));
        expect(201, "admin", "POST " + v3 + "/acls", acl("TOPIC", "subject:a-"));
        awaitMetadataOnBothNodes();
        for (int node = 1; node <= 2; node++) {
            eventually(node, "alice", "POST /subjects/a-value/versions", SCHEMA);
        }
        produce("alice", "a-orders", RECORD);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Returns once the server has accepted the stream. The result is its whole text. */
    static CompletableFuture<String> openStream(String user, String topic) {
        return openStream(() -> basic(user + ":secret"), topic);
    }

    static CompletableFuture<String> openStream(Callable<String> authorization, String topic) {
        Callable<HttpRequest> request = () -> request(1, v3 + "/topics/" + topic + "/records")
                .headers("Authorization", authorization.call(), "Accept", "text/event-stream")
                .build();
        return openStream(request);
    }

    /** The same for any request. */
    static CompletableFuture<String> openStream(Callable<HttpRequest> request) {
        HttpResponse<Stream<String>> response = soon().until(
                        () -> client.send(request.call(), HttpResponse.BodyHandlers.ofLines()),
                        opened -> opened.statusCode() == 200);
        return CompletableFuture.supplyAsync(
                () -> response.body().collect(Collectors.joining("\n")), task -> new Thread(task).start());
    }

    /** The same for a WebSocket. */
    static CompletableFuture<String> openSocket(String user, String path) {
        CompletableFuture<String> closed = new CompletableFuture<>();
        StringBuilder text = new StringBuilder();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
                text.append(data);
                return WebSocket.Listener.super.onText(socket, data, last);
            }

            @Override
            public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
                closed.complete(text.toString());
                return closed;
            }
        };
        URI uri = URI.create((cluster.httpUrl(1) + v3 + path).replaceFirst("^http", "ws"));
        soon().ignoreExceptions()
                .untilAsserted(() -> client.newWebSocketBuilder()
                        .header("Authorization", basic(user + ":secret"))
                        .buildAsync(uri, listener)
                        .get());
        return closed;
    }

    static String acl(String type, String prefix) {
        return "{'resource_type':'" + type + "','resource_name':'" + prefix
                + "','pattern_type':'PREFIXED','principal':'User:alice','host':'*','operation':'ALL','permission':'ALLOW'}";
    }

    static void grantCarol(String type, String name, String operation) throws Exception {
        grant("carol", type, name, operation);
    }

    static void grant(String user, String type, String name, String operation) throws Exception {
        String acl = acl(type, name).replace("alice", user).replace("PREFIXED", "LITERAL");
        expect(201, "admin", "POST " + v3 + "/acls", acl.replace("'ALL'", "'" + operation + "'"));
    }

    /** A node applies metadata in order: once it has a new ACL, it has all earlier ACLs and topics. */
    static void awaitMetadataOnBothNodes() throws Exception {
        String subject = "marker-" + UUID.randomUUID();
        String call = "GET /subjects/" + subject + "/versions";
        expect(201, "admin", "POST " + v3 + "/acls", acl("TOPIC", "subject:" + subject));
        for (int node : List.of(1, 2)) {
            soon().until(() -> send(node, "alice", call, "").statusCode(), status -> status == 404);
        }
    }

    /** A failed write can have status 200, with the error in its body. */
    static void produce(String user, String topic, String record) {
        String call = "POST " + v3 + "/topics/" + topic + "/records";
        soon().until(() -> send(1, user, call, record).body(), body -> body.contains("\"offset\""));
    }

    static ConditionFactory soon() {
        return await().pollDelay(Duration.ZERO).atMost(LIMIT);
    }

    static void awaitBody(String user, String call, String text) {
        soon().untilAsserted(() -> assertThat(send(1, user, call, "").body()).contains(text));
    }

    static String expect(int status, String user, String call, String body) throws Exception {
        // A server error means that a node has stalled. It says nothing about rights.
        HttpResponse<String> response =
                soon().until(() -> send(1, user, call, body), answer -> answer.statusCode() < 500);
        assertThat(response.statusCode()).as("%s: %s", call, response.body()).isEqualTo(status);
        return response.body();
    }

    static String eventually(int node, String user, String call, String body) {
        return soon().until(() -> send(node, user, call, body), response -> response.statusCode() == 200)
                .body();
    }

    static HttpResponse<String> send(int node, String user, String call, String body) throws Exception {
        String[] line = call.split(" ", 2);
        return client.send(
                request(node, line[1])
                        .header("Authorization", basic(user + ":secret"))
                        .header(
                                "Content-Type",
                                line[1].startsWith("/consumers") ? "application/vnd.kafka.v2+json" : "application/json")
                        .method(line[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    static int status(HttpClient caller, HttpRequest.Builder request) throws Exception {
        return caller.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    static HttpRequest.Builder request(int node, String path) {
        return HttpRequest.newBuilder(URI.create(cluster.httpUrl(node) + path)).timeout(LIMIT);
    }

    static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
    }

    static HttpClient client(CertificateAuthority trusted, Map<String, String> key) {
        Map<String, Object> settings = new HashMap<>(key);
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", trusted.certificateFile().toString());
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(settings));
            return HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .sslContext(factory.sslContext())
                    .build();
        }
    }
}
