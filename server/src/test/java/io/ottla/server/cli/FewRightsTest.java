package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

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
