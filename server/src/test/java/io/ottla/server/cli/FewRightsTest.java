package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.server.Node;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.SecureDefaults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A missing right is not taken for a missing thing, and leaves no change half done. */
@Tag("nodes")
@Tag("part:security")
class FewRightsTest {
    @TempDir
    static Path folder;

    private static OnNode cluster;

    /** The caller may read orders, describe payments, and do nothing with audit and the subject orders-value. */
    @BeforeAll
    static void start() throws IOException {
        Map<String, String> acls =
                Map.of("authorizer.class.name", SecureDefaults.AUTHORIZER, "allow.everyone.if.no.acl.found", "true");
        cluster = new OnNode(
                Node.start(NodeOptions.dev(folder.resolve("node")).onFreePorts().withSettings(acls)), folder);
        for (String topic : List.of("orders", "payments", "audit")) {
            cluster.run(0, "produce " + topic + " --file " + cluster.file("a\nb\n"));
        }
        cluster.run(
                0,
                "group reset billing --topic orders --topic payments --topic audit --to-latest --execute --undo-file "
                        + folder.resolve("first"));
        cluster.run(0, "schema register orders-value " + cluster.file("\"long\""));
        cluster.run(0, "acl add --user * --topic orders --operation read --operation write");
        cluster.run(0, "acl add --user * --topic payments --operation describe");
        cluster.run(0, "acl add --user * --topic audit --topic subject:orders-value --operation all --deny");
    }

    @AfterAll
    static void stop() {
        cluster.node().close();
    }

    @Test
    void aResetChangesAllItsTopicsOrNone() {
        Path undo = folder.resolve("undo");
        String reset = "group reset billing --all-topics --to-earliest";

        assertThat(cluster.run(1, reset + " --execute --undo-file " + undo).err())
                .contains("READ on payments", "no offset was changed");

        assertThat(undo).doesNotExist();
        assertThat(cluster.run(0, "group describe billing").out()).containsPattern("orders +0 +2 ");
    }

    @Test
    void plansAndReportsSayWhatRightsLeaveOut() throws Exception {
        assertThat(cluster.run(0, "group reset billing --all-topics --to-earliest")
                        .err())
                .contains("READ on payments", "ACLs may hide");
        assertThat(cluster.http("GET", "/console/api/group/reset-plan?group=billing&to=beginning", "")
                        .path("warnings")
                        .toString())
                .contains("READ on payments", "ACLs may hide");
        assertThat(cluster.run(0, "group describe billing").err()).contains("ACLs may hide");
        assertThat(cluster.run(0, "group reset billing --topic orders --to-earliest")
                        .err())
                .doesNotContain("READ", "ACLs");
    }

    @Test
    void anUndoChangesAllItsTopicsOrNone() throws IOException {
        Path undo = cluster.file("""
                {"group":"undone","offsets":[{"topic":"orders","partition":0,"committedOffset":1},
                {"topic":"payments","partition":0,"committedOffset":1}]}""");

        assertThat(cluster.run(1, "group undo --execute " + undo).err()).contains("READ on payments");

        assertThat(cluster.run(0, "group list").out()).doesNotContain("undone");
    }

    @Test
    void aQueuesKeysAndLettersNeedTheRightToReadItsTopic() throws Exception {
        cluster.run(0, "setting set --group mailers ottla.share.order=key");
        cluster.run(0, "produce mails --key-separator : --file " + cluster.file("ann:1\nann:2\nann:3\n"));
        String group = "/v3/clusters/"
                + cluster.http("GET", "/v3/clusters", "")
                        .at("/data/0/cluster_id")
                        .asText() + "/share-groups/mailers";
        String receipt = cluster.http("GET", group + "/topics/mails/records", "")
                .at("/data/0/receipt")
                .asText();
        cluster.http("POST", group + "/receipts/" + receipt + "/reject?reason=bounced", "");
        await().untilAsserted(() -> assertThat(
                        cluster.run(0, "group describe mailers").out())
                .contains("Waiting for their key: 1; 1 behind 'ann' at offset 1", "Open dead letters of mails: 1"));
        assertThat(cluster.run(0, "group redrive mailers --key ann --reason bounce --from 1h --job mails:0")
                        .out())
                .containsPattern("mails:0:0 .* ann +bounced")
                .contains("Would redrive 1 of 1 open dead letter.");
        assertThat(cluster.run(0, "group redrive mailers --until 1h --execute").out())
                .contains("Redrove 0 of 1");
        assertThat(cluster.run(2, "group redrive mailers --job mails-0:x").err())
                .contains("names no job");

        cluster.run(0, "acl add --user * --topic mails --operation describe");

        await().untilAsserted(() -> assertThat(
                        cluster.run(0, "group describe mailers").out())
                .contains("Waiting for their key: 1")
                .doesNotContain("'ann'"));
        assertThat(cluster.run(1, "group redrive mailers --dismiss --execute").err())
                .contains("access denied", "dlq.mailers.mails");
        assertThat(cluster.http("GET", "/console/api/group/redrive-plan?group=mailers", "")
                        .toString())
                .doesNotContain("bounced");
        assertThat(cluster.http("GET", group + "/topics/mails", "")
                        .path("dead_letters")
                        .asInt())
                .isOne();
    }

    @Test
    void aTopicIsDescribedWithoutItsSettings() {
        CapturedCli described = cluster.run(0, "topic describe orders");

        assertThat(described.out()).contains("2 records", "PARTITION");
        assertThat(described.err()).contains("DESCRIBE_CONFIGS");
    }

    @Test
    void aDeniedSubjectIsNotCalledMissing() throws Exception {
        assertThat(cluster.run(1, "produce orders --schema").err())
                .contains("orders-value", "acl add")
                .doesNotContain("register a schema");
        assertThat(cluster.http("GET", "/console/api/sample?subject=orders-value", "")
                        .path("denied")
                        .asBoolean())
                .isTrue();
        assertThat(cluster.http("GET", "/console/api/sample?subject=other", "")
                        .path("denied")
                        .asBoolean())
                .isFalse();
    }
}
