package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.server.Node;
import io.ottla.server.options.NodeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The words, exit codes and JSON that scripts rely on, for topics, groups and schemas. */
@Tag("nodes")
@Tag("part:cli")
class EverydayCommandsTest {
    private static final String SCHEMA =
            "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"a\",\"type\":\"int\"}]}";

    @TempDir
    static Path folder;

    private static Node node;

    @BeforeAll
    static void start() {
        node = Node.start(NodeOptions.dev(folder.resolve("node")).onFreePorts());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void createsListsDescribesAltersAndDeletesTopics() throws IOException {
        kafka(0, "topic create life --partitions 2");
        kafka(0, "topic create life --if-not-exists");
        kafka(1, "topic create life");
        assertThat(json("topic list").findValuesAsText("name")).contains("life");

        kafka(0, "topic alter life --partitions 4 --config retention.ms=1000 --yes");
        JsonNode described = json("topic describe life").get(0);
        assertThat(described.get("partitions")).hasSize(4);
        assertThat(described.at("/configs/retention.ms").asText()).isEqualTo("1000");

        kafka(0, "topic delete life --yes");
        assertThat(kafka(1, "topic describe life").err()).hasLineCount(1);
    }

    @Test
    void tailsFromWhereItIsTold() throws IOException {
        fill("tailed", 20);

        assertThat(kafka(0, "tail tailed").out()).hasLineCount(10).endsWith("value-19\n");
        assertThat(kafka(0, "tail tailed --from 18").out()).isEqualTo("value-18\nvalue-19\n");
        assertThat(kafka(0, "tail tailed --from beginning --max 2 --format %p/%o:%k\\n")
                        .out())
                .isEqualTo("0/0:key-0\n0/1:key-1\n");
        JsonNode last = json("tail tailed --max 1");
        assertThat(last.get("offset").asLong()).isEqualTo(19);
        assertThat(last.get("key").asText()).isEqualTo("key-19");
    }

    @Test
    void anUndoGivesNoOffsetToATopicThatWasCreatedAgain() throws Exception {
        Path undo = folder.resolve("undo-again");
        fill("again", 10);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka().toString()))) {
            admin.alterConsumerGroupOffsets("late", Map.of(new TopicPartition("again", 0), new OffsetAndMetadata(8)))
                    .all()
                    .get();
        }
        kafka(0, "group reset late --topic again --to-earliest --execute --undo-file " + undo);
        kafka(0, "topic delete again --yes");
        fill("again", 10);

        assertThat(kafka(1, "group undo " + undo + " --execute").err()).contains("created again", "again;");
    }

    @Test
    void showsMovesAndDeletesGroups() throws Exception {
        Map<TopicPartition, OffsetAndMetadata> noted =
                Map.of(new TopicPartition("grouped", 0), new OffsetAndMetadata(4, "noted"));
        Path undo = folder.resolve("undo");
        fill("grouped", 10);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka().toString()))) {
            admin.alterConsumerGroupOffsets("movers", noted).all().get();
            assertThat(json("group list").findValuesAsText("group")).contains("movers");

            assertThat(lagAfter("reset movers --topic grouped --to-earliest"))
                    .as("only shown")
                    .isEqualTo(6);
            assertThat(lagAfter("reset movers --topic grouped:0 --to-earliest --execute --undo-file " + undo))
                    .isEqualTo(10);
            assertThat(lagAfter("undo " + undo)).as("only shown").isEqualTo(10);
            assertThat(lagAfter("undo " + undo + " --execute")).isEqualTo(6);
            assertThat(admin.listConsumerGroupOffsets("movers")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .isEqualTo(noted);
        }
        assertThat(lagAfter("reset movers --topic grouped --shift-by 3 --execute --undo-file " + undo + 2))
                .isEqualTo(3);
        assertThat(lagAfter("reset movers --topic grouped --to-latest --execute --undo-file " + undo + 3))
                .isZero();

        kafka(0, "group delete movers --yes");
        kafka(1, "group describe movers");
    }

    @Test
    void showsGroupsOfOthersThanConsumersAndMovesNoneThatIsInUse() throws IOException {
        kafka(0, "topic create used");
        try (RawMember worker = RawMember.join(node.kafka().toString(), "workers", "connect")) {
            JsonNode group = json("group describe workers").get(0);
            assertThat(group.get("type").asText()).isEqualTo("Classic");
            assertThat(group.get("protocol").asText()).isEqualTo("connect");
            assertThat(group.at("/members/0/memberId").asText()).isEqualTo(worker.id());
            assertThat(kafka(0, "group describe workers").out()).contains("Classic connect, 1 member");
            assertThat(kafka(0, "group list --type classic --state Stable,CompletingRebalance")
                            .out())
                    .contains("workers");
            assertThat(kafka(0, "group list --type consumer").out()).doesNotContain("workers");
            assertThat(kafka(0, "group list --state empty").out()).doesNotContain("workers");
            kafka(2, "group list --state tired");

            assertThat(kafka(1, "group reset workers --topic used --to-earliest")
                            .err())
                    .hasLineCount(1)
                    .contains("1 member", "stop its consumers");
        }
    }

    @Test
    void describesTheCluster() throws IOException {
        JsonNode cluster = json("cluster describe");

        assertThat(cluster.get("clusterId").asText()).isNotBlank();
        assertThat(cluster.get("brokers")).hasSize(1);
        assertThat(cluster.at("/brokers/0/port").asInt()).isEqualTo(node.kafka().port());
    }

    @Test
    void registersListsShowsChecksAndDeletesSchemas() throws IOException {
        Path one = Files.writeString(folder.resolve("one.avsc"), SCHEMA);
        Path bad = Files.writeString(folder.resolve("bad.avsc"), SCHEMA.replace("\"a\"", "\"b\""));

        assertThat(schema(0, "register orders-value " + one).out())
                .isEqualTo("registered orders-value version 1 with id 1\n");
        assertThat(schema(0, "list").out().lines()).last().asString().startsWith("orders-value");
        assertThat(schema(0, "show orders-value").out()).isEqualTo(SCHEMA + "\n");
        assertThat(schema(0, "show --id 1").out()).isEqualTo(SCHEMA + "\n");

        assertThat(schema(0, "check orders-value " + one).out()).isEqualTo("compatible\n");
        assertThat(schema(0, "check orders-value " + one).err()).isEmpty();
        assertThat(schema(0, "check order-value " + bad).err()).contains("nothing was compared");
        assertThat(schema(1, "check orders-value " + bad).out()).isEqualTo("""
                        incompatible
                          A field of the new schema has no default and is missing in the old schema: b
                          It was compared with version 1, in the compatibility mode BACKWARD.
                        """);
        assertThat(schema(1, "register orders-value " + bad).err())
                .hasLineCount(1)
                .contains("40901", "is missing in the old schema: b; It was compared")
                .doesNotContain("errorType", "oldSchema");

        assertThat(schema(0, "delete orders-value").out()).isEqualTo("deleted orders-value version 1\n");
        assertThat(schema(0, "delete orders-value --permanent --yes").out())
                .isEqualTo("deleted orders-value version 1\n");
        schema(1, "show orders-value");
    }

    private static void fill(String topic, int records) throws IOException {
        Path file = Files.write(
                folder.resolve(topic),
                IntStream.range(0, records)
                        .mapToObj(n -> "key-" + n + ":value-" + n)
                        .toList());
        kafka(0, "topic create " + topic + " --partitions 1");
        kafka(0, "produce " + topic + " --key-separator : --file " + file);
    }

    private static long lagAfter(String groupCommand) throws IOException {
        kafka(0, "group " + groupCommand);
        return json("group describe movers").at("/0/partitions/0/lag").asLong();
    }

    private static JsonNode json(String line) throws IOException {
        return new ObjectMapper().readTree(kafka(0, line + " --json").out());
    }

    private static CapturedCli kafka(int exitCode, String line) {
        return CapturedCli.run(exitCode, line + " --bootstrap " + node.kafka());
    }

    private static CapturedCli schema(int exitCode, String line) {
        return CapturedCli.run(exitCode, "schema " + line + " --registry http://" + node.http());
    }
}
