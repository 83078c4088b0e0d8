package io.ottla.integration.console;

import static io.ottla.integration.console.ConsoleApiNode.API;
import static io.ottla.integration.console.ConsoleApiNode.LIMIT;
import static io.ottla.integration.console.ConsoleApiNode.call;
import static io.ottla.integration.console.ConsoleApiNode.get;
import static io.ottla.integration.console.ConsoleApiNode.request;
import static io.ottla.integration.console.ConsoleApiNode.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The console's endpoints on one node with ACLs: its page, lists, rights and refusals, and the cases of records and groups. */
@Tag("nodes")
@Tag("part:http")
class ConsoleApiTest {
    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        ConsoleApiNode.start(folder);
    }

    @AfterAll
    static void stop() {
        ConsoleApiNode.stop();
    }

    @Nested
    class Records extends ConsoleRecordCases {}

    @Nested
    class Groups extends ConsoleGroupCases {}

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
    void listsRecordCountsAndOnlyThePoliciesThatTheCallerMaySee() throws Exception {
        long records = get("topics/orders/use").path("records").asLong();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(get("topics?search=orders")
                                .at("/data/0/records")
                                .asLong())
                        .isPositive()
                        .isEqualTo(records));
        assertThat(get("topics?sort=records").findValues("records").stream().map(JsonNode::asLong))
                .isSortedAccordingTo(Comparator.reverseOrder());
        assertThat(get("topics/orders").at("/summary/cleanup_policy").asText()).isEqualTo("delete");
        String topics = "/v3/clusters/" + get("session").path("cluster_id").asText() + "/topics";
        call(201, "admin", topics, "{'topic_name':'_kept','configs':[{'name':'cleanup.policy','value':'compact'}]}");
        assertThat(get("topics/_kept").at("/summary/cleanup_policy").asText()).isEqualTo("compact");
        assertThat(call(200, "bob", API + "topics", "")
                        .at("/data/0/cleanup_policy")
                        .isNull())
                .isTrue();
    }

    @Test
    void theHistoryHasTheRecordsFromBeforeAnybodyLooked() throws Exception {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(
                                get("overview?history=true").path("history").findValues("records_in"))
                        .anyMatch(rate -> rate.asDouble() > 0));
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

    @Test
    void refusesConditionsThatWouldHoldAThread() throws Exception {
        String search = API + "topics/orders/records?where=a%3D" + "b".repeat(10_000);

        assertThat(call(400, "admin", search, "").path("message").asText()).contains("10000 characters", "ottla tail");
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
}
