package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.SmallClusters;
import io.ottla.integration.rest.RestClient;
import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node without ACLs. Its HTTP port has logins, and anybody may write Connect's config topic through its Kafka port. */
@Tag("system")
@Tag("part:security")
class SignedConnectorsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final String SINK = "'connector.class':'" + DiscardingSink.class.getName() + "','topics':'orders'";
    private static final ScramMechanism SCRAM = ScramMechanism.SCRAM_SHA_512;

    private static OttlaCluster cluster;
    private static RestClient http;

    @BeforeAll
    static void start() throws Exception {
        cluster = SmallClusters.builder()
                .set("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0")
                .set("sasl.enabled.mechanisms", SCRAM.mechanismName())
                .set("ottla.connect.offset.flush.interval.ms", "200")
                .set("ottla.connect.value.converter", "org.apache.kafka.connect.storage.StringConverter")
                .topic("orders", 1)
                .start();
        http = new RestClient(cluster.httpUrl());
        for (String user : List.of("ops", "dave")) {
            alter(new UserScramCredentialUpsertion(user, new ScramCredentialInfo(SCRAM, 4096), "secret"));
        }
        cluster.send("orders", null, "first");
        submit("ops", "honest");
        awaitText("honest/offsets", "\"kafka_offset\":1");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aRecordInTheConfigTopicStartsNoConnectorUntilAnOperatorTakesItOver() {
        String record = "{'properties':{'name':'forged'," + SINK + "}}";
        cluster.send("_ottla-connect-configs", "connector-forged", record.replace('\'', '"'));

        assertThat(awaitText("forged/status", "did not come through this cluster's API"))
                .contains("FAILED", "\"tasks\":[]");
        assertThat(http.get("/connectors/forged/offsets", as("ops")).status()).isEqualTo(409);

        submit("ops", "forged");
        awaitText("forged/offsets", "\"kafka_offset\":");
    }

    @Test
    void aPluginIsDescribedWithoutASignature() {
        RestClient.Answer answer = http.get("/connector-plugins/StringConverter/config", as("ops"));

        assertThat(answer.raw().body()).contains("converter.encoding");
    }

    @Test
    void aDeletedUsersConnectorStopsAndKeepsItsSettingsAndOffsets() throws Exception {
        submit("dave", "daves");
        awaitText("daves/offsets", "\"kafka_offset\":1");

        alter(new UserScramCredentialDeletion("dave", SCRAM));
        awaitText("daves/tasks/0/status", "its user 'dave' was deleted");
        await().atMost(PATIENCE).until(() -> membersOf("connect-daves") == 0);
        cluster.send("orders", null, "second");
        awaitText("honest/offsets", "\"kafka_offset\":2");

        assertThat(awaitText("daves/offsets", "kafka_offset")).contains("\"kafka_offset\":1");
        assertThat(awaitText("daves/config", "orders")).doesNotContain("ottla.owner");
        submit("ops", "daves");
        awaitText("daves/offsets", "\"kafka_offset\":2");
    }

    private static void submit(String user, String name) {
        String config = ("{" + SINK + "}").replace('\'', '"');
        await().atMost(PATIENCE).untilAsserted(() -> {
            RestClient.Answer answer = http.send("PUT", "/connectors/" + name + "/config", config, as(user));
            assertThat(answer.status()).as(answer.raw().body()).isLessThan(300);
        });
    }

    private static String awaitText(String path, String text) {
        return await().atMost(PATIENCE)
                .until(() -> http.get("/connectors/" + path, as("ops")).raw().body(), body -> body.contains(text));
    }

    private static String[] as(String user) {
        return new String[] {
            "Authorization", SecuredHttpNodes.basic(user + ":secret"), "Content-Type", "application/json"
        };
    }

    private static void alter(UserScramCredentialAlteration change) throws Exception {
        try (Admin admin = admin()) {
            admin.alterUserScramCredentials(List.of(change)).all().get();
        }
    }

    private static long membersOf(String group) throws Exception {
        try (Admin admin = admin()) {
            return admin.describeConsumerGroups(List.of(group))
                    .all()
                    .get()
                    .get(group)
                    .members()
                    .size();
        }
    }

    private static Admin admin() {
        return Admin.create(Map.<String, Object>of("bootstrap.servers", cluster.listener("PLAINTEXT")));
    }
}
