package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.server.Node;
import io.ottla.server.options.NodeOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands choose one cluster, ask before they destroy, and say what they leave out. */
@Tag("nodes")
@Tag("part:cli")
class SafeCommandsTest {
    @TempDir
    static Path folder;

    private static OnNode cluster;

    @BeforeAll
    static void start() {
        System.setProperty("ottla.config.home", folder.toString());
        cluster = new OnNode(Node.start(NodeOptions.dev(folder.resolve("node")).onFreePorts()), folder);
    }

    @AfterAll
    static void stop() {
        System.clearProperty("ottla.config.home");
        cluster.node().close();
    }

    @Test
    void aProfileKeepsBrokersAndUrlTogether() throws IOException {
        Node node = cluster.node();
        CapturedCli.run(0, "profile add prod -b " + node.kafka() + " --url " + node.httpUrl());
        CapturedCli.run(0, "topic create profiled --profile prod");
        CapturedCli.run(0, "schema register profiled-value " + cluster.file("\"long\"") + " --profile prod");
        CapturedCli.run(0, "produce profiled --schema --profile prod --file " + cluster.file("5"));

        assertThat(CapturedCli.run(0, "tail profiled --decode --profile prod").out())
                .isEqualTo("5\n");
        assertThat(CapturedCli.expect(0, "connect list --profile prod")).doesNotContain("8080");
        assertThat(CapturedCli.expect(
                        1,
                        "produce profiled --schema --profile prod -b localhost:"
                                + node.kafka().port()))
                .as("other brokers may be another cluster's")
                .contains("name it with --url");
        assertThat(CapturedCli.run(0, "topic delete profiled --profile prod --yes")
                        .err())
                .startsWith("The cluster is prod, at " + node.kafka() + ".\n");
        assertThat(CapturedCli.expect(1, "topic list --profile prd")).contains("did you mean 'prod'?");
        assertThat(CapturedCli.expect(1, "profile add prod -b other:9092")).contains("--replace");
        assertThat(CapturedCli.expect(2, "profile add ../prod -b other:9092")).contains("letters");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--profile early topic list",
                "--profile=early topic list",
                "topic --profile early list",
                "mirror --profile early link list"
            })
    void aProfileMayStandInAnyPlace(String line) {
        Node node = cluster.node();
        CapturedCli.run(0, "profile add early --replace -b " + node.kafka() + " --url " + node.httpUrl());

        CapturedCli.run(0, line);
        assertThat(CapturedCli.expect(1, line.replace("early", "erly"))).contains("did you mean 'early'?");
    }

    @Test
    void theDefaultProfileServesOnlyCommandsThatNameNoCluster() throws Exception {
        Node node = cluster.node();
        String addresses = " -b " + node.kafka() + " --url " + node.httpUrl();
        CapturedCli.run(0, "profile add usual" + addresses);
        CapturedCli.run(0, "profile add other" + addresses);
        String delete = "topic delete absent --if-exists --yes";
        assertThat(CapturedCli.expect(1, "profile use usuel")).contains("did you mean 'usual'?");
        CapturedCli.run(2, "profile use");
        CapturedCli.run(0, "profile use usual");
        try {
            assertThat(CapturedCli.expect(0, "profile list"))
                    .containsPattern("usual .* yes")
                    .containsOnlyOnce(" yes");
            assertThat(CapturedCli.expect(0, "profile list --json")).containsPattern("\"default\" ?: ?true");
            assertThat(CapturedCli.expect(0, delete)).contains("The cluster is usual, at");
            assertThat(CapturedCli.expect(0, delete + " --profile other")).contains("The cluster is other, at");
            assertThat(inNewProcess(0, Map.of("OTTLA_PROFILE", "other"), delete))
                    .contains("The cluster is other, at");
            assertThat(CapturedCli.expect(2, "tail absent --url " + node.httpUrl()))
                    .contains("add --profile usual");

            // A command that read the profile would now fail.
            Files.delete(folder.resolve("ottla/profiles/usual.properties"));
            assertThat(CapturedCli.expect(1, delete)).contains("the default profile 'usual' does not exist");
            Path config = cluster.file("bootstrap.servers=" + node.kafka());
            CapturedCli.run(0, delete + " -b " + node.kafka());
            CapturedCli.run(0, delete + " --client-config " + config);
            inNewProcess(0, Map.of("OTTLA_CLIENT_CONFIG", config.toString()), delete);
            CapturedCli.run(0, "schema list --registry " + node.httpUrl());
            CapturedCli.run(0, "mirror link list --url " + node.httpUrl());

            CapturedCli.run(0, "profile use other");
            assertThat(CapturedCli.expect(0, "profile delete other")).contains("It was the default profile");
            assertThat(folder.resolve("ottla/profiles/default")).doesNotExist();
        } finally {
            CapturedCli.run(0, "profile use --none");
        }
    }

    @Test
    void anAvroSchemaInAJsonFileGetsTheOptionThatItNeeds() throws IOException {
        Path file =
                Files.writeString(folder.resolve("avro.json"), "{\"type\":\"record\",\"name\":\"R\",\"fields\":[]}");

        assertThat(cluster.run(1, "schema register misread " + file).err()).contains("add --type avro");
        cluster.run(0, "schema register misread " + file + " --type avro");
    }

    @Test
    void aProfileHidesItsPasswordAndAsksNoOtherCluster() throws IOException {
        CapturedCli.run(
                0, "profile add far -b 192.0.2.1:9092 --login bob --login-password-file " + cluster.file("tëa \"x\\"));
        Path file = folder.resolve("ottla/profiles/far.properties");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(CapturedCli.expect(0, "profile list --json")).contains("bob").doesNotContain("tëa");
        assertThat(CapturedCli.expect(1, "connect list --profile far")).contains("has no URL");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(CapturedCli.expect(1, "connect list --profile far")).contains("chmod 600");
        CapturedCli.run(0, "profile delete far");
        assertThat(file).doesNotExist();
    }

    @Test
    void aPersonIsAskedBeforeALossAndAScriptMustSayYes() {
        String brokers = " -b " + cluster.node().kafka();
        cluster.run(0, "topic create asked");
        cluster.run(
                0, "group reset asked --topic asked --to-earliest --execute --undo-file " + folder.resolve("asked"));

        for (String command :
                List.of("group delete asked", "topic alter asked --config retention.ms=6m", "topic delete asked")) {
            assertThat(cluster.run(2, command).err()).contains("nothing was changed", "--yes");
            CapturedCli refused = new CapturedCli();
            assertThat(refused.answering("no\n", command + brokers)).isOne();
            assertThat(refused.err())
                    .contains("The cluster is at " + cluster.node().kafka(), "nothing was changed");
        }
        assertThat(new CapturedCli().answering("asked\n", "group delete asked" + brokers))
                .isZero();
        cluster.run(0, "topic delete asked --yes");
        for (String command : List.of("schema delete absent --permanent", "connect offsets absent --reset")) {
            assertThat(CapturedCli.expect(
                            2, command + " --url " + cluster.node().httpUrl()))
                    .contains("nothing was changed");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    segment.ms=1d                 | --config retention.ms=30                     | 2
                    segment.ms=1d                 | --config retention.ms=7d                     | 0
                    segment.ms=1d                 | --config retention.ms=-1                     | 0
                    segment.ms=1d                 | --delete-config retention.ms                 | 0
                    retention.ms=-1               | --config retention.ms=365d                   | 2
                    retention.ms=-1               | --delete-config retention.ms                 | 2
                    retention.ms=8d               | --delete-config retention.ms                 | 2
                    retention.ms=6d               | --delete-config retention.ms                 | 0
                    segment.ms=1d                 | --config retention.bytes=1GiB                | 2
                    retention.bytes=1GiB          | --config retention.bytes=2GiB                | 0
                    retention.bytes=1GiB          | --delete-config retention.bytes              | 0
                    segment.ms=1d                 | --config cleanup.policy=compact              | 2
                    cleanup.policy=compact        | --delete-config cleanup.policy               | 2
                    cleanup.policy=compact,delete | --config cleanup.policy=compact              | 0
                    ottla.compaction.versions=3   | --delete-config ottla.compaction.versions    | 2
                    segment.ms=1d                 | --config ottla.retention.by=timestamp        | 2
                    ottla.retention.by=timestamp  | --delete-config ottla.retention.by           | 0
                    segment.ms=1d                 | --config unclean.leader.election.enable=true | 2
                    """)
    void aSettingNeedsYesExactlyIfItKeepsLessThanTheOneInForce(String present, String change, int exitCode) {
        String topic = "kept" + (present + change).hashCode();
        cluster.run(0, "topic create " + topic + " --config " + present);

        cluster.run(exitCode, "topic alter " + topic + " " + change);

        cluster.run(0, "topic delete " + topic + " --yes");
    }

    @Test
    void aSettingOfNodesOrGroupsFollowsTheSameRule() {
        cluster.run(2, "setting set log.retention.ms=6d");
        cluster.run(0, "setting set log.retention.ms=8d");
        await().until(() -> cluster.run(0, "setting list --node 1").out().contains("691200000"));
        cluster.run(2, "setting set --node 1 log.retention.ms=7d");
        cluster.run(2, "setting unset log.retention.ms");
        cluster.run(0, "setting unset log.retention.ms --yes");
        await().until(() -> !cluster.run(0, "setting list --node 1").out().contains("691200000"));

        cluster.run(2, "setting set ottla.group.share.dead.letters.enable=false");
        cluster.run(2, "setting set --group careless errors.deadletterqueue.topic.name=");
        cluster.run(0, "setting set --group careless errors.deadletterqueue.topic.name= --yes");
        cluster.run(0, "setting unset --group careless errors.deadletterqueue.topic.name");
    }

    @Test
    void aNamedClusterIsNamedInDescriptionsPlansAndQuestions() throws Exception {
        Node node = cluster.node();
        CapturedCli.run(0, "profile add work -b " + node.kafka() + " --url " + node.httpUrl());
        cluster.run(0, "topic create named");
        cluster.run(0, "schema register named-value " + cluster.file("\"int\""));
        assertThat(cluster.run(1, "setting set ottla.cluster.name=" + "x".repeat(41))
                        .err())
                .contains("40 characters");
        assertThat(cluster.run(1, "setting set ottla.cluster.name=a\033b").err())
                .contains("one line");
        assertThat(cluster.run(1, "setting set ottla.cluster.colour=pink").err())
                .contains("red, orange");
        cluster.run(0, "setting set ottla.cluster.name=production ottla.cluster.colour=red");
        try {
            await().until(() -> cluster.run(0, "cluster describe").out().contains(")  production\n"));
            assertThat(cluster.run(0, "cluster describe --json").out()).containsPattern("\"name\" ?: ?\"production\"");
            assertThat(cluster.http("GET", "/console/api/session", "").toString())
                    .contains("\"cluster_name\":\"production\"", "\"cluster_colour\":\"red\"");
            assertThat(refused("topic delete named -b " + node.kafka()))
                    .startsWith("The cluster is production, at " + node.kafka() + ".\n");
            for (String command : List.of(
                    "topic delete-records named --all --dry-run",
                    "group reset named --topic named --to-earliest",
                    "cluster health",
                    "connect delete missing",
                    "schema delete named-value")) {
                CapturedCli run = new CapturedCli();
                run.answering("", command + " --profile work");
                assertThat(run.err()).as(command).contains("The cluster is production (profile work), at ");
            }
        } finally {
            cluster.run(0, "setting unset ottla.cluster.name ottla.cluster.colour");
            await().until(() -> !cluster.run(0, "cluster describe").out().contains("production"));
        }
    }

    @Test
    void aNameCannotForgeLines() throws IOException {
        cluster.run(0, "topic create forged");
        cluster.run(
                0,
                "group reset a\033[2K\nb --topic forged --to-earliest --execute --undo-file "
                        + folder.resolve("forged"));

        assertThat(cluster.run(0, "group list").out())
                .contains("a\\u001b[2K\\u000ab")
                .doesNotContain("\033");
        cluster.run(0, "produce forged --file " + cluster.file("unread"));
        assertThat(refused(
                        "topic delete-records forged --all -b " + cluster.node().kafka()))
                .contains("Groups that have not read all of them: a?[2K?b (1).\nType forged to go on: ")
                .doesNotContain("\033");
    }

    @Test
    void aTopicSettingWithoutEffectIsNamed() {
        assertThat(cluster.run(0, "topic create idle --config preallocate=true --config retention.ms=1d")
                        .err())
                .isEqualTo("warning: preallocate has no effect in Ottla. Segment files grow as they are written.\n");
        assertThat(cluster.run(0, "topic alter idle --config preallocate=false --config segment.ms=1d")
                        .err())
                .isEqualTo("warning: preallocate has no effect in Ottla. Segment files grow as they are written.\n");
    }

    @Test
    void bothFrontEndsCountWhatATransactionHoldsBack() throws Exception {
        cluster.run(0, "produce held --file " + cluster.file("first"));
        var open = cluster.openTransaction("held");
        try {
            cluster.run(0, "produce held --file " + cluster.file("late\n".repeat(1_000)));

            assertThat(cluster.run(0, "tail held --contains late").err())
                    .contains("holds back 1,001 offsets of partition 0");
            assertThat(cluster.run(0, "tail held --from 0 --until 1 --isolation read_committed")
                            .out())
                    .isEqualTo("first\n");
            assertThat(cluster.http("GET", "/console/api/topics/held/records?from=beginning&download=csv", "")
                            .path("held_back")
                            .asInt())
                    .isEqualTo(1_001);
        } finally {
            open.close(Duration.ZERO);
        }
    }

    @Test
    void bothFrontEndsEndAtATime() throws Exception {
        long begin = System.currentTimeMillis() - 60_000;
        StringBuilder lines = new StringBuilder();
        for (int second = 0; second < 5; second++) {
            lines.append("{\"value\":\"v%d\",\"timestamp\":%d}\n".formatted(second, begin + 1_000 * second));
        }
        cluster.run(0, "produce timed --json --keep-time --file " + cluster.file(lines.toString()));
        long end = begin + 3_000;

        assertThat(cluster.run(0, "tail timed --from 1 --until @" + end).out()).isEqualTo("v1\nv2\n");
        assertThat(cluster.run(0, "tail timed -n 1 --until @" + end).out()).isEqualTo("v2\n");
        assertThat(cluster.run(0, "tail timed --where value=v0~or~value=v4 --until @" + end)
                        .out())
                .isEqualTo("v0\n");
        assertThat(cluster.run(0, "tail timed --from " + end).err()).contains("write @" + end);
        assertThat(cluster.http("GET", "/console/api/topics/timed/records?before=" + end, "")
                        .findValuesAsText("offset"))
                .containsExactly("2", "1", "0");
    }

    @Test
    void aFollowerReadsPartitionsThatAreAdded() throws Exception {
        cluster.run(0, "produce growing --file " + cluster.file("old"));
        CapturedCli tail = new CapturedCli();
        var ended = CompletableFuture.supplyAsync(() -> tail.execute(
                ("tail growing -f --from beginning -n 2 -b " + cluster.node().kafka()).split(" ")));
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> tail.out().contains("old"));

        cluster.run(0, "topic alter growing --partitions 2");
        cluster.run(0, "produce growing --partition 1 --file " + cluster.file("new"));

        assertThat(ended.get(1, TimeUnit.MINUTES)).isZero();
        assertThat(tail.out()).isEqualTo("old\nnew\n");
    }

    @Test
    void unsettingALevelKeepsTheOtherSettings() throws Exception {
        cluster.http("PUT", "/config/:.team:", "{'compatibility':'FULL'}");
        cluster.http("PUT", "/config/:.team:kept", "{'compatibility':'NONE','compatibilityGroup':'major'}");

        assertThat(cluster.run(0, "schema compatibility :.team:kept --unset").out())
                .isEqualTo("FULL\n");
        assertThat(cluster.http("GET", "/config/:.team:kept", "")
                        .path("compatibilityGroup")
                        .asText())
                .isEqualTo("major");
    }

    @Test
    void theVariableChoosesAProfileUnlessAnOptionDoes() throws Exception {
        String brokers = " -b " + cluster.node().kafka();
        CapturedCli.run(0, "profile add inherited" + brokers);
        CapturedCli.run(0, "profile add typed" + brokers);
        String command = "topic delete absent --if-exists --yes" + brokers;
        Map<String, String> both = Map.of(
                "OTTLA_PROFILE",
                "inherited",
                "OTTLA_CLIENT_CONFIG",
                cluster.file("").toString());

        assertThat(inNewProcess(0, Map.of("OTTLA_PROFILE", "inherited"), command))
                .contains("The cluster is inherited, at");
        assertThat(inNewProcess(0, both, command + " --profile typed")).contains("The cluster is typed, at");
        assertThat(inNewProcess(2, both, command)).contains("both OTTLA_PROFILE and OTTLA_CLIENT_CONFIG are set");
    }

    @Test
    void aSchemaIsDeletedForGoodOnlyAfterItsNameAndCluster() throws Exception {
        Node node = cluster.node();
        CapturedCli.run(0, "profile add web -b " + node.kafka() + " --url " + node.httpUrl());
        cluster.run(0, "schema register doomed " + cluster.file("\"int\""));
        String named = "The cluster is web, at " + node.httpUrl() + ".\n";

        assertThat(CapturedCli.run(0, "schema delete doomed --profile web").err())
                .isEqualTo(named);
        assertThat(refused("schema delete doomed --permanent --profile web"))
                .startsWith(named)
                .contains("can no longer be decoded");
        assertThat(cluster.http("GET", "/subjects?deleted=true", "").toString()).contains("doomed");
        assertThat(new CapturedCli().answering("doomed\n", "schema delete doomed --permanent --profile web"))
                .isZero();
        assertThat(cluster.http("GET", "/subjects?deleted=true", "").toString()).doesNotContain("doomed");
    }

    @Test
    void aTopicThatOttlaNeedsIsNamedToPeopleAndScripts() {
        cluster.run(0, "topic create old-configs-placement");

        assertThat(refused("topic delete _schemas -b " + cluster.node().kafka()))
                .startsWith("Ottla needs _schemas. It holds all schemas.");
        assertThat(cluster.run(1, "topic alter old-configs-placement --partitions 3")
                        .err())
                .contains("with the partitions that it has");
        CapturedCli script = cluster.run(0, "topic delete old-configs-placement --yes");
        assertThat(script.err()).startsWith("Ottla needs old-configs-placement. It holds which node");
        assertThat(script.out()).isEqualTo("deleted topic old-configs-placement\n");
    }

    @Test
    void aSchemasOtherPartsGoToStandardError() throws Exception {
        cluster.run(0, "schema register part " + cluster.file("{\"type\":\"fixed\",\"name\":\"P\",\"size\":1}"));
        cluster.http("POST", "/subjects/whole/versions", """
                {'schema':'[\\'null\\',\\'P\\']','references':[{'name':'P','subject':'part','version':1}],
                 'metadata':{'properties':{'owner':'billing'}},
                 'ruleSet':{'domainRules':[{'name':'positive','kind':'CONDITION','mode':'WRITE','type':'CEL','expr':'true'}]}}""");

        CapturedCli shown = cluster.run(0, "schema show whole");

        assertThat(shown.out()).isEqualTo("[\"null\",\"P\"]\n");
        assertThat(shown.err().lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("references: ").contains("\"subject\":\"part\""),
                        line -> assertThat(line).startsWith("metadata: ").contains("\"owner\":\"billing\""),
                        line -> assertThat(line).startsWith("ruleSet: ").contains("\"name\":\"positive\""));
        assertThat(cluster.run(0, "schema show whole --json").err()).isEmpty();
        assertThat(cluster.run(0, "schema show part").err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster balance --timeout",
                "cluster decommission 9 --timeout",
                "partition move t --timeout",
                "mirror link promote l --wait"
            })
    void aWaitIsInSecondsOrHasAUnit(String command) {
        Map.of("90", 90L, "0", 0L, "2m", 120L, "1.5h", 5_400L, "999999w", (long) Integer.MAX_VALUE)
                .forEach((typed, seconds) -> assertThat(new CapturedCli().lastOption(command + " " + typed))
                        .isEqualTo(seconds));
        assertThatThrownBy(() -> new CapturedCli().lastOption(command + " 3M"))
                .hasMessageContaining("ms, s, min, h, d or w, not '3M'");
        assertThatThrownBy(() -> new CapturedCli().lastOption(command + " 500ms"))
                .hasMessageContaining("whole number");
    }

    /** What a command says to a person who answers no. */
    private static String refused(String command) {
        CapturedCli cli = new CapturedCli();
        assertThat(cli.answering("no\n", command)).as(cli.err()).isOne();
        assertThat(cli.err()).contains("nothing was changed");
        return cli.err();
    }

    /** Only a new process can have other variables. */
    private static String inNewProcess(int exitCode, Map<String, String> variables, String line) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dottla.config.home=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(line.split(" ")));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("OTTLA_"));
        builder.environment().putAll(variables);
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(printed).isEqualTo(exitCode);
        return printed;
    }
}
