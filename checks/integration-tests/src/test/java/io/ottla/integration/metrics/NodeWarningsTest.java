package io.ottla.integration.metrics;

import static io.ottla.integration.metrics.ShownWarnings.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.server.cli.Ran;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Work of one node fails on real files, is shown, and is shown no more once the cause is gone. */
@Tag("nodes")
@Tag("part:cluster")
class NodeWarningsTest {
    private static final String FIRST_SEGMENT = "00000000000000000000.log";
    private static final String UNCLEANABLE = "kafka_log_logcleanermanager_uncleanable_partitions_count";

    @TempDir
    static Path logs;

    private static OttlaCluster cluster;
    private static Admin admin;
    private static ShownWarnings shown;

    @BeforeAll
    static void start() {
        cluster = node(logs.toString());
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        shown = new ShownWarnings(cluster, 1);
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @Test
    void compactionOfADamagedLog() throws Exception {
        create("prices", Map.of("segment.bytes", "1048576"));
        write("prices", 4, 400_000);
        Path segment = logs.resolve("prices-0").resolve(FIRST_SEGMENT);
        byte[] intact = Files.readAllBytes(segment);
        byte[] damaged = intact.clone();
        damaged[1_000] ^= 1;
        Files.write(segment, damaged);

        set("prices", "cleanup.policy", "compact");

        shown.awaitRaised("damaged_replica", "prices-0", FIRST_SEGMENT);
        shown.awaitRaised("compaction", "prices-0", FIRST_SEGMENT);
        assertThat(shown.scrape().values(UNCLEANABLE, "logdirectory=" + logs)).containsExactly(1L);
        await().atMost(ShownWarnings.PATIENCE)
                .untilAsserted(() -> assertThat(
                                shown.http().get("/console/api/overview").json().path("problems"))
                        .extracting(problem -> problem.path("topic").asText() + ": "
                                + problem.path("message").asText())
                        .containsExactlyInAnyOrder(
                                "prices: Compaction fails: prices-0 on node 1",
                                "prices: A replica is damaged: prices-0 on node 1"));

        Files.write(segment, intact);
        Ran checked = Ran.command("partition check prices --url " + cluster.httpUrl(1), "");

        assertThat(checked.exitCode()).as(checked.output()).isZero();
        shown.awaitNone();
        assertThat(shown.scrape().values(UNCLEANABLE)).containsExactly(0L);
        assertThat(Files.size(segment)).isLessThan(intact.length);
    }

    @Test
    void retentionThatTakesItsReplicaOffline() throws Exception {
        create("events", Map.of());
        write("events", 1, 100);
        Path obstacle = obstruct(logs.resolve("events-0").resolve(FIRST_SEGMENT + ".deleted"));

        set("events", "retention.ms", "1");

        shown.awaitRaised("retention", "events-0", "deleting expired segments failed");
        shown.awaitRaised("offline_replica", "events-0", obstacle.getFileName().toString());
        shown.awaitRaised("no_leader", "events-0", "[1]");

        clear(obstacle);

        shown.awaitNone();
    }

    @Test
    void filesOfADeletedTopicThatCannotBeRemoved() throws Exception {
        create("doomed", Map.of());
        write("doomed", 1, 100);
        String nest = "n".repeat(100);
        nestToTheLongestPath(logs.resolve("doomed-0").resolve(nest));

        admin.deleteTopics(Set.of("doomed")).all().get();

        shown.awaitRaised("retention", logs.toString(), "cannot be deleted");

        Path left;
        try (var folders = Files.newDirectoryStream(logs, "doomed-0*")) {
            left = folders.iterator().next();
        }
        Files.move(left.resolve(nest), left.resolve("n"));

        shown.awaitNone();
        assertThat(left).doesNotExist();
    }

    /** A deleted partition's folder gets a longer name. Then not even root can reach the innermost of these folders. */
    private static void nestToTheLongestPath(Path outermost) throws IOException {
        Path folder = Files.createDirectory(outermost);
        try {
            while (true) {
                folder = Files.createDirectory(folder.resolve("subfolder"));
            }
        } catch (FileSystemException tooLong) {
            assertThat(folder).isNotEqualTo(outermost);
        }
    }

    @Test
    void anFsyncThatCannotOpenAFile() throws Exception {
        create("ledger", Map.of());
        write("ledger", 1, 100);
        Path file = logs.resolve("ledger-0").resolve("partition.metadata");
        byte[] content = Files.readAllBytes(file);
        Files.delete(file);
        obstruct(file);

        set("ledger", "flush.ms", "1");

        shown.awaitRaised("flush", "ledger-0", "cannot be opened for fsync");

        clear(file);
        Files.write(file, content);

        shown.awaitNone();
    }

    @Test
    void aLogDirectoryThatFailsAndIsAbsentAtTheNextStart(@TempDir Path folder) throws Exception {
        Path second = folder.resolve("second");
        try (OttlaCluster twoDirs = node(folder.resolve("first") + "," + second)) {
            ShownWarnings warnings = new ShownWarnings(twoDirs, 1);
            Files.move(second, folder.resolve("away"));
            Files.createFile(second);

            warnings.awaitRaised("log_directory", second.toString(), "second");

            Path users = Files.writeString(folder.resolve("users"), "alice: wonderland\n");
            twoDirs.stopBroker(1);
            twoDirs.reconfigure(1, Map.of("ottla.http.basic.users.file", users.toString()));
            twoDirs.startBroker(1);

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(warnings.ready().toString())
                            .as("a port with users tells strangers no path")
                            .contains("log_directory: 1")
                            .doesNotContain("details", folder.toString()));

            twoDirs.stopBroker(1);
            Files.delete(second);
            Files.move(folder.resolve("away"), second);
            twoDirs.startBroker(1);

            assertThat(warnings.ready().toString()).doesNotContain("log_directory");
        }
    }

    @Test
    void aSettingLimitsTheSeriesOfTopics() throws Exception {
        create("unshown", Map.of());
        write("unshown", 1, 10);

        assertThat(shown.scrape().lines())
                .anyMatch(line -> line.matches("ottla_metrics_omitted\\{kind=\"topics\"} [1-9].*"))
                .noneMatch(line -> line.contains("messagesin") && line.contains("unshown"));
    }

    @Test
    void theAlertRulesAndTheManualNameSeriesThatExist() throws IOException {
        List<String> series = shown.scrape().lines();
        List<String> selectors =
                find("(ottla_warnings\\{[^}]+}|\\b(?:kafka|process|ottla_disk)_\\w+)", "alerts.yml").stream()
                        .map(selector -> selector.replace("job=\"ottla\",", ""))
                        .toList();
        List<String> rules = find("alert: (\\w+)", "alerts.yml");

        // A group has series only while it exists.
        assertThat(selectors)
                .filteredOn(selector -> !selector.startsWith("kafka_consumergroup_"))
                .isNotEmpty()
                .allSatisfy(selector -> assertThat(series).as(selector).anyMatch(line -> line.startsWith(selector)));
        assertThat(find("(?m)^\\| `(\\w+)` \\|.*\\| `Ottla\\w+` \\|$", "monitoring.md"))
                .containsExactlyInAnyOrderElementsOf(series.stream()
                        .filter(line -> line.startsWith("ottla_warnings{"))
                        .map(line -> line.split("\"")[1])
                        .toList());
        assertThat(find("`(Ottla\\w+)` \\|", "monitoring.md")).isSubsetOf(rules);
    }

    private static OttlaCluster node(String logDirs) {
        return OttlaCluster.builder()
                .set("log.dirs", logDirs)
                .set("ottla.metrics.max.topics", "0")
                .set("log.cleaner.backoff.ms", "50")
                .set("log.initial.task.delay.ms", "0")
                .set("log.retention.check.interval.ms", "100")
                .set("log.flush.offset.checkpoint.interval.ms", "100")
                .start();
    }

    private static void create(String topic, Map<String, String> settings) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(settings)))
                .all()
                .get();
    }

    private static void set(String topic, String name, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
                .all()
                .get();
    }

    private static void write(String topic, int records, int bytes) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", cluster.bootstrapServers());
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(topic, "key", "v".repeat(bytes)))
                        .get();
            }
        }
    }

    /** A folder with a file in it can be neither opened, replaced nor deleted as a file. */
    private static Path obstruct(Path path) throws IOException {
        Files.createFile(Files.createDirectory(path).resolve("content"));
        return path;
    }

    private static void clear(Path obstacle) throws IOException {
        Files.delete(obstacle.resolve("content"));
        Files.deleteIfExists(obstacle);
    }

    private static List<String> find(String regex, String page) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(Path.of("..", "..", "docs", page)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
