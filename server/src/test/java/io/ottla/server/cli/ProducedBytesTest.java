package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.ottla.server.Node;
import io.ottla.server.options.NodeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command and the console write a record with the schema and the bytes that the user has chosen. */
@Tag("nodes")
@Tag("part:cli")
class ProducedBytesTest {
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
    void anEditOfTheUnusedFormIsRefused() throws IOException {
        cluster.run(0, "produce edited --file " + cluster.file("{\"amount\":19.90,\"id\":1}"));
        String line = cluster.run(0, "tail edited --json --decode").out();

        assertThat(cluster.run(
                                1,
                                "produce edited --json --file "
                                        + cluster.file(line.replace("\"amount\":19.90", "\"amount\":5")))
                        .err())
                .contains("decoded.value was edited");
        cluster.run(
                0,
                "produce edited --json --file "
                        + cluster.file(line.replace("\"amount\":19.90,\"id\":1", "\"id\":1,\"amount\":19.9")));
        cluster.run(0, "produce edited --json --file " + cluster.file(line.replace("19.90", "7")));
        assertThat(cluster.run(0, "tail edited -n 1").out()).isEqualTo("{\"amount\":7,\"id\":1}\n");
    }

    @Test
    void anOlderVersionTakesWhatTheNewestRefuses() throws Exception {
        String record = "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"id\",\"type\":\"int\"}%s]}";
        cluster.run(
                0,
                "schema register versions-value "
                        + cluster.file(record.formatted(",{\"name\":\"old\",\"type\":\"int\"}")));
        cluster.run(0, "schema register versions-value " + cluster.file(record.formatted("")));

        cluster.run(0, "produce versions --schema-version 1 --file " + cluster.file("{\"id\":1,\"old\":2}"));
        cluster.http(
                "POST",
                "/console/api/topics/versions/records",
                "{'value':{'format':'schema','version':1,'text':'{\\'id\\':3,\\'old\\':4}'}}");
        cluster.run(
                0,
                "produce versions --json --schema --file "
                        + cluster.file(
                                cluster.run(0, "tail versions --json --decode").out()));

        assertThat(cluster.run(0, "tail versions --decode").out())
                .isEqualTo("{\"id\":1,\"old\":2}\n{\"id\":3,\"old\":4}\n".repeat(2));
        assertThat(cluster.run(1, "produce versions --schema-version 9").err()).contains("there is no version 9");
    }

    @Test
    void aDescriptorFileReadsAndWritesPlainMessages() throws IOException {
        FieldDescriptorProto id = FieldDescriptorProto.newBuilder()
                .setName("id")
                .setNumber(1)
                .setType(FieldDescriptorProto.Type.TYPE_INT32)
                .build();
        FileDescriptorProto.Builder shop = FileDescriptorProto.newBuilder()
                .setName("shop.proto")
                .setPackage("shop")
                .setSyntax("proto3");
        List.of("Key", "Order")
                .forEach(name -> shop.addMessageType(
                        DescriptorProto.newBuilder().setName(name).addField(id)));
        String file = " --descriptor-file "
                + Files.write(
                        folder.resolve("shop.desc"),
                        FileDescriptorSet.newBuilder().addFile(shop).build().toByteArray());
        String both = file + " --message Order --key-message shop.Key";

        cluster.run(0, "produce plain --key-separator ; --file " + cluster.file("{\"id\":1};{\"id\":150}") + both);

        assertThat(cluster.run(0, "tail plain --keys --key-as hex --value-as hex")
                        .out())
                .isEqualTo("08 01\t08 96 01\n");
        assertThat(cluster.run(0, "tail plain --keys --where id=150" + both).out())
                .isEqualTo("{\"id\":1}\t{\"id\":150}\n");
        assertThat(cluster.run(2, "tail plain" + file).err()).contains("shop.Key, shop.Order");
        assertThat(cluster.run(2, "tail plain --descriptor-file " + cluster.file("syntax = \"proto3\";"))
                        .err())
                .contains("protoc --include_imports");
    }

    @Test
    void untouchedHeadersKeepTheirBytes() throws Exception {
        String kept = "{\"key\":\"a\",\"value\":{\"base64\":\"/wA=\"}},{\"key\":\"a\",\"value\":null}";
        cluster.run(0, "produce headed --json --file " + cluster.file("{\"value\":\"v\",\"headers\":[" + kept + "]}"));

        cluster.http(
                "POST",
                "/console/api/topics/headed/records",
                "{'value':{'format':'same'},'source':{'partition':0,'offset':0},'headers':[{'same':0},{'same':1},{'name':'b','text':'c'}]}");

        assertThat(cluster.run(0, "tail headed --from 1 --json").out())
                .contains("[" + kept + ",{\"key\":\"b\",\"value\":\"c\"}]");
    }

    @Test
    void aLogicalTypeThatReadersIgnoreGetsAWarning() throws IOException {
        var schema =
                cluster.file("{\"type\":\"bytes\",\"logicalType\":\"decimal\",\"precision\":\"12\",\"scale\":\"2\"}");

        assertThat(cluster.run(0, "schema register prices-value " + schema).err())
                .contains("readers ignore the logical type decimal");
        assertThat(cluster.run(0, "produce prices --schema --file " + cluster.file("\"19.99\""))
                        .err())
                .contains("readers ignore the logical type decimal");
    }

    @Test
    void aSubjectsEscapeCodesDoNotReachTheTerminal() throws IOException {
        String subject = "red\u001b[31m";

        assertThat(cluster.run(0, "schema register " + subject + " " + cluster.file("\"int\""))
                                .out()
                        + cluster.run(0, "schema delete " + subject).out())
                .contains("registered red", "deleted red")
                .doesNotContain("\u001b");
    }

    @Test
    void aKeyIsEncodedWithTheChosenVersion() throws IOException {
        cluster.run(0, "schema register keyed-key " + cluster.file("\"int\""));
        cluster.run(0, "schema register keyed-key " + cluster.file("\"long\""));

        cluster.run(0, "produce keyed --key-schema-version 1 --key-separator ; --file " + cluster.file("5;plain"));

        JsonNode line = OnNode.JSON.readTree(
                cluster.run(0, "tail keyed --json --decode").out());
        assertThat(line.at("/decoding/key/version").asInt()).as("%s", line).isOne();
        assertThat(line.path("value").asText()).isEqualTo("plain");
    }
}
