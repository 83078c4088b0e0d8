package io.ottla.integration.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.limits.conventions.LetterTopic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every HTTP service checks the rights of its caller. */
@Tag("system")
@Tag("part:security")
class HttpRightsTest extends SecuredHttpNodes {
    @Test
    void creatingATopicNeedsNoRightToDescribeIt() throws Exception {
        grantCarol("TOPIC", "c-new", "CREATE");
        awaitMetadataOnBothNodes();

        assertThat(expect(201, "carol", "POST " + v3 + "/topics", "{'topic_name':'c-new','partitions_count':2}"))
                .contains("\"partitions_count\":2", "\"replication_factor\":0");
        expect(403, "carol", "GET " + v3 + "/topics/c-new", "");
    }

    @Test
    void aContractHoldsForAWriterWhoMayNotReadItsSubject() throws Exception {
        expect(
                200,
                "admin",
                "POST /subjects/counts/versions",
                "{'schemaType':'JSON','schema':'{\\'type\\':\\'integer\\'}'}");
        expect(
                201,
                "admin",
                "POST " + v3 + "/topics",
                "{'topic_name':'a-bound','partitions_count':1,'configs':["
                        + "{'name':'ottla.schema.validation.json.subject','value':'counts'},{'name':'ottla.schema.validation.mode','value':'count'}]}");
        produce("alice", "a-bound", RECORD);
        soon().untilAsserted(
                        () -> assertThat(send(1, "admin", "GET /metrics", "").body()
                                        + send(2, "admin", "GET /metrics", "").body())
                                .contains("{cause=\"content\",mode=\"count\",topic=\"a-bound\"}"));
        expect(
                204,
                "admin",
                "PUT " + v3 + "/topics/a-bound/configs/ottla.schema.validation.mode",
                "{'value':'refuse'}");
        soon().until(
                        () -> send(1, "alice", "POST " + v3 + "/topics/a-bound/records", RECORD)
                                .body(),
                        body -> body.contains("subject counts"));
        produce("alice", "a-bound", "{'value':{'type':'JSON','data':7}}");
    }

    @Test
    void deadLettersAreReadOnlyWithTheRightsOnTheirGroupAndTheirTopic() throws Exception {
        expect(201, "admin", "POST " + v3 + "/topics", "{'topic_name':'a-failing','partitions_count':1}");
        awaitMetadataOnBothNodes();
        produce("alice", "a-failing", RECORD);
        String group = v3 + "/share-groups/a-failers";
        String receipt = soon().until(
                        () -> new ObjectMapper()
                                .readTree(send(
                                                1,
                                                "alice",
                                                "GET " + group + "/topics/a-failing/records?timeout_ms=1000",
                                                "")
                                        .body())
                                .at("/data/0/receipt")
                                .asText(),
                        found -> !found.isEmpty());
        expect(200, "alice", "POST " + group + "/receipts/" + receipt + "/reject", "");
        String letters = new LetterTopic("a-failers", "a-failing").name();
        assertThat(expect(200, "alice", "GET " + group + "/topics/a-failing", ""))
                .contains(letters);
        List<String> reads = List.of(
                v3 + "/topics/" + letters + "/records?from=beginning&live=false",
                "/console/api/topics/" + letters + "/records");
        for (String read : reads) {
            soon().until(() -> send(1, "alice", "GET " + read, "").body(), body -> body.contains("hello"));
        }

        grantCarol("TOPIC", letters, "ALL");
        grantCarol("TOPIC", "a-failing", "READ");
        grantCarol("GROUP", "c-fixers", "READ");
        awaitMetadataOnBothNodes();
        String asQueue = v3 + "/share-groups/c-fixers/topics/" + letters + "/records?timeout_ms=1000";
        expect(403, "carol", "GET " + asQueue, "");
        for (String read : reads) {
            expect(403, "carol", "GET " + read, "");
        }

        grantCarol("GROUP", "a-failers", "READ");

        soon().until(() -> send(1, "carol", "GET " + asQueue, "").body(), body -> body.contains("hello"));
    }

    @Test
    void onlyHealthIsOpenWithoutALogin() throws Exception {
        assertThat(status(client, request(1, "/health/live"))).isEqualTo(200);
        assertThat(status(client, request(1, "/topics"))).isEqualTo(401);
        assertThat(status(client, request(1, "/topics").header("Authorization", basic("admin:wrong"))))
                .isEqualTo(401);
        assertThat(status(client, request(1, "/topics").header("Authorization", "Bearer a.b.c")))
                .isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource({"alice,200", "bob,403"})
    void tokensAndCertificatesNameTheSameUsers(String user, int expected, @TempDir Path folder) throws Exception {
        String path = "/subjects/a-value/versions";
        String token = SecuredListeners.signedToken(issuer, user, "kafka");
        assertThat(status(client, request(1, path).header("Authorization", "Bearer " + token)))
                .isEqualTo(expected);
        Path key = clientAuthority.issue(folder.resolve(user), user, List.of("127.0.0.1"));
        assertThat(status(
                        client(authority, Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", key.toString())),
                        request(1, path)))
                .isEqualTo(expected);
    }

    @Test
    void theProxyActsAsItsCaller() throws Exception {
        String topic = v3 + "/topics/a-orders";
        assertThat(expect(200, "alice", "GET /topics", "")).contains("a-orders");
        assertThat(expect(200, "bob", "GET /topics", "")).isEqualTo("[]");
        expect(200, "alice", "GET " + topic + "/records?live=false", "");
        expect(403, "bob", "GET " + topic + "/records?live=false", "");
        expect(403, "bob", "POST " + topic + "/records", RECORD);
        expect(403, "bob", "POST /topics/a-orders", "{}");
        expect(403, "bob", "DELETE " + topic, "");
        expect(403, "alice", "POST " + v3 + "/acls", acl("TOPIC", "b-"));
    }

    @Test
    void aConsumerBelongsToItsCreatorOnEveryNode() throws Exception {
        String instance = "/consumers/a-group/instances/one";
        expect(403, "bob", "POST /consumers/a-group", "{}");
        eventually(2, "alice", "POST /consumers/a-group", "{'name':'one','auto.offset.reset':'earliest'}");
        expect(404, "bob", "GET " + instance + "/records", "");
        expect(404, "admin", "DELETE " + instance, "");
        expect(204, "alice", "POST " + instance + "/subscription", "{'topics':['a-orders']}");
        soon().until(() ->
                send(1, "alice", "GET " + instance + "/records", "").body().contains("aGVsbG8="));
        expect(204, "alice", "DELETE " + instance, "");
    }

    /** Python's urllib reads the body and leaves the closing message of TLS unread, so its kernel resets the connection. */
    @Test
    void aClientWithOneTlsConnectionPerReadMakesProgress() throws Exception {
        expect(201, "admin", "POST " + v3 + "/topics", "{'topic_name':'a-single','partitions_count':1}");
        awaitMetadataOnBothNodes();
        String member = v3 + "/consumer-groups/a-single/members";
        expect(
                201,
                "alice",
                "POST " + member,
                "{'member_name':'m','topics':['a-single'],'auto_offset_reset':'earliest'}");
        for (int offset = 0; offset < 4; offset++) {
            produce("alice", "a-single", RECORD);
            String records = soon().until(() -> readAndReset(member + "/m/records"), text -> text.contains("hello"));
            assertThat(records).containsOnlyOnce("\"offset\":").contains("\"offset\":" + offset);
        }
    }

    private static String readAndReset(String path) throws IOException {
        URI node = URI.create(cluster.httpUrl(1));
        try (Socket raw = new Socket(node.getHost(), node.getPort())) {
            raw.setSoLinger(true, 0);
            Socket tls =
                    client.sslContext().getSocketFactory().createSocket(raw, node.getHost(), node.getPort(), false);
            String request =
                    "GET %s?value_format=string HTTP/1.1\r\nHost: %s\r\nAuthorization: %s\r\nConnection: close\r\n\r\n";
            tls.getOutputStream()
                    .write(request.formatted(path, node.getAuthority(), basic("alice:secret"))
                            .getBytes(UTF_8));
            StringBuilder text = new StringBuilder();
            while (!text.toString().matches("(?s).*\r\n\r\n.*]}")) {
                int next = tls.getInputStream().read();
                assertThat(next).as("%s", text).isNotNegative();
                text.append((char) next);
            }
            return text.toString();
        }
    }

    @Test
    void aLeaseNeedsRightsAndBelongsToItsWorkersUser() throws Exception {
        String group = v3 + "/share-groups/a-workers";
        String lease = "GET " + group + "/topics/a-jobs/records?timeout_ms=0";
        expect(201, "admin", "POST " + v3 + "/topics", "{'topic_name':'a-jobs','partitions_count':1}");
        awaitMetadataOnBothNodes();
        assertThat(expect(403, "bob", lease, "")).contains("READ on group a-workers");
        assertThat(expect(403, "alice", lease.replace("a-jobs", "b-jobs"), "")).contains("READ on topic b-jobs");

        // A new group starts at the end of a partition, when it first fetches from it.
        eventually(2, "alice", lease, "");
        produce("alice", "a-jobs", RECORD);
        String leased = soon().until(() -> eventually(2, "alice", lease, ""), body -> body.contains("receipt"));
        String accept = "POST " + group + "/receipts/"
                + new ObjectMapper().readTree(leased).at("/data/0/receipt").asText() + "/accept";

        assertThat(expect(400, "admin", accept, "")).contains("did not give it to User:admin");
        expect(200, "alice", accept, "");
    }

    /** A call that another node passes on has another address too. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs a second loopback address")
    void aStreamIsDrainedByItsUserFromAnyAddress() throws Exception {
        String group = v3 + "/share-groups/a-drained";
        String records = group + "/topics/a-drained/records";
        expect(201, "admin", "POST " + v3 + "/topics", "{'topic_name':'a-drained','partitions_count':1}");
        awaitMetadataOnBothNodes();
        eventually(1, "alice", "GET " + records + "?timeout_ms=0", "");
        HttpResponse<Stream<String>> stream = client.send(
                request(1, records)
                        .headers("Authorization", basic("alice:secret"), "Accept", "text/event-stream")
                        .build(),
                HttpResponse.BodyHandlers.ofLines());
        String drain = group + "/streams/"
                + stream.headers().firstValue("Ottla-Stream-Id").orElseThrow() + "/drain";
        expect(404, "admin", "POST " + drain, "");

        URI node = URI.create(cluster.httpUrl(1));
        try (Socket tls = client.sslContext()
                .getSocketFactory()
                .createSocket(node.getHost(), node.getPort(), InetAddress.getByName("127.0.0.2"), 0)) {
            tls.setSoTimeout((int) LIMIT.toMillis());
            tls.getOutputStream()
                    .write("POST %s HTTP/1.1\r\nHost: %s\r\nAuthorization: %s\r\nContent-Length: 0\r\n\r\n"
                            .formatted(drain, node.getAuthority(), basic("alice:secret"))
                            .getBytes(UTF_8));
            assertThat(new String(tls.getInputStream().readNBytes(12), UTF_8)).isEqualTo("HTTP/1.1 200");
        }

        assertThat(CompletableFuture.supplyAsync(() -> stream.body().toList()).get(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .noneMatch(line -> line.contains("error"));
    }

    @Test
    void aVerdictNeedsTheRightsThatItsWorkerHasNow() throws Exception {
        String group = v3 + "/share-groups/revoked";
        String lease = "GET " + group + "/topics/a-revoked/records?timeout_ms=0";
        expect(201, "admin", "POST " + v3 + "/topics", "{'topic_name':'a-revoked','partitions_count':1}");
        grantCarol("GROUP", "revoked", "READ");
        grantCarol("TOPIC", "a-revoked", "READ");
        awaitMetadataOnBothNodes();
        eventually(2, "carol", lease, "");
        produce("alice", "a-revoked", RECORD);
        String leased = soon().until(() -> eventually(2, "carol", lease, ""), body -> body.contains("receipt"));
        String receipt =
                new ObjectMapper().readTree(leased).at("/data/0/receipt").asText();

        expect(
                200,
                "admin",
                "DELETE " + v3
                        + "/acls?resource_type=TOPIC&resource_name=a-revoked&pattern_type=LITERAL&operation=READ&permission=ALLOW",
                "");
        awaitMetadataOnBothNodes();

        expect(403, "carol", "POST " + group + "/receipts/" + receipt + "/accept", "");
    }

    @Test
    void subjectsFollowTheirAcls() throws Exception {
        expect(200, "alice", "GET /schemas/ids/1", "");
        for (String list : List.of("/subjects", "/schemas", "/schemas/ids/1/subjects")) {
            assertThat(expect(200, "alice", "GET " + list, "")).contains("a-value");
            assertThat(expect(200, "bob", "GET " + list, "")).isEqualTo("[]");
        }
        for (String call : List.of(
                "GET /schemas/ids/1", "GET /schemas/ids/1/schema", "DELETE /subjects/a-value", "GET /config/a-value")) {
            expect(403, "bob", call, "");
        }
        expect(403, "alice", "POST /subjects/b-value/versions", SCHEMA);
        expect(403, "alice", "POST /contexts/other/subjects/a-value/versions", SCHEMA);
        expect(200, "alice", "PUT /config/a-value", "{'compatibility':'NONE'}");
        expect(403, "alice", "PUT /config", "{'compatibility':'NONE'}");
        expect(403, "alice", "PUT /config/a-alias", "{'alias':'b-value'}");
    }

    @Test
    void producingRegistersNoSchemaWithoutTheRight() throws Exception {
        String record = "{'value':{'type':'AVRO','subject':'b-value','schema':'\\'int\\'','data':1}}";
        assertThat(send(1, "alice", "POST " + v3 + "/topics/a-orders/records", record)
                        .body())
                .contains("WRITE on subject b-value");
    }

    @Test
    void metricsAndConnectNeedRightsOnTheCluster() throws Exception {
        for (String call : List.of("GET /metrics", "GET /connectors")) {
            expect(403, "alice", call, "");
            assertThat(send(1, "admin", call, "").statusCode()).isNotIn(401, 403);
        }
        expect(403, "alice", "POST /connectors", "{}");
    }

    @Test
    void aMissingSubjectRightSkipsNoRecord() throws Exception {
        String instance = "/consumers/c-group/instances/one";
        grantCarol("TOPIC", "c-avro", "READ");
        grantCarol("GROUP", "c-group", "READ");
        expect(201, "admin", "POST " + v3 + "/topics", "{'topic_name':'c-avro','partitions_count':1}");
        awaitMetadataOnBothNodes();
        produce("admin", "c-avro", "{'value':{'type':'AVRO','schema':'\\'long\\'','data':7}}");
        eventually(
                1, "carol", "POST /consumers/c-group", "{'name':'one','format':'avro','auto.offset.reset':'earliest'}");
        expect(204, "carol", "POST " + instance + "/subscription", "{'topics':['c-avro']}");

        for (int poll = 0; poll < 3; poll++) {
            awaitBody("carol", "GET " + instance + "/records", "READ on a subject");
        }
        grantCarol("TOPIC", "subject:c-avro-value", "READ");

        awaitBody("carol", "GET " + instance + "/records", "\"offset\":0");
    }

    @Test
    void rightsOnOneSubjectChangeNoOther() throws Exception {
        expect(403, "alice", "PUT /mode/a-mode", "{'mode':'import'}");
        expect(200, "alice", "PUT /mode/a-mode", "{'mode':'READONLY'}");

        expect(200, "admin", "PUT /config/a-link", "{'alias':'b-target'}");
        expect(403, "alice", "POST /subjects/a-link/versions", SCHEMA);
        expect(403, "alice", "POST /compatibility/subjects/a-link/versions?verbose=true", SCHEMA);
        String foreign = SCHEMA.replace("}", ",'references':[{'name':'n','subject':'b-value','version':1}]}");
        expect(403, "alice", "POST /compatibility/subjects/a-value/versions/1", foreign);
        expect(200, "alice", "POST /subjects/a-value", SCHEMA);
        expect(403, "alice", "POST /subjects/a-value", foreign);
        expect(404, "alice", "POST /subjects/a-absent", foreign);
        expect(403, "alice", "POST /subjects/a-value/versions", foreign);
        String record = "{'value':{'type':'AVRO','subject':'a-link','schema':'\\'int\\'','data':1}}";
        assertThat(send(1, "alice", "POST " + v3 + "/topics/a-orders/records", record)
                        .body())
                .contains("WRITE on subject b-target");
        expect(404, "admin", "GET /subjects/b-target/versions", "");
    }

    @Test
    void aConnectorRunsAsTheCallerWhoLastConfiguredIt() throws Exception {
        grant("dave", "CLUSTER", "kafka-cluster", "ALTER");
        // An idempotent producer needs WRITE on some topic before it can start.
        grant("dave", "TOPIC", "d-other", "WRITE");
        expect(201, "admin", "POST " + v3 + "/acls", acl("TOPIC", "_ottla-connect-"));
        expect(201, "admin", "POST " + v3 + "/topics", "{'topic_name':'a-greetings','partitions_count':1}");
        awaitMetadataOnBothNodes();
        String config = "{'connector.class':'" + GreetingSource.class.getName()
                + "','value.converter':'io.confluent.connect.avro.AvroConverter'}";
        soon().untilAsserted(() -> assertThat(send(1, "dave", "PUT /connectors/greeter/config", config)
                        .body())
                .contains("\"tasks\""));
        // The Connect user, Alice, may use both the subject and the topic.
        String status = "GET /connectors/greeter/status";
        awaitBody("dave", status, "User:dave is not authorized");
        grant("dave", "TOPIC", "subject:a-greetings-value", "WRITE");
        awaitBody("dave", status, "TopicAuthorizationException");
        assertThat(expect(200, "admin", "PUT /connectors/greeter/config", config))
                .doesNotContain("ottla.owner");

        awaitBody("admin", "GET /connectors/greeter/offsets", "greeted");
        grantCarol("CLUSTER", "kafka-cluster", "DESCRIBE");
        eventually(1, "carol", "GET /connectors/greeter/status", "");
        assertThat(expect(403, "carol", "GET /connectors/greeter/offsets", "")).contains("ALTER on cluster");
        awaitBody(
                "alice",
                "GET " + v3 + "/topics/a-greetings/records?from=beginning&live=false&value_format=AVRO",
                "hello");
        awaitBody("admin", "GET /connectors/greeter/topics", "a-greetings");
        assertThat(expect(200, "dave", "GET /connectors/greeter/topics", "")).doesNotContain("a-greetings");
        for (String store : List.of("configs", "configs-placement", "status")) {
            expect(403, "alice", "POST " + v3 + "/topics/_ottla-connect-" + store + "/records", RECORD);
        }
        expect(204, "admin", "DELETE /connectors/greeter", "");
    }

    @Test
    void aMonitoringUserSeesNoConnectorConfiguration() throws Exception {
        grantCarol("CLUSTER", "kafka-cluster", "DESCRIBE");
        eventually(1, "carol", "GET /connectors?expand=status", "");

        for (String path : List.of("?expand=info", "/any", "/any/config", "/any/tasks")) {
            expect(403, "carol", "GET /connectors" + path, "");
        }
    }

    @Test
    void aMonitoringUserSeesASinksOffsetsOnlyForTopicsThatItMayDescribe() throws Exception {
        grantCarol("CLUSTER", "kafka-cluster", "DESCRIBE");
        grantCarol("TOPIC", "c-shown", "DESCRIBE");
        String config = "{'connector.class':'" + DiscardingSink.class.getName() + "','topics':'c-shown,a-orders'}";
        soon().until(
                        () -> send(
                                        1,
                                        "admin",
                                        "POST /connectors",
                                        "{'name':'drain','initial_state':'STOPPED','config':" + config + "}")
                                .statusCode(),
                        status -> status == 201 || status == 409);
        expect(201, "admin", "POST " + v3 + "/topics", "{'topic_name':'c-shown','partitions_count':1}");
        awaitMetadataOnBothNodes();
        String offset = "{'partition':{'kafka_topic':'%s','kafka_partition':0},'offset':{'kafka_offset':0}}";
        eventually(
                1,
                "admin",
                "PATCH /connectors/drain/offsets",
                "{'offsets':[" + offset.formatted("c-shown") + "," + offset.formatted("a-orders") + "]}");

        assertThat(expect(200, "admin", "GET /connectors/drain/offsets", "")).contains("c-shown", "a-orders");
        assertThat(expect(200, "carol", "GET /connectors/drain/offsets", ""))
                .contains("c-shown")
                .doesNotContain("a-orders");
        expect(204, "admin", "DELETE /connectors/drain", "");
    }
}
