package io.ottla.integration.rest;

import static io.ottla.integration.rest.RestClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes whose HTTP ports speak TLS and ask callers who they are. */
@Tag("nodes")
@Tag("part:security")
@Timeout(300)
class GuardedHttpTest {
    private static final String ALICE =
            "Basic " + Base64.getEncoder().encodeToString("alice:wonder".getBytes(StandardCharsets.UTF_8));

    @TempDir
    static Path folder;

    private static OttlaCluster nodes;
    private static HttpClient client;
    private static String cluster;

    @BeforeAll
    static void start() throws Exception {
        Path store = folder.resolve("store.p12");
        Certificates.make(store);
        client =
                HttpClient.newBuilder().sslContext(Certificates.trusting(store)).build();
        Path users = Files.writeString(folder.resolve("users"), "alice: wonder\n");
        Path tokens = Files.writeString(folder.resolve("tokens"), "ci: t0ken\n");
        nodes = OttlaCluster.builder()
                .brokers(2)
                .set("ottla.http.ssl.keystore.location", store.toString())
                .set("ottla.http.ssl.keystore.type", "PKCS12")
                .set("ottla.http.ssl.keystore.password", Certificates.PASSWORD)
                .set("ottla.http.ssl.truststore.location", store.toString())
                .set("ottla.http.ssl.truststore.type", "PKCS12")
                .set("ottla.http.ssl.truststore.password", Certificates.PASSWORD)
                .set("ottla.http.basic.users.file", users.toString())
                .set("ottla.http.bearer.tokens.file", tokens.toString())
                .start();
        cluster = "/v3/clusters/"
                + body(call(1, "GET", "/v3/clusters", "", ALICE))
                        .at("/data/0/cluster_id")
                        .asText();
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    @Test
    void letsNobodyInWhoIsNotKnown() throws Exception {
        HttpResponse<String> stranger = call(1, "GET", "/v3/clusters", "", "Basic bm9ib2R5Om5v");

        assertThat(stranger.statusCode()).isEqualTo(401);
        assertThat(body(stranger).path("error_code").asInt()).isEqualTo(401);
        assertThat(stranger.headers().allValues("WWW-Authenticate")).hasSize(2);
        assertThat(call(1, "GET", "/subjects", "", "Bearer wonder").statusCode())
                .isEqualTo(401);
        assertThat(call(1, "GET", "/health/live", "", "none").statusCode()).isEqualTo(200);
        assertThatThrownBy(() -> new RestClient(nodes.httpUrl()).get("/health/live"))
                .as("plain HTTP")
                .hasCauseInstanceOf(IOException.class);
    }

    @Test
    void servesUsersAndHoldersOfTokens() throws Exception {
        assertThat(call(1, "GET", "/v3/clusters", "", ALICE).statusCode()).isEqualTo(200);
        assertThat(call(2, "GET", "/subjects", "", "Bearer t0ken").statusCode()).isEqualTo(200);
    }

    /** A node that cannot call the other one takes the member over, and gives out again what was not committed. */
    @Test
    void nodesCallEachOtherForMembersOfGroups() throws Exception {
        produce("passed", "a");
        String group = cluster + "/consumer-groups/passed/members";
        HttpResponse<String> created = call(1, "POST", group, json("{'member_name':'me','topics':['passed']}"), ALICE);
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);

        assertThat(values(2, group + "/me", 1)).containsExactly("a");
        produce("passed", "b");
        assertThat(values(1, group + "/me", 1)).containsExactly("b");
    }

    @Test
    void passwordsAreNotDescribed() throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrapServers()))) {
            var entries = admin.describeConfigs(List.of(broker)).all().get().get(broker);

            ConfigEntry password = entries.get("ottla.http.ssl.keystore.password");
            assertThat(password.isSensitive()).isTrue();
            assertThat(password.value()).isNull();
            assertThat(entries.entries()).noneMatch(entry -> entry.toString().contains(Certificates.PASSWORD));
        }
    }

    /** It stands in the metadata as a setting of a topic that cannot exist. */
    @Test
    void theSecretOfTheNodesIsNeitherShownNorChosen() throws Exception {
        ConfigResource place = new ConfigResource(ConfigResource.Type.TOPIC, "/nodes");
        AlterConfigOp known = new AlterConfigOp(new ConfigEntry("secret", "known"), AlterConfigOp.OpType.SET);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrapServers()))) {
            assertThat(admin.describeConfigs(List.of(place))
                            .all()
                            .get()
                            .get(place)
                            .entries())
                    .extracting(entry -> entry.name() + "=" + entry.value())
                    .containsExactlyInAnyOrder("phase=idle", "finished=0", "awaited.nodes=");
            assertThatThrownBy(() -> admin.incrementalAlterConfigs(Map.of(place, List.of(known)))
                            .all()
                            .get())
                    .hasCauseInstanceOf(InvalidRequestException.class);
        }
    }

    /** The Kafka port is open, so the node's clients are anonymous there. */
    @Test
    void changesOverHttpAreLoggedOnceWithTheirUser() throws Exception {
        String topic = cluster + "/topics/trail";
        try (AuditLines log = new AuditLines()) {
            change(201, "POST", cluster + "/topics", "{'topic_name':'trail','validate_only':true}");
            change(
                    201,
                    "POST",
                    cluster + "/topics",
                    "{'topic_name':'trail','partitions_count':1,'replication_factor':2}");
            change(400, "POST", cluster + "/topics", "{'topic_name':'trail'}");
            await().until(() -> call(1, "GET", topic + "/configs", "", ALICE).statusCode() == 200);
            change(204, "PUT", topic + "/configs/retention.ms", "{'value':'5000'}");
            change(
                    200,
                    "POST",
                    "/console/api/quotas",
                    "{'entity':{'user':'trail'},'quota':'producer_byte_rate','value':'1000'}");
            change(204, "DELETE", topic, "");
            produce("trail-of-records", "a");

            assertThat(log.about("trail"))
                    .satisfiesExactly(
                            line -> assertThat(line)
                                    .isEqualTo("User:alice CreateTopic trail with partitions=1, replicas=2"),
                            line -> assertThat(line)
                                    .isEqualTo("User:alice ChangeTopicSettings trail with retention.ms=5000"),
                            line -> assertThat(line)
                                    .isEqualTo(
                                            "User:alice ChangeQuota user with user=trail, producer_byte_rate=1000.0"),
                            line -> assertThat(line).startsWith("User:alice DeleteTopic trail with id="),
                            line -> assertThat(line).startsWith("User:ci CreateTopic trail-of-records"));
        }
    }

    @Test
    void changesOfSchemasAreLoggedWithTheirUser() throws Exception {
        try (AuditLines log = new AuditLines()) {
            for (int twice = 0; twice < 2; twice++) {
                change(200, "POST", "/subjects/logged/versions", "{'schema':'\\'int\\''}");
            }
            change(409, "POST", "/subjects/logged/versions", "{'schema':'\\'string\\''}");
            change(
                    200,
                    "PUT",
                    "/config/logged",
                    "{'compatibility':'NONE','defaultMetadata':{'properties':{'key':'hush'}}}");
            change(200, "PUT", "/mode/logged", "{'mode':'READONLY'}");
            change(200, "DELETE", "/mode/logged", "");
            change(200, "DELETE", "/subjects/logged", "");

            assertThat(log.about("logged"))
                    .startsWith(
                            "User:alice RegisterSchema logged with version=1, id=1",
                            "User:alice SetSchemaConfig logged with compatibilityLevel=NONE, defaultMetadata=(hidden)",
                            "User:alice SetSchemaMode logged with mode=READONLY",
                            "User:alice DeleteSchemaMode logged")
                    .containsOnlyOnce("User:alice DeleteSubject logged");
        }
    }

    @Test
    void changesOfConnectAreLoggedWithTheirUser() throws Exception {
        try (AuditLines log = new AuditLines()) {
            change(404, "DELETE", "/connectors/noted", "");
            change(200, "PUT", "/admin/loggers/noted", "{'level':'WARN'}");

            assertThat(log.about("noted")).containsExactly("User:alice ChangeConnectLogLevel noted with level=WARN");
        }
    }

    @Test
    void changesOfLinksAreLoggedWithoutTheirSecrets() throws Exception {
        ConfigResource link = new ConfigResource(ConfigResource.Type.TOPIC, "/links/audited");
        List<AlterConfigOp> creation = Stream.of(
                        "action=create",
                        "bootstrap.servers=" + nodes.bootstrapServers(),
                        "source.cluster.id=other",
                        "ssl.key.password=hush")
                .map(entry -> entry.split("=", 2))
                .map(entry -> new AlterConfigOp(new ConfigEntry(entry[0], entry[1]), AlterConfigOp.OpType.SET))
                .toList();
        try (AuditLines log = new AuditLines();
                Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrapServers()))) {
            admin.incrementalAlterConfigs(Map.of(link, creation)).all().get();
            await().until(() ->
                    call(1, "DELETE", cluster + "/links/audited", "", ALICE).statusCode() < 300);

            assertThat(log.about("audited"))
                    .containsExactly(
                            "User:ANONYMOUS ChangeLink audited with action=create, bootstrap.servers="
                                    + nodes.bootstrapServers() + ", source.cluster.id=other, ssl.key.password=(hidden)",
                            "User:alice ChangeLink audited with action=delete, force=false");
        }
    }

    /** A new route that changes something must end at the Kafka port, at the registry's log or in a line of its own. */
    @Test
    void eachRouteThatMayChangeSomethingHasItsPlaceInTheAuditLog() throws Exception {
        String v3 = "/v3/clusters/\\{cluster_id}";
        String byTheBroker = v3
                + "/(topics(/\\{\\w+})?|acls(:batch)?|(topics/\\{\\w+}/|brokers/\\{\\w+}/|broker-|groups/\\{\\w+}/)configs.*|links.*)"
                + "|/console/api/(users.*|acls|quotas|settings|balance/.*|moves.*|topics/\\{topic}/deletion)";
        String byTheirParts =
                "(/contexts/\\{context})?(/(subjects|config|mode)(/.*)?)?|/connector(s|-standby).*|/admin/loggers/.*"
                        + "|/tier/(restores|take-overs|repairs|flushes)";
        String recordsAndGroups =
                v3 + "/(topics/\\{\\w+}/records.*|(consumer|share)-groups/.*)|/(topics|consumers)/.*|/scheduled.*"
                        + "|/console/api/(group.*|topics/\\{topic}/(records|send-back)|transactions/abort)";
        String changingNoneOfThese =
                "(/contexts/\\{context})?/compatibility/.*|/connector-plugins/.*|/tier/checks|/checks.*"
                        + "|.*:ticket|/streams/.*|/console/(api/elections|sign-in|sign-out)";

        List<String> changing = body(call(1, "GET", "/openapi.json", "", ALICE)).path("paths").properties().stream()
                .filter(path -> Stream.of("post", "put", "patch", "delete").anyMatch(path.getValue()::has))
                .map(Map.Entry::getKey)
                .toList();

        assertThat(changing)
                .isNotEmpty()
                .filteredOn(path -> Stream.of(byTheBroker, byTheirParts, recordsAndGroups, changingNoneOfThese)
                        .noneMatch(path::matches))
                .isEmpty();
    }

    private static void change(int status, String method, String path, String body) throws Exception {
        HttpResponse<String> answer = call(1, method, path, json(body), ALICE);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    }

    private static void produce(String topic, String value) throws Exception {
        String record = json("{'value':{'type':'STRING','data':'" + value + "'}}");
        HttpResponse<String> sent = call(1, "POST", cluster + "/topics/" + topic + "/records", record, "Bearer t0ken");
        assertThat(body(sent).path("error_code").asInt()).as(sent.body()).isEqualTo(200);
    }

    private static List<String> values(int node, String member, int count) throws Exception {
        List<String> values = new ArrayList<>();
        while (values.size() < count) {
            HttpResponse<String> records = call(node, "GET", member + "/records?timeout_ms=10000", "", ALICE);
            assertThat(records.statusCode()).as(records.body()).isEqualTo(200);
            body(records)
                    .path("data")
                    .forEach(record -> values.add(record.at("/value/data").asText()));
        }
        return values;
    }

    private static HttpResponse<String> call(int node, String method, String path, String body, String authorization)
            throws Exception {
        URI uri = URI.create(nodes.httpUrl(node).replace("http://", "https://") + path);
        HttpRequest.Builder request = HttpRequest.newBuilder(uri)
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                .header("Content-Type", RestClient.JSON)
                .header("Authorization", authorization);
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static JsonNode body(HttpResponse<String> answer) {
        return RestClient.parse(answer.body());
    }
}
