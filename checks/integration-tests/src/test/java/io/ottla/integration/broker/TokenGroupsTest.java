package io.ottla.integration.broker;

import static io.ottla.integration.broker.SecuredHttpNodes.basic;
import static io.ottla.integration.broker.SecuredHttpNodes.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.integration.SmallClusters;
import io.ottla.integration.rest.AuditLines;
import io.ottla.testkit.OttlaCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.keys.EllipticCurves;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One token gives one user with the same groups on every path. The group ops and the user dave may use "pay"; the group temps may not. */
@Tag("system")
@Tag("part:security")
class TokenGroupsTest {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String ADMIN = basic("admin:secret");
    private static final String RECORD = "{'value':{'type':'STRING','data':'hello'}}";

    private static OttlaCluster cluster;
    private static PublicJsonWebKey issuer;
    private static String v3;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        issuer = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        String keys = Files.writeString(folder.resolve("keys.json"), new JsonWebKeySet(issuer).toJson())
                .toUri()
                .toString();
        cluster = SmallClusters.builder()
                .brokers(2)
                .set("listeners", "SASL_PLAINTEXT://127.0.0.1:0")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-512,OAUTHBEARER")
                .set("sasl.oauthbearer.jwks.endpoint.url", keys)
                .set("sasl.oauthbearer.expected.audience", "kafka")
                .set("sasl.oauthbearer.allow.unverified.issuer", "true")
                // Node 1 checks tokens with the HTTP port's own keys, and node 2 with the listener's.
                .set(1, "ottla.http.bearer.jwks.url", keys)
                .set(1, "ottla.http.bearer.jwt.audience", "kafka")
                .set(1, "ottla.http.bearer.allow.unverified.issuer", "true")
                .set("ottla.token.user.claim", "preferred_username")
                .set("ottla.token.user.prefix", "sso:")
                .set("ottla.token.groups.claim", "groups")
                .set("delegation.token.secret.key", "test key")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:admin")
                .firstUser("admin", "secret")
                .start();
        v3 = "/v3/clusters/"
                + new ObjectMapper()
                        .readTree(await(200, 1, ADMIN, "/v3/clusters", ""))
                        .at("/data/0/cluster_id")
                        .asText();
        await(201, 1, ADMIN, v3 + "/topics", "{'topic_name':'pay','partitions_count':1}");
        addAcl("DENY", "Group:temps", "TOPIC");
        addAcl("ALLOW", "User:sso:dave", "TOPIC");
        addAcl("ALLOW", "Group:ops", "GROUP", "*");
        addAcl("ALLOW", "Group:ops", "TOPIC");
        for (int node = 1; node <= 2; node++) {
            await(200, node, bearer("carol", List.of("ops")), "/console/api/topics/pay/records", "");
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aTokenNamesOneUserOnBothPortsWhoIsNoSuperUser() throws Exception {
        for (int node = 1; node <= 2; node++) {
            assertThat(await(200, node, bearer("admin", List.of("guests")), "/console/api/session", ""))
                    .contains("\"sso:admin\"");
            await(403, node, bearer("admin", List.of()), "/metrics", "");
        }
        try (Admin admin = admin(token("admin", Map.of("groups", List.of())))) {
            assertThat(admin.createDelegationToken()
                            .delegationToken()
                            .get()
                            .tokenInfo()
                            .owner())
                    .hasToString("User:sso:admin");
        }
    }

    @Test
    void tokensThatAreNoCredentialsGet401() throws Exception {
        for (String token : List.of(
                token("", Map.of()),
                token("dave", Map.of("events", Map.of("logout", Map.of()))),
                token("dave", Map.of("nonce", "n", "azp", "bank")))) {
            await(401, 1, "Bearer " + token, "/console/api/session", "");
        }
    }

    @Test
    void theKafkaPortAppliesGroups() throws Exception {
        try (Admin member = admin(token("carol", Map.of("groups", List.of("ops"))));
                Admin denied = admin(token("dave", Map.of("groups", List.of("ops", "temps"))))) {
            assertThat(member.describeTopics(List.of("pay")).allTopicNames().get())
                    .hasSize(1);
            assertDenied(denied);

            DelegationToken token =
                    denied.createDelegationToken().delegationToken().get();
            try (Admin delegate = admin(
                    "SCRAM-SHA-512",
                    "scram.ScramLoginModule required tokenauth=\"true\" username=\""
                            + token.tokenInfo().tokenId() + "\" password=\"" + token.hmacAsBase64String() + "\";",
                    Map.of())) {
                assertDenied(delegate);
            }
        }
    }

    @Test
    void theClientsOfTheHttpPortHaveTheCallersGroups() throws Exception {
        String withoutClaim = "Bearer " + token("dave", Map.of());
        for (String path : List.of(v3 + "/topics/pay/configs", "/console/api/topics/pay/records")) {
            await(200, 2, bearer("dave", List.of()), path, "");
            await(200, 2, bearer("carol", List.of("ops")), path, "");
            for (String denied : List.of(bearer("dave", List.of("temps")), withoutClaim)) {
                assertThat(send(2, denied, path, "").statusCode()).as(path).isIn(403, 404);
            }
        }
        assertThat(await(200, 1, ADMIN, "/console/api/readers?topic=pay", ""))
                .contains("unless denied as a member of Group:temps");
    }

    @Test
    void aForwardedCallHasAllGroupsOfItsCaller() throws Exception {
        List<String> groups = new ArrayList<>(
                Stream.generate(() -> UUID.randomUUID().toString()).limit(200).toList());
        groups.add("ops");
        String carol = bearer("carol", groups);
        String member = v3 + "/consumer-groups/pay/members";
        soon().until(() ->
                send(1, carol, v3 + "/topics/pay/records", RECORD).body().contains("\"offset\""));
        await(201, 1, carol, member, "{'member_name':'a','topics':['pay'],'auto_offset_reset':'earliest'}");

        soon().untilAsserted(() -> assertThat(
                        send(2, carol, member + "/a/records?timeout_ms=500", "").body())
                .contains("\"offset\""));
        await(404, 2, bearer("dave", List.of("ops")), member + "/a/records?timeout_ms=0", "");
    }

    @Test
    void aTokenWithHundredsOfGroupsLogsInAndKeepsItsDenials() throws Exception {
        List<String> groups = new ArrayList<>(IntStream.range(0, 400)
                .mapToObj(team -> "CN=Team " + team + ",OU=Security Groups,OU=Europe,DC=corp,DC=example,DC=com")
                .toList());
        groups.add("ops");
        String member = v3 + "/consumer-groups/many/members";
        await(201, 1, bearer("carol", groups), member, "{'member_name':'a','topics':['pay']}");
        await(200, 2, bearer("carol", groups), member + "/a/records?timeout_ms=0", "");
        try (Admin allowed = admin(token("carol", Map.of("groups", groups)))) {
            assertThat(allowed.describeTopics(List.of("pay")).allTopicNames().get())
                    .hasSize(1);
        }

        groups.add("temps");

        assertThat(send(2, bearer("carol", groups), "/console/api/topics/pay/records", "")
                        .statusCode())
                .isIn(403, 404);
        try (Admin denied = admin(token("carol", Map.of("groups", groups)))) {
            assertDenied(denied);
        }
    }

    @Test
    void aMemberBelongsToItsUserAndHasTheRightsOfTheCurrentGroups() throws Exception {
        String before = bearer("carol", List.of("ops"));
        String after = bearer("carol", List.of("ops", "choir"));
        String members = v3 + "/consumer-groups/renewed/members";
        String read = members + "/a/records?timeout_ms=500";
        produce();
        await(201, 1, before, members, "{'member_name':'a','topics':['pay'],'auto_offset_reset':'earliest'}");
        soon().until(() -> send(1, before, read, "").body().contains("\"offset\""));

        // A member that had started again could not commit what it gave out.
        assertThat(send(2, after, members + "/a/offsets", "{}").statusCode()).isEqualTo(204);
        assertThat(send(2, after, read, "").statusCode()).isEqualTo(200);

        produce();
        String denied = bearer("carol", List.of("ops", "temps"));
        soon().until(() -> {
            HttpResponse<String> answer = send(2, denied, read, "");
            assertThat(answer.body()).doesNotContain("\"offset\"");
            return answer.statusCode() == 403;
        });
        soon().until(() -> send(1, after, read, "").body().contains("\"offset\""));
        assertThat(send(2, "DELETE", before, members + "/a", "").statusCode()).isEqualTo(204);
    }

    @Test
    void aMemberCommitsNoTopicThatOnlyItsFormerGroupsMayRead() throws Exception {
        await(201, 1, ADMIN, v3 + "/topics", "{'topic_name':'wages','partitions_count':1}");
        addAcl("ALLOW", "Group:staff", "TOPIC", "wages");
        String members = v3 + "/consumer-groups/former/members";
        String offsets = "{'offsets':[{'topic_name':'wages','partition_id':0,'offset':0}]}";
        await(201, 1, bearer("carol", List.of("ops", "staff")), members, "{'member_name':'a','topics':['pay']}");

        assertThat(send(1, bearer("carol", List.of("ops")), members + "/a/offsets", offsets)
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void aReceiptBelongsToItsUserAndNeedsTheRightsOfTheCurrentGroups() throws Exception {
        String queue = v3 + "/share-groups/jobs";
        String lease = queue + "/topics/pay/records?timeout_ms=1000";
        String before = bearer("carol", List.of("ops"));
        String receipt = soon().until(
                        () -> {
                            produce();
                            return new ObjectMapper()
                                    .readTree(send(1, before, lease, "").body())
                                    .at("/data/0/receipt")
                                    .asText();
                        },
                        text -> !text.isEmpty());
        String accept = queue + "/receipts/" + receipt + "/accept";

        assertThat(send(2, bearer("dave", List.of("ops")), accept, "{}").statusCode())
                .isEqualTo(400);
        assertThat(send(2, bearer("carol", List.of("ops", "temps")), accept, "{}")
                        .statusCode())
                .isEqualTo(403);
        assertThat(send(2, bearer("carol", List.of("ops", "choir")), accept, "{}")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void changesAreLoggedOnceWithTheirUserAndWithoutSecrets() throws Exception {
        String acl = "TOPIC:LITERAL:logged with permission=ALLOW, operation=ALL, principal=User:sso:erin, host=*";
        try (AuditLines log = new AuditLines();
                Admin erin = admin(token("erin", Map.of("groups", List.of("ops"))))) {
            addAcl("ALLOW", "User:sso:erin", "TOPIC", "logged");
            await(
                    201,
                    1,
                    bearer("erin", List.of("ops")),
                    v3 + "/topics",
                    "{'topic_name':'logged','replication_factor':1,'partitions_count':1}");
            assertThat(send(1, "DELETE", bearer("carol", List.of("ops")), v3 + "/topics/logged", "")
                            .statusCode())
                    .isIn(403, 404);
            await(200, 1, ADMIN, "/console/api/users", "{'name':'logged','password':'hush-hush'}");
            send(
                    1,
                    "DELETE",
                    ADMIN,
                    v3
                            + "/acls?resource_type=TOPIC&resource_name=logged&pattern_type=LITERAL&operation=ANY&permission=ANY",
                    "");
            DelegationToken token =
                    erin.createDelegationToken().delegationToken().get();
            erin.expireDelegationToken(token.hmac()).expiryTimestamp().get();

            assertThat(log.about("logged"))
                    .containsExactly(
                            "User:admin CreateAcl " + acl,
                            "User:sso:erin CreateTopic logged with partitions=1, replicas=1",
                            "User:admin ChangeUser logged with SCRAM-SHA-256=(hidden), SCRAM-SHA-512=(hidden)",
                            "User:admin DeleteAcl " + acl);
            assertThat(log.about(token.tokenInfo().tokenId()))
                    .satisfiesExactly(
                            line -> assertThat(line).startsWith("User:sso:erin CreateToken "),
                            line -> assertThat(line).startsWith("User:sso:erin DeleteToken "));
        }
    }

    private static void produce() {
        soon().until(() ->
                send(1, ADMIN, v3 + "/topics/pay/records", RECORD).body().contains("\"offset\""));
    }

    private static void assertDenied(Admin admin) {
        // A new delegation token may not have reached both nodes.
        soon().untilAsserted(() -> assertThatThrownBy(() ->
                        admin.describeTopics(List.of("pay")).allTopicNames().get())
                .hasCauseInstanceOf(TopicAuthorizationException.class));
    }

    private static void addAcl(String permission, String principal, String type) {
        addAcl(permission, principal, type, "pay");
    }

    private static void addAcl(String permission, String principal, String type, String name) {
        await(
                201,
                1,
                ADMIN,
                v3 + "/acls",
                "{'resource_type':'" + type + "','resource_name':'" + name + "','pattern_type':'LITERAL','principal':'"
                        + principal + "','host':'*','operation':'ALL','permission':'" + permission + "'}");
    }

    private static String bearer(String user, List<String> groups) throws Exception {
        return "Bearer " + token(user, Map.of("groups", groups));
    }

    private static String token(String user, Map<String, ?> further) throws Exception {
        JwtClaims claims = new JwtClaims();
        claims.setSubject("admin");
        claims.setAudience("kafka");
        claims.setIssuedAtToNow();
        claims.setExpirationTimeMinutesInTheFuture(60);
        claims.setClaim("preferred_username", user);
        further.forEach(claims::setClaim);
        JsonWebSignature jwt = new JsonWebSignature();
        jwt.setPayload(claims.toJson());
        jwt.setKey(issuer.getPrivateKey());
        jwt.setAlgorithmHeaderValue("ES256");
        return jwt.getCompactSerialization();
    }

    private static Admin admin(String token) {
        return admin(
                "OAUTHBEARER",
                "oauthbearer.OAuthBearerLoginModule required token=\"" + token + "\";",
                Map.of("sasl.login.callback.handler.class", FixedBearerToken.class));
    }

    private static Admin admin(String mechanism, String module, Map<String, Object> further) {
        Map<String, Object> settings = new HashMap<>(further);
        settings.put("bootstrap.servers", cluster.listener("SASL_PLAINTEXT"));
        settings.put("security.protocol", "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", mechanism);
        settings.put("sasl.jaas.config", "org.apache.kafka.common.security." + module);
        return Admin.create(settings);
    }

    private static String await(int status, int node, String login, String path, String body) {
        return soon().until(() -> send(node, login, path, body), response -> response.statusCode() == status)
                .body();
    }

    private static HttpResponse<String> send(int node, String login, String path, String body) throws Exception {
        return send(node, body.isEmpty() ? "GET" : "POST", login, path, body);
    }

    private static HttpResponse<String> send(int node, String method, String login, String path, String body)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(cluster.httpUrl(node) + path))
                .header("Authorization", login)
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json");
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
