package io.ottla.integration.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The console's endpoints on a node with ACLs. Bob may only describe the topic orders and the group billing. */
class ConsoleApiTest {
    private static final String API = "/console/api/";
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final long WRITTEN_AT = System.currentTimeMillis() - 600_000;
    /** A response that lacks a partition, because a stalled leader timed out. */
    private static final Pattern PARTIAL = Pattern.compile("\"end\":null|\"offline\":\\[\\d");

    private static OttlaCluster cluster;
    private static String v3;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Path users = Files.writeString(folder.resolve("users"), "admin: secret\nbob: secret\ncarol: secret\n");
        cluster = SmallClusters.builder()
                .set("ottla.http.basic.users.file", users.toString())
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:admin;User:ANONYMOUS")
                .set("message.max.bytes", "12000000")
                .start();
        v3 = "/v3/clusters/" + get("session").path("cluster_id").asText();
        for (String topic : List.of("orders", "odd", "typed")) {
            call(201, "admin", v3 + "/topics", "{'partitions_count':2,'topic_name':'" + topic + "'}");
        }
        for (String resource : List.of("'TOPIC','resource_name':'orders'", "'GROUP','resource_name':'billing'")) {
            call(
                    201,
                    "admin",
                    v3 + "/acls",
                    "{'resource_type':" + resource + ",'pattern_type':'LITERAL','principal':'User:bob',"
                            + "'host':'*','operation':'DESCRIBE','permission':'ALLOW'}");
        }
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "max.request.size", 12_000_000);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer())) {
            for (int number = 0; number < 10; number++) {
                producer.send(new ProducerRecord<>(
                                "orders",
                                number % 2,
                                WRITTEN_AT + number,
                                "k" + number,
                                ("Order " + number).getBytes(UTF_8)))
                        .get();
            }
            for (byte[] value :
                    List.of(("x".repeat(10_000_000) + "needle").getBytes(UTF_8), new byte[] {-1, -2}, new byte[] {
                        0, 0, 0, 0, 99, 2
                    })) {
                producer.send(new ProducerRecord<>("odd", 0, "k", value)).get();
            }
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void browsersGetThePageWithoutALoginAndProgramsGetJson() throws Exception {
        HttpResponse<String> page = send(request("/").header("Accept", "text/html,*/*;q=0.8"));
        assertThat(page.body()).startsWith("<!doctype html>");
        assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                .startsWith("default-src 'none'")
                .doesNotContain("unsafe");
        assertThat(call(200, "admin", "/", "").isObject()).isTrue();
        assertThat(send(request("/").header("Accept", "text/html, image/gif, image/jpeg, */*; q=0.2"))
                        .statusCode())
                .isEqualTo(401);
        HttpResponse<String> refused = send(request(API + "session").header("X-Requested-With", "ottla-console"));
        assertThat(refused.statusCode()).isEqualTo(401);
        assertThat(refused.headers().allValues("WWW-Authenticate"))
                .noneMatch(challenge -> challenge.startsWith("Basic"));
    }

    @Test
    void pagesFiltersAndSortsTopics() throws Exception {
        assertThat(get("topics?page_size=2&page=9").findValuesAsText("name")).containsExactly("typed");
        assertThat(get("topics?search=ORD").findValuesAsText("name")).containsExactly("orders");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(get("topics?sort=size_bytes")
                                .at("/data/0/size_bytes")
                                .asLong())
                        .isGreaterThan(10_000_000));
        assertThat(get("topics/orders/partitions?page_size=1").findValuesAsText("end"))
                .containsExactly("5");
        assertThat(get("topics/orders/settings").toString())
                .contains("retention.ms", "retain")
                .doesNotContain("<code>");
    }

    @Test
    void searchesWithoutSkippingOrRepeating() throws Exception {
        assertThat(keys("orders", "from=beginning&limit=3")).hasSize(10).doesNotHaveDuplicates();
        assertThat(keys("orders", "from=offset&at=3&partition=1")).containsExactly("k7", "k9");
        assertThat(keys("orders", "from=timestamp&at=" + (WRITTEN_AT + 9))).containsExactly("k9");
        assertThat(keys("orders", "text=order+4")).containsExactly("k4");
        assertThat(keys("orders", "key=k2")).containsExactly("k2");
        assertThat(keys("orders", "from=end")).isEmpty();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(keys("orders", "limit=2")).containsExactly("k9", "k8"));
        assertThat(get("topics/orders/timeline").findValues("value").stream()
                        .mapToLong(JsonNode::asLong)
                        .sum())
                .isEqualTo(10);
    }

    @Test
    void decodesWhatItCanAndExplainsTheRest() throws Exception {
        call(
                200,
                "admin",
                v3 + "/topics/typed/records",
                "{'partition_id':0,'value':{'type':'AVRO','schema':'\\'long\\'','data':9007199254740993}}");
        assertThat(get("topics/typed/partitions/0/records/0").at("/value/text").asText())
                .isEqualTo("9007199254740993");
        String odd = "topics/odd/partitions/0/records/";
        assertThat(get(odd + 0).toString()).contains("\"truncated\":true").hasSizeLessThan(140_000);
        assertThat(keys("odd", "text=needle")).hasSize(1);
        assertThat(get(odd + 1).at("/value/text").asText()).isEqualTo("ff fe");
        assertThat(get(odd + 2).at("/value/problem").asText()).contains("there is no schema 99");
    }

    @Test
    void mergesPartitionsByTimeInBothDirections() throws Exception {
        assertThat(keys("orders", "from=timestamp&limit=3&at=" + (WRITTEN_AT + 4)))
                .containsExactly("k4", "k5", "k6", "k7", "k8", "k9");
        String older = get("topics/orders/records?limit=7").path("older").asText();
        assertThat(get("topics/orders/records?from=older&cursor=" + older).findValuesAsText("offset"))
                .containsExactly("1", "0", "0");
        assertThat(get("topics/odd/records?from=beginning&text=needle&download=csv")
                        .path("text")
                        .asText())
                .hasSizeGreaterThan(10_000_000);
    }

    @Test
    void writesOnlyWhereTheCallerMayAndNotToOttlasOwnTopics() throws Exception {
        call(
                201,
                "admin",
                v3 + "/acls",
                "{'resource_type':'TOPIC','resource_name':'typed','pattern_type':'LITERAL','principal':'User:carol',"
                        + "'host':'*','operation':'ALL','permission':'ALLOW'}");
        String typed = API + "topics/typed/";
        String letter =
                "{'partition':1,'headers':[{'name':'__connect.errors.topic','text':'orders'}],'value':{'text':'failed'}}";
        String place = "{'records':[" + call(200, "carol", typed + "records", letter) + "]}";

        assertThat(call(200, "carol", typed + "send-back", place).toString()).contains("\"sent\":0", "orders");
        call(
                403,
                "carol",
                typed + "records",
                "{'value':{'format':'same'},'source':{'topic':'orders','partition':0,'offset':0}}");
        call(403, "bob", API + "topics/orders/records", "{}");
        call(409, "admin", API + "topics/__consumer_offsets/records", "{}");
        assertThat(call(400, "admin", typed + "records", "{'key':{'format':'long','text':'1.5'}}")
                        .toString())
                .contains("Key: '1.5' is no long");
        assertThat(keys("orders", "from=beginning")).hasSize(10);
    }

    @Test
    void resetsAfterADryRunAndUndoes() throws Exception {
        String offsets = API + "group/offsets?group=billing";
        JsonNode stale = plan("end");
        call(200, "admin", offsets, plan("offset&at=4").toString());
        JsonNode rewind = plan("beginning");
        assertThat(get("group?group=billing").path("lag").asLong()).isEqualTo(2);
        call(409, "admin", offsets, stale.toString());
        call(403, "bob", offsets, rewind.toString());
        call(400, "admin", offsets, "{'changes':[{'topic':'orders','partition':0,'from':4}]}");
        JsonNode undo = call(200, "admin", offsets, rewind.toString()).path("undo");
        assertThat(get("group?group=billing").path("lag").asLong()).isEqualTo(10);
        call(200, "admin", offsets, "{'changes':" + undo + "}");
        assertThat(get("group?group=billing").findValuesAsText("committed")).containsExactly("4", "4");
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(get("groups?search=bill").findValuesAsText("lag")).containsExactly("2");
            assertThat(get("group/lag?group=billing&topic=orders&partition=1").findValuesAsText("value"))
                    .endsWith("1");
        });
    }

    @Test
    void decodesJsonSchemaAndProtobuf() throws Exception {
        Map<String, String> schemas = Map.of(
                "JSONSCHEMA",
                "{\\'type\\':\\'object\\'}",
                "PROTOBUF",
                "syntax = \\'proto3\\'; message Order { string note = 1; }");
        for (Map.Entry<String, String> schema : schemas.entrySet()) {
            String type = schema.getKey();
            JsonNode written = call(
                    200,
                    "admin",
                    v3 + "/topics/typed/records",
                    "{'partition_id':1,'value':{'type':'" + type + "','subject':'" + type + "','schema':'"
                            + schema.getValue() + "','data':{'note':'first'}}}");
            JsonNode value = get("topics/typed/partitions/1/records/" + written.path("offset"))
                    .path("value");
            assertThat(value.path("format").asText()).isEqualToIgnoringCase(type);
            assertThat(value.path("text").asText()).isEqualTo("{\"note\":\"first\"}");
        }
        assertThat(get("overview").path("has_schemas").asBoolean()).isTrue();
    }

    @Test
    void anOpenTransactionDoesNotMoveTheEnd() throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "transactional.id",
                "open",
                "transaction.timeout.ms",
                600_000);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("odd", 1, "k", "pending")).get();
            JsonNode plan = get("group/reset-plan?group=mistyped&topic=odd&partition=1&to=end");
            assertThat(plan.findValuesAsText("to")).containsExactly("1");
            assertThat(plan.path("warnings").toString()).contains("open transaction", "does not exist");
            assertThat(get("topics/odd/partitions").at("/data/1/end").asLong()).isEqualTo(1);
            assertThat(get("topics/odd/records?partition=1").toString())
                    .contains("\"records\":[]", "\"open_transactions\":[1]");
            producer.abortTransaction();
        }
    }

    @Test
    void anUnchangedOffsetKeepsItsMetadata() throws Exception {
        TopicPartition partition = new TopicPartition("orders", 0);
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", "noted");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(5, "note")));
            call(
                    200,
                    "admin",
                    API + "group/offsets?group=noted",
                    get("group/reset-plan?group=noted&topic=orders&to=end").toString());
            assertThat(consumer.committed(Set.of(partition)).values())
                    .extracting(OffsetAndMetadata::metadata)
                    .containsExactly("note");
        }
    }

    @Test
    void refusesToResetAGroupWithMembers() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", "active");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            await().atMost(LIMIT)
                    .until(() -> consumer.poll(Duration.ofMillis(100)).isEmpty()
                            && !consumer.assignment().isEmpty());
            assertThat(get("group?group=active")
                            .at("/members/0/assignment/orders")
                            .toString())
                    .isEqualTo("[0,1]");
            assertThat(get("group?group=active").at("/members/0/host").asText()).isEqualTo("127.0.0.1");
            delete(409, "admin", "group?group=active");
            JsonNode plan = get("group/reset-plan?group=active&topic=orders");
            assertThat(plan.path("refusal").asText()).contains("Stop its consumers");
            call(409, "admin", API + "group/offsets?group=active", plan.toString());
        }
    }

    @Test
    void namesWhatALagHidesAndResetsAllTopicsOfAGroup() throws Exception {
        cluster.createTopic("_cut", 1);
        cluster.send(
                IntStream.range(0, 900)
                        .mapToObj(number -> new ProducerRecord<>("_cut", 0, WRITTEN_AT + number, "k", "v"))
                        .toList(),
                new StringSerializer(),
                new StringSerializer());
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", cluster.bootstrapServers(), "group.id", "wide", "enable.auto.commit", false);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("_cut"));
            await().atMost(LIMIT)
                    .until(() -> consumer.poll(Duration.ofMillis(100)).isEmpty()
                            && !consumer.assignment().isEmpty());
            assertThat(get("group?group=wide").findValuesAsText("note"))
                    .containsExactly("no commit yet, 900 in the log");
            consumer.commitSync(Map.of(
                    new TopicPartition("_cut", 0), new OffsetAndMetadata(100),
                    new TopicPartition("orders", 0), new OffsetAndMetadata(5_000)));
            delete(409, "admin", "group/offsets?group=wide&topic=_cut");
        }
        assertThat(get("topics/_cut/use").toString())
                .contains(
                        "\"records\":900",
                        "\"last_write_ms\":" + (WRITTEN_AT + 899),
                        "[{\"group\":\"wide\",\"lag\":800}]");
        assertThat(call(200, "bob", API + "topics/orders/use", "").toString()).doesNotContain("wide");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(get("group/delay?group=wide")
                                .at("/delay_ms/_cut")
                                .asLong())
                        .isGreaterThan(590_000));

        JsonNode plan = get("topics/_cut/deletion-plan?before=timestamp&at=" + (WRITTEN_AT + 500));
        assertThat(plan.path("loss").asText()).contains("500 records", "wide (400)");
        call(400, "admin", API + "topics/_cut/deletion", "{'cuts':[{'partition':0,'before':-1}]}");
        call(403, "bob", API + "topics/orders/deletion", plan.toString());
        call(200, "admin", API + "topics/_cut/deletion", plan.toString());
        assertThat(get("group?group=wide").findValuesAsText("note"))
                .containsExactly("400 deleted unread", "4,995 beyond the end");

        assertThat(get("group/reset-plan?group=wide&to=end").findValuesAsText("to"))
                .containsExactly("900", "5", "5");
        delete(403, "bob", "group?group=billing");
        delete(200, "admin", "group/offsets?group=wide&topic=_cut");
        assertThat(get("group?group=wide").path("topics").findValuesAsText("topic"))
                .containsExactly("orders");
        delete(200, "admin", "group?group=wide");
        delete(404, "admin", "group?group=wide");
    }

    @Test
    void theQuestionForAMissingGroupIsNoError() throws Exception {
        await().atMost(LIMIT).untilAsserted(() -> {
            call(404, "admin", API + "group?group=missing", "");
            call(404, "admin", v3 + "/topics/missing/configs", "");
            assertThat(get("overview?history=true").path("errors").findValuesAsText("error"))
                    .contains("UNKNOWN_TOPIC_OR_PARTITION");
        });
        assertThat(get("overview?history=true").path("errors").toString())
                .doesNotContain(
                        "Describe\",\"error\":\"GROUP_ID_NOT_FOUND", "DescribeGroups\",\"error\":\"GROUP_ID_NOT_FOUND");
    }

    @Test
    void showsOnlyWhatTheCallerMaySee() throws Exception {
        assertThat(get("session").path("secured").asBoolean()).isTrue();
        assertThat(call(200, "bob", API + "topics?internal=true", "").findValuesAsText("name"))
                .containsExactly("orders");
        assertThat(call(200, "bob", API + "topics/orders", "")
                        .path("operations")
                        .size())
                .isZero();
        assertThat(call(200, "bob", API + "overview?history=true", "").toString())
                .contains("\"nodes\":[]", "\"history\":[]");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(get("overview").path("nodes").findValuesAsText("state"))
                        .containsExactly("up"));
    }

    @ParameterizedTest
    @CsvSource({
        "403,bob,topics/orders/records",
        "403,bob,topics/missing",
        "403,bob,group/lag?group=other",
        "403,bob,group/reset-plan?group=billing&topic=odd",
        "403,admin,node-sample",
        "403,bob,problems",
        "403,bob,topics/orders/deletion-plan",
        "400,admin,topics/_schemas/deletion-plan",
        "400,admin,group/reset-plan?group=missing",
        "400,admin,plain-setting?name=retention.ms&value=7y",
        "404,admin,topics/missing/records",
        "404,admin,topics/orders/partitions/0/records/5",
        "400,admin,topics?page=0",
        "400,admin,topics?sort=colour",
        "400,admin,group",
        "400,admin,topics/orders/records?cursor=0",
        "400,admin,rights?group=a&subject=b",
        "400,admin,topics/orders/records?partition=2",
        "400,admin,topics/orders/records?from=offset"
    })
    void refusesInOneLine(int status, String user, String path) throws Exception {
        assertThat(call(status, user, API + path, "").path("message").asText()).hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({"rights", "rights?group=billing", "rights?subject=orders-value"})
    void listsTheChangesThatACallerMayMake(String path) throws Exception {
        assertThat(get(path).path("operations").toString()).contains("ALTER", "DELETE", "WRITE");
        assertThat(call(200, "bob", API + path, "").path("operations").toString())
                .isEqualTo("[]");
    }

    @Test
    void showsTheBalancersPlanToThoseWhoMayDescribeTheCluster() throws Exception {
        JsonNode plan = get("balance");

        assertThat(plan.path("mode").asText()).isEqualTo("auto");
        assertThat(plan.at("/brokers/0/replicas_after").asInt()).isGreaterThanOrEqualTo(6);
        call(403, "bob", API + "balance", "");
    }

    @Test
    void isDescribedInOpenApi() throws Exception {
        JsonNode document = call(200, "admin", "/openapi.json", "");
        assertThat(List.of(
                        API + "group/offsets",
                        "/connectors/{connector}/pause",
                        "/v3/clusters/{cluster_id}/links",
                        "/streams/applications"))
                .allMatch(path -> document.path("paths").has(path));
        assertThat(document.findValuesAsText("$ref"))
                .allMatch(reference -> document.at(reference.substring(1)).isObject());
    }

    @Test
    void aShareGroupIsResetAndUndoneByThoseWhoMay() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.alterShareGroupOffsets(
                            "packers", Map.of(new TopicPartition("orders", 0), 3L, new TopicPartition("orders", 1), 5L))
                    .all()
                    .get();
        }
        call(403, "bob", API + "group/deliveries?group=packers", "");
        assertThat(get("group/deliveries?group=packers").path("data")).isEmpty();
        assertThat(get("group?group=packers").path("lag").asInt()).isEqualTo(2);

        JsonNode plan = get("group/reset-plan?group=packers&to=beginning");
        assertThat(plan.path("warnings").toString()).contains("delivered anew");
        JsonNode undo = call(200, "admin", API + "group/offsets?group=packers", plan.toString())
                .path("undo");
        assertThat(get("group?group=packers").path("lag").asInt()).isEqualTo(10);
        call(200, "admin", API + "group/offsets?group=packers", "{'changes':" + undo + "}");
        assertThat(get("group?group=packers").path("lag").asInt()).isEqualTo(2);

        delete(200, "admin", "group/offsets?group=packers&topic=orders");
        delete(200, "admin", "group?group=packers");
        call(404, "admin", API + "group?group=packers", "");
    }

    private static JsonNode plan(String to) throws Exception {
        return get("group/reset-plan?group=billing&topic=orders&to=" + to);
    }

    private static List<String> keys(String topic, String query) throws Exception {
        List<String> keys = new ArrayList<>();
        String cursor = "";
        JsonNode step;
        do {
            step = get("topics/" + topic + "/records?" + query + "&cursor=" + cursor);
            step.path("records")
                    .forEach(record -> keys.add(record.at("/key/text").asText()));
            cursor = step.path("cursor").asText();
        } while (step.path("more").asBoolean());
        return keys;
    }

    private static JsonNode get(String path) throws Exception {
        return call(200, "admin", API + path, "");
    }

    private static JsonNode call(int status, String user, String path, String body) throws Exception {
        HttpRequest.Builder request = request(user, path);
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body.replace("'", "\"")));
        }
        HttpResponse<String> response = await().pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .until(
                        () -> send(request),
                        answer -> answer.statusCode() != 503
                                && !PARTIAL.matcher(answer.body()).find());
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(status);
        return new ObjectMapper().readTree(response.body());
    }

    private static void delete(int status, String user, String path) throws Exception {
        HttpResponse<String> response = send(request(user, API + path).DELETE());
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(status);
    }

    private static HttpRequest.Builder request(String user, String path) {
        return request(path)
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8)));
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(cluster.httpUrl() + path)).timeout(LIMIT);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
