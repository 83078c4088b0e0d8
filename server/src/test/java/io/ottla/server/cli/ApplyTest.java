package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.security.FirstUser;
import io.ottla.server.Node;
import io.ottla.server.cli.apply.LocalApply;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.SecureDefaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code export} and {@code apply} on two clusters with ACLs. Each test has names of its own. */
@Tag("nodes")
@Tag("part:cli")
class ApplyTest {
    private static final String SINK = "      connector.class: " + IdleSink.class.getName() + "\n      topics: t0\n";
    private static final int ROUNDS = Boolean.getBoolean("ottla.long") ? 40 : 4;

    @TempDir
    static Path folder;

    private static OnNode first;
    private static OnNode second;

    @BeforeAll
    static void start() throws IOException {
        Files.createDirectory(folder.resolve("plugins"));
        first = start("first", "super.users", "User:ANONYMOUS");
        second = start("second", "super.users", "User:ANONYMOUS");
        Files.writeString(folder.resolve("secret"), "open-sesame\n");
    }

    private static OnNode start(String name, String setting, String value) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "authorizer.class.name",
                SecureDefaults.AUTHORIZER,
                "ottla.cluster.name",
                name,
                "ottla.connect.plugin.path",
                folder.resolve("plugins").toString()));
        settings.put(setting, value);
        return new OnNode(
                Node.start(NodeOptions.dev(folder.resolve(name)).onFreePorts().withSettings(settings)), folder);
    }

    @AfterAll
    static void stop() {
        first.node().close();
        second.node().close();
    }

    private static CapturedCli run(OnNode cluster, int exitCode, String line) {
        return cluster.run(exitCode, line + " --url " + cluster.node().httpUrl());
    }

    /** Returns both output streams. */
    private static String apply(OnNode cluster, int exitCode, String text, String options) throws IOException {
        CapturedCli cli = run(
                cluster,
                exitCode,
                ("apply " + Files.writeString(folder.resolve("a.yaml"), text) + " " + options).strip());
        return cli.out() + cli.err();
    }

    private static String export(OnNode cluster, String options) {
        return run(cluster, 0, ("export " + options).strip()).out();
    }

    @Test
    void anExportGivesAnEmptyClusterAnEqualExportAndAnExecutedPlanIsEmpty() throws IOException {
        String all = "--prune * --yes --execute";
        apply(first, 0, "{}", all);
        for (int round = 0; round < ROUNDS; round++) {
            String files = new GeneratedFiles(new Random(round), round).text();
            apply(first, 0, files, all);
            assertThat(apply(first, 0, files, "--prune * --check")).as(files).contains("Nothing differs.");
            String export = export(first, "");
            assertThat(export)
                    .contains("z" + round + ":", "compatibility: NONE")
                    .doesNotContain("open-sesame");
            String withSecrets = export.replaceAll("\\$\\{env:\\w+}", "\\${file:secret}");
            apply(first, 0, withSecrets, "--prune * --check");

            apply(second, 0, "{}", all);
            assertThat(export(second, "")).isEqualTo("{}\n");
            apply(second, 0, withSecrets, "--execute --yes");

            assertThat(export(second, "")).as(files).isEqualTo(export);
        }
        apply(first, 0, "{}", all);
    }

    @Test
    void theManualsFileGivesWhatTheCommandsShow() throws IOException {
        String files = Files.readString(Path.of("../docs/apply.md"))
                .split("```yaml\n|```\n\nA folder")[1]
                .replace("env:BILLING_PASSWORD", "file:secret");
        Files.writeString(folder.resolve("order.avsc"), "\"long\"");

        assertThat(apply(first, 0, files, ""))
                .startsWith("The cluster is first, at ")
                .contains(
                        "+ topic shop.orders\n+    partitions: 6\n+    retention.ms: 30d\n",
                        "+    password: (hidden)",
                        "add --execute.");
        assertThat(first.run(0, "topic list").out()).doesNotContain("shop.");
        apply(first, 1, files, "--check");
        apply(first, 0, files, "--execute");

        assertThat(first.run(0, "topic describe shop.orders").out()).contains("2592000000");
        assertThat(first.run(0, "acl list --user billing").out())
                .containsPattern("READ +GROUP +billing")
                .containsPattern("DESCRIBE +TOPIC +shop.orders");
        assertThat(first.run(0, "quota list").out()).containsPattern("user=billing +consumer_byte_rate +10485760");
        assertThat(first.run(0, "user list").out()).contains("billing");
        assertThat(first.run(0, "schema compatibility shop.orders-value").out()).contains("FULL");
        assertThat(first.run(0, "setting list --group mailers").out()).contains("45000");
        assertThat(apply(first, 0, files, "--execute")).contains("Nothing differs.", "does not tell them: 1 secret");
        assertThat(export(first, "--prefix shop. --kind topics")).isEqualTo("""
                topics:
                  shop.mails:
                    partitions: 1
                  shop.orders:
                    partitions: 6
                    settings:
                      retention.ms: 30d
                """);

        first.run(0, "topic alter shop.mails --config max.message.bytes=2MiB");
        assertThat(apply(first, 1, files, "--check"))
                .contains("~ topic shop.mails\n-    max.message.bytes: 2MiB\nNot compared");
        first.run(0, "setting unset log.retention.ms --yes");
    }

    @Test
    void aLossNeedsYesAndOnlyPruningDeletes() throws IOException {
        apply(
                first,
                0,
                "topics: {loss.a: {settings: {retention.ms: 30d}}, loss.b: , lost: , loss.app-store-changelog: }",
                "--execute");
        first.run(0, "group reset loss.app --topic lost --to-earliest --execute --undo-file " + folder.resolve("undo"));
        String shorter = "topics: {loss.a: {settings: {retention.ms: 1d}}, loss.c: }";

        assertThat(apply(first, 2, shorter, "--execute"))
                .contains("!    Records older than the new limit", "add --yes");
        assertThat(first.run(0, "topic list").out()).doesNotContain("loss.c");
        apply(first, 0, shorter, "--execute --yes");
        assertThat(apply(first, 2, shorter, "--execute --prune loss."))
                .contains("- topic loss.b\n!    All its records");
        assertThat(apply(first, 2, shorter, "--execute --yes --prune=")).contains("takes a prefix");
        assertThat(first.run(0, "topic list").out()).contains("loss.b");
        apply(first, 0, shorter, "--execute --yes --prune loss.");

        assertThat(first.run(0, "topic list").out())
                .contains("loss.a", "loss.c", "lost", "changelog")
                .doesNotContain("loss.b");
        first.run(0, "group delete loss.app --yes");
    }

    @Test
    void everyRefusalComesBeforeTheFirstChange() throws IOException {
        apply(
                first,
                0,
                "topics: {no.a: {partitions: 3}, no.r: }\nsubjects: {no.s: {schema: '\"long\"'}, no.t: {schema: '\"int\"'}}",
                "--execute");
        String before = export(first, "");
        Map<String, String> refusals = Map.of(
                "topics:\n  no.a:\n    partitions: 2\n",
                "5: topic no.a: it has 3 partitions",
                "topics:\n  no.r:\n    replication-factor: 2\n",
                "5: topic no.r: its replication-factor is 1",
                "topics:\n  no.b:\n    settings:\n      segment.ms: 1h\n      retension.ms: 1d\n",
                "7: topic no.b: ",
                "topics:\n  no.c:\n  no_c:\n",
                "5: topic no_c: it collides",
                "groups:\n  no.g:\n    settings:\n      share.delivery.count.limit: 1\n",
                "6: group no.g: ",
                "subjects:\n  no.s:\n    schema: '\"string\"'\n",
                "5: subject no.s: Schema being registered is incompatible",
                "subjects:\n  no.t:\n    compatibility: FULL\n    schema: '\"long\"'\n",
                "6: subject no.t: Schema being registered is incompatible",
                "subjects:\n  no.u:\n    versions:\n      - schema: '\"int\"'\n      - schema: '\"string\"'\n",
                "7: subject no.u: ",
                "links:\n  no.l:\n    settings:\n      topics: a\n      bootstrap.servers: "
                        + first.node().kafka(),
                "4: link no.l: the source is this cluster",
                "connectors:\n  no.c:\n    settings:\n" + SINK + "      size: many\n",
                "8: connector no.c: size: ");

        for (Map.Entry<String, String> refusal : refusals.entrySet()) {
            assertThat(apply(
                            first,
                            1,
                            "acls:\n  - {user: no, topic: no, role: consumer}\n" + refusal.getKey(),
                            "--execute --yes"))
                    .contains("a.yaml:" + refusal.getValue(), "nothing was changed");
        }
        assertThat(apply(first, 2, "topics:\n  no.d:\n  no.e: {partitions: '${env:NO_SUCH_COUNT}'}", "--execute"))
                .contains("a.yaml:3: ${env:NO_SUCH_COUNT} is not set");

        assertThat(export(first, "")).isEqualTo(before);
        apply(first, 0, "subjects: {no.s: {compatibility: none, schema: '\"string\"'}}", "--execute");
    }

    @Test
    void aConnectorLosesWhatItsFileHasLostAndShowsNoSecret() throws Exception {
        String files = "connectors:\n  c.sink:\n    settings:\n" + SINK;
        apply(
                first,
                0,
                files + "      pin: hush-1\n      url: pg://a:hush-2@db\n      api.key: hush-3\n      size: 2\n",
                "--execute");

        assertThat(export(first, "--prefix c."))
                .contains("pin: ${env:CONNECTOR_C_SINK_PIN}", "size: 2")
                .doesNotContain("hush");
        assertThat(apply(first, 0, files + "      pin: ${file:secret}\n", "--execute"))
                .contains("-    size: 2", "+    pin: (hidden)")
                .doesNotContain("hush", "sesame");
        assertThat(first.http("GET", "/connectors/c.sink/config", "").toString())
                .contains("open-sesame")
                .doesNotContain("size");

        String edit = "connect edit c.sink --url " + first.node().httpUrl() + " --file "
                + first.file(SINK.replace(": ", "="));
        assertThat(CapturedCli.expect(0, edit)).contains("kept pin", "--replace");
        assertThat(CapturedCli.expect(0, edit + " --replace")).contains("changed pin");
        apply(first, 0, files, "--check");
    }

    @Test
    void aLinkIsCreatedAndChangedAndKeepsItsMirrors() throws IOException {
        second.run(0, "topic create far.a");
        String files = "links:\n  far:\n    settings:\n      bootstrap.servers: "
                + second.node().kafka()
                + "\n      acl.sync.enable: false\n      topics.exclude: _schemas\n      ssl.key.password: ${file:secret}\n      topics: far[.]a\n";
        apply(first, 0, files, "--execute");
        apply(first, 0, files.replace("[.]a", ".*"), "--execute --prune far");

        String export = export(first, "--prefix far");
        assertThat(export)
                .contains("topics: far.*", "${env:LINK_FAR_SSL_KEY_PASSWORD}")
                .doesNotContain("far.a", "source.cluster.id", "acl.scope");
        apply(first, 0, export.replaceAll("env:\\w+", "file:secret"), "--check");
        assertThat(apply(first, 1, "{}", "--prune far --execute --yes")).contains("link far: ", "nothing was changed");

        CapturedCli.expect(
                0, "mirror link failover far --all --url " + first.node().httpUrl());
        Awaitility.await()
                .untilAsserted(() -> apply(first, 0, "topics: {far.a: }", "--prune far --kind links --execute --yes"));
        assertThat(export(first, "--prefix far")).contains("far.a").doesNotContain("links");
    }

    @Test
    void pruningSparesWhatALinkHasCopiedAlsoAfterAFailover() throws IOException {
        String copied = """
                acls: {user: ann, role: consumer, topic: dr.a, operation: write}
                topics: {dr.a: }
                subjects: {dr.a-value: {schema: '"int"'}}
                """;
        apply(second, 0, copied, "--execute");
        OnNode standby = start("standby", "super.users", "User:ANONYMOUS");
        try (Node node = standby.node()) {
            String files = "links: {dr: {settings: {topics: dr.a, sync.interval.ms: 200, bootstrap.servers: '"
                    + second.node().kafka() + "'}}}\n";
            String all = "--prune * --execute --yes";
            assertThat(export(standby, "")).isEqualTo("{}\n");
            assertThat(apply(standby, 0, files, all)).doesNotContain("already has the topic");
            Awaitility.await().untilAsserted(() -> apply(standby, 0, copied, "--kind acls,subjects --check"));

            assertThat(apply(standby, 0, files, all)).contains("Nothing differs.");
            assertThat(export(standby, "")).startsWith("links:");
            standby.run(0, "acl add --user bob --topic dr.a --operation read");
            assertThat(apply(standby, 0, files, all)).contains("- acl User:bob", "1 to delete");

            CapturedCli.expect(0, "mirror link failover dr --all --url " + node.httpUrl());
            String failedOver = export(standby, "");
            assertThat(failedOver).contains("  dr.a:", "dr.a-value:", "user: ann");
            assertThat(apply(standby, 0, files, all)).doesNotContain("to delete");
            assertThat(apply(standby, 1, files, "--prune * --check")).contains("topic dr.a: it came through link dr");
            assertThat(apply(standby, 1, "{}", all)).contains("link dr: ", "nothing was changed");
            assertThat(export(standby, "")).isEqualTo(failedOver);

            assertThat(apply(standby, 0, failedOver.replaceFirst("(?s)links:.*", ""), all))
                    .contains("- link dr", "1 to delete");
        }
    }

    @Test
    void aSubjectThatMustStayIsRefusedBeforeTheFirstChange() throws IOException {
        String referrer = "{schema: '[\"null\", \"E\"]', references: {E: ref.in.e}}";
        apply(
                first,
                0,
                "subjects: {ref.in.e: {schema: '{\"type\": \"enum\", \"name\": \"E\", \"symbols\": [\"A\"]}'},"
                        + " ref.in.user: " + referrer + ", ref.out: " + referrer + "}",
                "--execute");

        assertThat(apply(first, 1, "{}", "--prune ref.in. --execute --yes"))
                .contains("subject ref.in.e: ref.out refers to it", "nothing was changed");
        assertThat(apply(first, 0, "{}", "--prune ref. --execute --yes")).contains("3 to delete");
    }

    @Test
    void aSecondRunOfSingleCommandsSucceedsOrNamesWhatDiffers() throws IOException {
        first.run(0, "topic create twice --partitions 2 --config retention.ms=30d");
        String create = "topic create twice --if-not-exists --partitions ";
        assertThat(first.run(0, create + "2 --config retention.ms=30d").err()).isEmpty();
        assertThat(first.run(0, create + "3 --config retention.ms=1s").err())
                .contains("2 partitions, not 3", "retention.ms=2592000000, not 1000");

        first.run(0, "topic alter twice --partitions 2 --config retention.ms=40d");
        assertThat(export(first, "--prefix twice")).contains("retention.ms: 40d");

        String add = "user add twice --password-file " + folder.resolve("secret");
        first.run(0, add + " --if-not-exists");
        assertThat(first.run(0, add + " --if-not-exists").out()).contains("exists already");
        assertThat(first.run(1, add).err()).contains("--if-not-exists");
    }

    @Test
    void aHiddenSettingOfTheNodesIsSetAgain() throws IOException {
        apply(first, 0, "settings: {plugin.secret: hush-1}", "--execute");
        String rotated = "settings: {plugin.secret: hush-2}";

        apply(first, 0, rotated, "--check");
        assertThat(apply(first, 0, rotated, "--execute"))
                .contains("cluster settings: plugin.secret", "The secrets were set.")
                .doesNotContain("hush");
        first.run(0, "setting unset plugin.secret --yes");
    }

    @Test
    void anAclIsPrunedOnlyWithYes() throws IOException {
        apply(first, 0, "acls: {user: [ann, bob], topic: acl.a, operation: read, deny: true}", "--execute");
        String fewer = "acls: {user: ann, topic: acl.a, operation: read, deny: true}";

        assertThat(apply(first, 2, fewer, "--prune acl. --execute")).contains("!    What it denies may be allowed");
        assertThat(export(first, "--prefix acl.")).contains("bob");
        apply(first, 0, "acls: {user: bob, topic: acl.a, operation: read}", "--prune acl. --execute --yes");
        assertThat(apply(first, 2, "{}", "--prune acl. --execute")).contains("!    Clients that need it");
    }

    @Test
    void aConnectorKeepsItsOwnerUnlessTheFilesNameAnother() throws IOException {
        String files = "connectors:\n  own.sink:\n    settings:\n" + SINK;
        apply(first, 0, files + "    owner: ann\n", "--execute");

        apply(first, 0, files + "      size: 2\n", "--execute");
        assertThat(export(first, "--prefix own.")).contains("owner: ann");

        String other = files + "      size: 2\n    owner: User:bob\n";
        assertThat(apply(first, 0, other, "--execute")).contains("-    owner: ann\n+    owner: bob\n");
        apply(first, 0, other, "--check");
    }

    @Test
    void anOpenClusterRefusesAnOwnerBeforeTheFirstChangeAndALocalOneLeavesItOut() throws IOException {
        OnNode open = start("open", "authorizer.class.name", "");
        try (Node node = open.node()) {
            String files = "topics: {t0: }\nconnectors:\n  sink:\n    owner: ann\n    settings:\n" + SINK;
            assertThat(apply(open, 1, files, "--execute"))
                    .contains("only in a cluster with ACLs", "nothing was changed");

            assertThat(LocalApply.run(
                            List.of(open.file(files)),
                            Map.of(),
                            node.kafka().toString(),
                            node.httpUrl().toString(),
                            Optional.empty()))
                    .contains("2 changes");
        }
    }

    @Test
    void aVersionAfterThoseOfTheFilesIsADifference() throws IOException {
        String files = "subjects: {late.s: {schema: '\"int\"'}}";
        apply(first, 0, files, "--execute");
        assertThat(apply(first, 0, files.replace("int", "long"), "--execute")).contains("~ subject late.s");

        assertThat(apply(first, 1, files, "--check"))
                .contains("the files end with version 1")
                .doesNotContain("Nothing differs");
        apply(first, 0, files, "--execute");
    }

    @Test
    void theThrottleOfAMoveStaysAndIsNoDifference() throws IOException {
        String throttle = "follower.replication.throttled.replicas";
        first.run(0, "topic create moving --config " + throttle + "=0:1");

        apply(first, 0, "topics: {moving: }", "--check");
        assertThat(export(first, "--prefix moving")).doesNotContain(throttle);
        apply(first, 1, "topics: {moving: {settings: {" + throttle + ": '0:2'}}}", "--check");
    }

    @Test
    void passwordsAreRotatedWithYesAndLockNobodyOut() throws IOException {
        Map<String, String> logins = Map.of(
                "listeners", "SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms", "SCRAM-SHA-512",
                "authorizer.class.name", SecureDefaults.AUTHORIZER,
                "super.users", "User:admin");
        NodeOptions options = NodeOptions.dev(folder.resolve("logins")).onFreePorts();
        try (Node node = Node.start(options.withSettings(logins).withFirstUser(FirstUser.of("admin", "open-sesame")))) {
            OnNode secured = new OnNode(node, folder);
            String admin = " --login admin --login-password-file " + folder.resolve("secret");
            String files = "users: {ann: {password: 'hush \"1\" \\'}, bob: {password: hush-b}}";
            apply(secured, 0, files, "--execute" + admin);
            assertThat(apply(secured, 0, files, "--check" + admin)).doesNotContain("Not compared");

            String rotated = "users: {ann: {password: hush-2}, bob: {password: hush-b}, admin: }";
            assertThat(apply(secured, 2, rotated, "--execute" + admin))
                    .contains("~ user ann", "!    Clients with the old password", "1 to change")
                    .doesNotContain("hush");
            apply(secured, 0, rotated, "--execute --yes" + admin);

            secured.run(0, "topic list --login ann --login-password-file " + secured.file("hush-2"));
            apply(secured, 1, files, "--check" + admin);

            aLinkFollowsItsPassword(secured, admin);
            theCallerAndTheLastAdministratorStay(secured, admin);
        }
    }

    private static void aLinkFollowsItsPassword(OnNode source, String admin) throws IOException {
        String atSource = "users: {bob: {password: %s}}\ntopics: {keyed: }\n"
                + "acls: {user: bob, topic: keyed, operation: [read, describe-configs]}";
        String link = """
                links:
                  keyed:
                    settings:
                      bootstrap.servers: %s
                      topics: keyed
                      topics.exclude: _schemas
                      acl.sync.enable: false
                      security.protocol: SASL_PLAINTEXT
                      sasl.mechanism: SCRAM-SHA-512
                      sasl.jaas.config: org.apache.kafka.common.security.scram.ScramLoginModule required username="bob" password="hush-b";
                """.formatted(source.node().kafka());
        String status = "mirror link status keyed --url " + first.node().httpUrl();
        apply(source, 0, atSource.formatted("hush-b"), "--execute" + admin);
        apply(first, 0, link, "--execute");
        try {
            apply(source, 0, atSource.formatted("hush-c"), "--execute --yes" + admin);
            String rotated = link.replace("hush-b", "hush-c");
            apply(first, 0, rotated, "--check");
            String plan = apply(first, 0, rotated, "--execute");

            Awaitility.await()
                    .untilAsserted(() ->
                            assertThat(CapturedCli.expect(0, status)).contains("MIRRORING", "would lose 0 offsets"));
            assertThat(plan).contains("link keyed: sasl.jaas.config").doesNotContain("hush");
        } finally {
            CapturedCli.expect(0, status.replace("status keyed", "failover keyed --all"));
            Awaitility.await().untilAsserted(() -> apply(first, 0, "{}", "--prune keyed --kind links --execute --yes"));
            first.run(0, "topic delete keyed --yes");
        }
    }

    private static void theCallerAndTheLastAdministratorStay(OnNode cluster, String admin) throws IOException {
        cluster.run(0, "acl add --user ann --cluster --operation all" + admin);
        String prune =
                "--prune * --kind users --execute --yes --login ann --login-password-file " + cluster.file("hush-2");
        assertThat(apply(cluster, 1, "users: {ann: }", prune))
                .contains("user admin: it is the last administrator", "nothing was changed");
        assertThat(apply(cluster, 1, "users: {admin: }", prune))
                .contains("user ann: this command is logged in with it", "nothing was changed");

        String own = "users: {admin: {password: hush-a}}\nsubjects: {own: {schema: '\"int\"'}}";
        apply(cluster, 0, own, "--execute --yes" + admin);
        String check = "--check --login admin --login-password-file " + cluster.file("hush-a");
        Awaitility.await().untilAsserted(() -> apply(cluster, 0, own, check));
    }

    @Test
    void aTeamAppliesItsPrefixAndIsToldWhatItCannotSee() throws IOException {
        OnNode team = start("team", "allow.everyone.if.no.acl.found", "true");
        try {
            apply(team, 0, "topics: {bank.a: }\nsubjects: {bank.s: {schema: '\"int\"'}}", "--execute");
            team.run(
                    0,
                    "acl add --user ANONYMOUS --topic shop. --topic subject:shop. --topic _ --prefixed --operation all");
            team.run(0, "acl add --user other --topic * --topic subject:* --group * --cluster --operation all");
            String files = "topics: {shop.a: {settings: {retention.ms: 30d}}}\nsubjects: {shop.s: {schema: '\"int\"'}}";
            String own = "--prune shop. --kind topics,subjects ";

            // The team sees no groups, and a stopped application loses its group after a week.
            String ofStreams = "topics: {shop.b: , shop.my-app-counts-changelog: , shop.my-app-x-repartition: ,"
                    + " shop.my-app-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic: }\n"
                    + "subjects: {shop.my-app-counts-changelog-value: {schema: '\"int\"'}}";
            apply(team, 0, ofStreams, "--execute");
            assertThat(apply(team, 0, files, own + "--execute --yes"))
                    .contains("- topic shop.b", "1 to delete", "left alone");
            assertThat(apply(team, 0, files, own + "--check")).contains("No difference in what you may see.");
            assertThat(export(team, "--prefix shop. --kind topics,subjects"))
                    .contains("shop.a", "shop.s")
                    .doesNotContain("my-app");

            assertThat(apply(team, 1, files, "--prune shop. --check"))
                    .contains("not listed: acls", "incomplete")
                    .doesNotContain("Nothing differs");
            assertThat(apply(team, 1, files, "--prune * --kind topics,subjects --check"))
                    .contains("not listed: topics", "not listed: subjects");
            assertThat(apply(team, 1, "topics: {bank.a: }", "--check"))
                    .contains("a.yaml:1: topic bank.a: access denied");
            assertThat(apply(team, 1, "subjects: {bank.s: }", "--check"))
                    .contains("a.yaml:1: subject bank.s: access denied");
            assertThat(run(team, 1, "export").err()).contains("the export is incomplete");
        } finally {
            team.node().close();
        }
    }
}
