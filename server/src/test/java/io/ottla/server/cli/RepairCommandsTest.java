package io.ottla.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.Node;
import io.ottla.server.cli.output.Console;
import io.ottla.server.options.NodeOptions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of a repair find the right records, write what was meant, and change only what was named. */
@Tag("nodes")
@Tag("part:cli")
class RepairCommandsTest {
    private static final String LETTER = "{\"value\":\"%s\",\"headers\":{\"kafka_dlt-original-topic\":\"%s\"}}\n";

    @TempDir
    static Path folder;

    private static OnNode cluster;

    @BeforeAll
    static void start() {
        cluster = new OnNode(Node.start(NodeOptions.dev(folder.resolve("node")).onFreePorts()), folder);
    }

    @AfterAll
    static void stop() {
        cluster.node().close();
    }

    @Test
    void aTimeIsThatOfARecordAndNotOfAMarker() throws Exception {
        cluster.run(0, "topic create events --config retention.ms=-1");
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.node().kafka().toString(), "transactional.id", "events");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (long time = 1; time <= 6; time++) {
                producer.beginTransaction();
                var unused = producer.send(new ProducerRecord<>("events", 0, time, "k", "v" + time));
                producer.commitTransaction();
            }
        }
        // It follows the last marker.
        cluster.run(0, "produce events --file " + cluster.file("now"));

        for (String options : List.of("", " --decode")) {
            assertThat(cluster.run(0, "tail events --from @3 --until @5" + options)
                            .out())
                    .isEqualTo("v3\nv4\n");
        }
        assertThat(cluster.run(0, "tail events --from @6").out()).startsWith("v6\n");
        String search = "/console/api/topics/events/records?before=5&from=";
        JsonNode first = cluster.http("GET", search + "timestamp&at=3&limit=1", "");
        String next = "&cursor=" + first.path("cursor").asText() + "&until="
                + first.path("until").asText();
        assertThat(first.findValuesAsText("timestamp")).containsExactly("3");
        assertThat(cluster.http("GET", search + "timestamp&at=3" + next, "").findValuesAsText("timestamp"))
                .containsExactly("4");
        assertThat(cluster.http("GET", search + "newest", "").findValuesAsText("timestamp"))
                .containsExactly("4", "3", "2", "1");
    }

    @Test
    void anEndThatCannotBeMeantIsRefused() throws Exception {
        cluster.run(0, "produce ended --file " + cluster.file("a"));

        assertThat(cluster.run(2, "tail ended --from beginning --until 1798000000000")
                        .err())
                .contains("write @1798000000000");
        assertThat(cluster.run(2, "tail ended --from 1h --until 2h").err()).contains("before --from");
        assertThat(cluster.run(2, "tail ended --from 5 --until 4").err()).contains("before --from");
        assertThat(cluster.http("GET", "/console/api/topics/ended/records?from=timestamp&at=5&before=4", "")
                        .path("message")
                        .asText())
                .contains("before the start");
    }

    @Test
    void anEmptyConditionIsNamed() throws IOException {
        cluster.run(0, "produce unfiltered --file " + cluster.file("a"));

        assertThat(cluster.run(0, "tail unfiltered --where=").err()).contains("--where is empty");
    }

    @Test
    void recordsThatAreDeletedDuringAnExportAreNamed() throws Exception {
        Path smallFetches = cluster.file("max.partition.fetch.bytes=1");
        for (String options : List.of("", " --decode")) {
            String topic = "shrinking" + options.length();
            cluster.run(0, "produce " + topic + " --file " + cluster.file(("x".repeat(200) + "\n").repeat(6_000)));
            ByteArrayOutputStream err = new ByteArrayOutputStream();
            ByteArrayOutputStream deleting = new ByteArrayOutputStream() {
                @Override
                public synchronized void write(byte[] bytes, int from, int length) {
                    if (size() == 0) {
                        cluster.run(0, "topic delete-records " + topic + " --before-offset 5990 --yes");
                    }
                    super.write(bytes, from, length);
                }
            };
            String line = "tail " + topic + " --from beginning --format %o\\n --client-config " + smallFetches + " -b "
                    + cluster.node().kafka() + options;
            Console console =
                    new Console(InputStream.nullInputStream(), new PrintStream(deleting), new PrintStream(err), false);

            assertThat(new OttlaCli(console).execute(line.split(" "))).isZero();

            assertThat(deleting.toString(UTF_8)).endsWith("5999\n");
            assertThat(err.toString(UTF_8))
                    .contains("to 5989 of partition 0 were deleted before they were read")
                    .hasLineCount(1);
            assertThat(cluster.http("GET", "/console/api/topics/" + topic + "/records?from=beginning&cursor=0:90", "")
                            .path("deleted")
                            .asInt())
                    .isEqualTo(5_900);
        }
    }

    @Test
    void aConditionLooksThroughTheNameOfABranch() throws IOException {
        register("unions", """
                {'name':'event','type':[
                  {'type':'record','name':'Created','fields':[{'name':'id','type':'long'},{'name':'sum','type':'int'}]},
                  {'type':'record','name':'Cancelled','fields':[{'name':'id','type':'long'}]}]},
                {'name':'n','type':['int','long']}""");
        String line = "{\"event\":{\"Cancelled\":{\"id\":5}},\"n\":{\"long\":7}}\n";
        cluster.run(0, "produce unions --schema --file " + cluster.file(line));

        for (String where : List.of("event.id=5", "n=7", "n>6", "event.Cancelled.id=5", "n.long=7")) {
            assertThat(cluster.run(0, "tail unions --decode --where " + where).out())
                    .as(where)
                    .isEqualTo(line);
        }
        for (String where : List.of("event.id!=5", "n!=7", "event=5")) {
            assertThat(cluster.run(0, "tail unions --where " + where).out())
                    .as(where)
                    .isEmpty();
        }
    }

    @Test
    void aNumberThatAToolHasRoundedIsNotWritten() throws IOException {
        register("rounded", """
                {'name':'id','type':'long'},{'name':'state','type':'string'},
                {'name':'sum','type':{'type':'bytes','logicalType':'decimal','precision':30,'scale':9}}""");
        String data = "{\"id\":1234567890123456789,\"state\":\"RETRY\",\"sum\":1234567890.123456789}";
        cluster.run(0, "produce rounded --schema --file " + cluster.file(data));
        String line = cluster.run(0, "tail rounded --json --decode").out().replace("\"RETRY\"", "\"NEW\"");
        String produce = "produce rounded --json --schema --file ";

        assertThat(cluster.run(1, produce + cluster.file(line.replace(":1234567890123456789", ":1234567890123456800")))
                        .err())
                .contains("1234567890123456789 was rounded to 1234567890123456800");
        assertThat(cluster.run(1, produce + cluster.file(line.replace(".123456789}", ".1234567}")))
                        .err())
                .contains("was rounded");
        cluster.run(0, produce + cluster.file(line.replace(":1234567890123456789", ":1234567890123456790")));

        assertThat(cluster.run(0, "tail rounded --from 1 --decode").out())
                .isEqualTo(data.replace("RETRY", "NEW").replace(":1234567890123456789", ":1234567890123456790") + "\n");
    }

    @Test
    void anEditedTombstoneIsEncoded() throws IOException {
        register("revived", "{'name':'id','type':'long'}");
        cluster.run(0, "produce revived --json --file " + cluster.file("{\"key\":\"k\",\"value\":null}"));
        String line = cluster.run(0, "tail revived --json --decode").out();
        String edited = line.replaceFirst("(\"decoded\":.*?\"value\":)null", "$1{\"id\":5}");

        cluster.run(0, "produce revived --json --schema --file " + cluster.file(line + edited));

        assertThat(cluster.run(0, "tail revived --from 1 --json --decode").out().lines())
                .satisfiesExactly(
                        same -> assertThat(same).doesNotContain("\"id\""),
                        changed -> assertThat(changed).contains("{\"id\":5}"));
    }

    @Test
    void aCopyOfASchemasIdIsNamedOnce() throws IOException {
        register("copied", "{'name':'id','type':'long'}");
        cluster.run(0, "produce copied --schema --file " + cluster.file("{\"id\":1}\n{\"id\":2}"));
        Path lines = cluster.file(cluster.run(0, "tail copied --json --decode").out());

        cluster.run(0, "topic create elsewhere");

        assertThat(cluster.run(0, "produce elsewhere --json --file " + lines).err())
                .containsOnlyOnce("keeps its schema id");
        assertThat(cluster.run(0, "produce copied --json --file " + lines).err())
                .as("the topic has these records, so their registry is this one")
                .doesNotContain("schema id");
        assertThat(cluster.run(0, "produce copied --json --schema --file " + lines)
                        .err())
                .doesNotContain("schema id");
    }

    @Test
    void sendingBackCreatesNoMistypedTopic() throws IOException {
        Path letters = cluster.file(LETTER.formatted("a", "bills"));

        assertThat(cluster.run(1, "produce bils --json --send-back --file " + letters)
                        .err())
                .contains("'bils' does not exist");
        cluster.run(0, "produce bills --json --send-back --file " + letters);

        assertThat(cluster.run(0, "topic list").out()).contains("bills").doesNotContain("bils");
    }

    @Test
    void sendingBackSkipsRecordsWithoutAnOrigin() throws IOException {
        String stray = "{\"value\":\"stray\"}\n";
        String produce = "produce parcels --json --send-back --file ";
        Path letters = cluster.file(LETTER.formatted("a", "parcels") + stray + LETTER.formatted("b", "parcels"));

        assertThat(cluster.run(0, produce + letters).err()).contains("left out 1 record");
        cluster.run(1, produce + cluster.file(stray));

        assertThat(cluster.run(0, "tail parcels").out()).isEqualTo("a\nb\n");
    }

    @Test
    void anUndoFileBelongsToItsCluster() throws Exception {
        Path undo = reset("elsewhere", 1);
        String id = OnNode.JSON.readTree(undo.toFile()).path("clusterId").asText("none");
        Path foreign = cluster.file(Files.readString(undo).replace(id, "another"));

        assertThat(cluster.run(1, "group undo --execute " + foreign).err()).contains("cluster another", id);

        assertThat(cluster.run(0, "group describe elsewhere").out()).containsPattern("elsewhere +0 +1 ");
    }

    @Test
    void anUndoSavesOffsetsThatHaveMovedSince() throws IOException {
        reset("moved", 1);
        Path undo = reset("moved", 2);
        reset("moved", 3);

        String remarks = cluster.run(0, "group undo --execute " + undo).err();

        assertThat(remarks).contains("has moved in moved-0", "Restore them with");
        cluster.run(0, remarks.replaceFirst("(?s).*(group undo \\S+ --execute).*", "$1"));
        assertThat(cluster.run(0, "group describe moved").out()).containsPattern("moved +0 +3 ");
    }

    @Test
    void anUndoFileWithoutAClusterWorksWithAWarning() throws IOException {
        reset("earlier", 1);
        Path undo = cluster.file("""
                {"group":"earlier","offsets":[{"topic":"earlier","partition":0,"committedOffset":2}]}""");

        assertThat(cluster.run(0, "group undo --execute " + undo).err()).contains("names no cluster");

        assertThat(cluster.run(0, "group describe earlier").out()).containsPattern("earlier +0 +2 ");
    }

    @Test
    void anEmptySubjectIsNotTheWholeRegistry() {
        String url = cluster.node().httpUrl().toString();

        assertThat(new CapturedCli().execute("schema", "compatibility", "", "--set", "NONE", "--url", url))
                .isEqualTo(2);
        assertThat(new CapturedCli().execute("connect", "delete", "", "--url", url))
                .isEqualTo(2);

        assertThat(cluster.run(0, "schema compatibility").out()).isEqualTo("BACKWARD\n");
        CapturedCli person = new CapturedCli();
        person.answering("", "schema compatibility one --set FULL --url " + url);
        person.answering("", "schema compatibility --set BACKWARD --url " + url);
        assertThat(person.err())
                .contains("Set the compatibility mode of one", "Set the default compatibility mode", url);
    }

    @Test
    void aRefusedPartitionCountChangesNoSetting() {
        cluster.run(0, "topic create wide --partitions 2");

        cluster.run(1, "topic alter wide --config retention.ms=7d --partitions 1");

        assertThat(cluster.run(0, "topic describe wide").out()).doesNotContain("retention.ms");
    }

    @Test
    void theValueOfAnOptionIsNoFileOfArguments() throws IOException {
        Path file = cluster.file("--keys");
        cluster.run(0, "produce at --key-separator = --file " + cluster.file("@" + file + "=v"));

        assertThat(cluster.run(0, "tail at --key-equals @" + file).out()).isEqualTo("v\n");
        assertThat(cluster.run(0, "tail at @" + file).out()).isEqualTo("@" + file + "\tv\n");
    }

    @Test
    void recordsWithoutAcknowledgementsAreCalledSo() throws IOException {
        assertThat(cluster.run(0, "produce unsure --acks 0 --file " + cluster.file("a"))
                        .err())
                .contains("not acknowledged");
    }

    @Test
    void aPipeAtATerminalMayGiveTheAnswer() throws IOException {
        cluster.run(0, "produce piped --file " + cluster.file("a"));
        PrintStream out = new PrintStream(new ByteArrayOutputStream());
        Console console = new Console(new ByteArrayInputStream("piped\n".getBytes(UTF_8)), out, out, true);
        String line = "topic delete-records piped --all -b " + cluster.node().kafka();

        assertThat(new OttlaCli(console).execute(line.split(" "))).isZero();
    }

    private static void register(String topic, String fields) throws IOException {
        String schema = "{'type':'record','name':'R','fields':[" + fields + "]}";
        cluster.run(0, "schema register " + topic + "-value " + cluster.file(schema.replace('\'', '"')));
    }

    /** Resets a group in the topic of its name, and returns the undo file. */
    private static Path reset(String group, int offset) throws IOException {
        Path undo = folder.resolve(group + offset);
        cluster.run(0, "produce " + group + " --file " + cluster.file("a\nb\nc\n"));
        cluster.run(
                0,
                "group reset " + group + " --topic " + group + " --to-offset " + offset + " --execute --undo-file "
                        + undo);
        return undo;
    }
}
