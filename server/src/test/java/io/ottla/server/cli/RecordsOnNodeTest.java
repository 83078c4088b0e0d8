package io.ottla.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.ottla.server.Node;
import io.ottla.server.cli.connect.ConnectFiles;
import io.ottla.server.cli.options.CredentialOptions;
import io.ottla.server.cli.options.RegistryAccess;
import io.ottla.server.cli.options.RegistryAddress;
import io.ottla.server.cli.output.Console;
import io.ottla.server.options.NodeOptions;
import io.ottla.web.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code tail} and {@code produce} with the registry, and users' files as bodies, against one node in this JVM. */
@Tag("nodes")
@Tag("part:cli")
class RecordsOnNodeTest {
    private static final String PAYMENT = """
            {"type": "record", "name": "Payment", "doc": "Köln", "fields": [
              {"name": "amount", "type": {"type": "bytes", "logicalType": "decimal", "precision": 12, "scale": 2}},
              {"name": "note", "type": ["null", "string"], "default": null}]}""";

    @TempDir
    static Path folder;

    private static Node node;

    @BeforeAll
    static void start() throws IOException {
        node = Node.start(NodeOptions.dev(folder.resolve("node")).onFreePorts());
        CapturedCli.expect(0, "schema register payments-value " + file(PAYMENT) + " --url " + node.httpUrl());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void producesWithASchemaDecodesAndReplays() throws IOException {
        String lines = file(
                "20000000\t{\"amount\": \"19.99\", \"note\": \"Köln\"}\n\n1005\t{\"amount\": 21.84}\n3\t{\"amount\": 1.234}\n");

        assertThat(run(1, "produce payments --schema --key-as long --key-separator \\t --header a=b --file " + lines)
                        .err())
                .contains("line 4: value: the field amount has more than 2 digits after the point (2 records sent");
        CapturedCli decoded = run(0, "tail payments --decode --keys");
        assertThat(decoded.out())
                .isEqualTo("20000000\t{\"amount\":19.99,\"note\":\"Köln\"}\n1005\t{\"amount\":21.84,\"note\":null}\n");
        assertThat(decoded.err()).hasLineCount(1).contains("as long is a guess", "-as long, or choose");
        assertThat(run(0, "tail payments --where amount>20 --csv").out())
                .hasLineCount(2)
                .contains("\"1005\"");

        String original = run(0, "tail payments --json").out();
        run(0, "produce copy --json --keep-time --file " + file(original));
        assertThat(run(0, "tail copy --json").out()).isEqualTo(original.replace("\"payments\"", "\"copy\""));

        String edited = run(0, "tail payments --json --decode -n 1").out().replace("21.84", "5");
        run(0, "produce copy --json --subject payments-value --file " + file(edited));
        assertThat(run(0, "tail copy --decode -n 1").out()).isEqualTo("{\"amount\":5.00,\"note\":null}\n");
        assertThat(run(1, "produce copy --schema").err()).contains("there is no subject copy-value");
    }

    @Test
    void getPrintsTheNewestValueOfAKeyAndTellsAnAbsentKeyFromAnUnfinishedSearch() throws IOException {
        run(0, "topic create parts --partitions 3");
        run(0, "produce parts --key-separator = --partition 2 --file " + file("bolt=1\nnut=5\nbolt=2\n"));
        run(0, "produce parts --key-separator = --partition 0 --null - --file " + file("nut=-\nbolt=3\n"));

        assertThat(run(0, "get parts bolt").out()).isEqualTo("3\n");
        assertThat(run(0, "get parts bolt --partition 2 --json").out()).contains("\"offset\":2");
        assertThat(run(3, "get parts nut").err()).contains("deleted at partition 0, offset 0");
        assertThat(run(3, "get parts screw").err()).contains("no committed record with this key");
        assertThat(run(1, "get parts screw --timeout 0").err()).contains("has not finished", "5 offsets are left");
    }

    @Test
    void aReplayKeepsEachProtobufMessageAndRefusesWhatWasNotDecoded() throws IOException {
        String proto =
                file("syntax = \"proto3\"; message Created { int32 id = 1; } message Cancelled { int32 id = 1; }");
        CapturedCli.expect(0, "schema register events-value " + proto + " --type protobuf --url " + node.httpUrl());
        run(0, "produce events --message Cancelled --file " + file("{\"id\":1}"));
        run(0, "produce events --value-as hex --file " + file("00 00 00 00 63 02"));

        String lines = file(run(0, "tail events --json --decode").out());

        assertThat(run(1, "produce events-copy --json --subject events-value --file " + lines)
                        .err())
                .contains("line 2", "could not be decoded");
        assertThat(run(0, "tail events-copy --json --decode").out())
                .hasLineCount(1)
                .contains("\"message\":\"Cancelled\"");
        assertThat(run(1, "produce events --subject events-valeu").err()).contains("did you mean 'events-value'?");

        String repaired = file(run(0, "tail events --json --decode -n 1")
                .out()
                .replaceFirst("(\"decoded\":.*?\"value\":)\"[^\"]*\"", "$1{\"id\":2}"));
        assertThat(run(1, "produce events --json --schema --file " + repaired).err())
                .contains("Created, Cancelled", "--message");
        run(0, "produce events --json --schema --message Cancelled --file " + repaired);
        assertThat(run(0, "tail events --json --decode -n 1").out())
                .contains("\"message\":\"Cancelled\"", "{\"id\":2}");
    }

    @Test
    void aGuessedKeyIsFoundByBothReadingsAndNeverEncoded() throws IOException {
        CapturedCli.expect(0, "schema register stock-key " + file("\"long\"") + " --url " + node.httpUrl());
        // With the schema's id, the keys from 8,192 to 1,048,575 take eight bytes, as a plain long does.
        String records = "9000:a\n8191:b\n8192:c\n1048575:d\n1048576:e\n";
        run(0, "produce stock-dlt --key-separator : --key-subject stock-key --file " + file(records));

        for (String search : List.of("--key-equals 9000", "--where key=9000", "--contains 9000")) {
            assertThat(run(0, "tail stock-dlt --from beginning " + search).out())
                    .isEqualTo("a\n");
        }
        String guessed =
                run(0, "tail stock-dlt --from beginning --json --decode").out();
        assertThat(run(1, "produce stock --json --key-schema --file " + file(guessed))
                        .err())
                .contains("line 1", "is a guess", "--key-as schema");
        assertThat(run(0, "tail stock").out()).isEmpty();

        String chosen =
                run(0, "tail stock-dlt --from beginning --json --key-as schema").out();
        run(0, "produce stock --json --key-schema --file " + file(chosen));
        assertThat(run(0, "tail stock --decode --format %k:%s\\n").out()).isEqualTo(records);
        assertThat(run(0, "tail stock-dlt --from 1 --decode --format %k,").out())
                .isEqualTo("8191,8192,1048575,1048576,");
        run(2, "produce stock --key-separator : --key-as schema");
    }

    @Test
    void aReplayIntoItsOwnTopicWarnsOfAKeyThatChangesItsPartition() throws IOException {
        run(0, "topic create customers --partitions 6");
        String line = "{\"topic\":\"customers\",\"partition\":%d,\"key\":\"cust-7\",\"value\":null}";

        assertThat(run(0, "produce customers --json --file " + file(line.formatted(4)))
                        .err())
                .contains("line 1", "--keep-partition");
        assertThat(run(0, "produce customers --json --file " + file(line.formatted(1)))
                        .err())
                .doesNotContain("--keep-partition");
    }

    @Test
    void aCorrectionKeepsTheBytesAndThePartitionOfItsKey() throws IOException {
        String key = "{\"type\":\"record\",\"name\":\"Sku\",\"fields\":[{\"name\":\"sku\",\"type\":\"string\"}]%s}";
        run(0, "topic create shelf --partitions 3");
        register("shelf-key", key.formatted(""));
        register("shelf-value", "\"long\"");
        for (int partition = 0; partition < 3; partition++) {
            run(
                    0,
                    "produce shelf --key-separator = --key-schema --schema --partition " + partition + " --file "
                            + file("{\"sku\":\"tea\"}=-1"));
        }
        register("shelf-key", key.formatted(",\"doc\":\"An article.\""));
        String wrong = run(0, "tail shelf --json --decode").out();

        for (String options : List.of("--schema", "--schema --key-schema")) {
            assertThat(run(
                                    0,
                                    "produce shelf -q --json " + options + " --file "
                                            + file(wrong.replace("\"value\":-1", "\"value\":5")))
                            .err())
                    .isEmpty();
        }

        assertThat(run(0, "tail shelf --key-as hex --format %k\\n")
                        .out()
                        .lines()
                        .distinct())
                .hasSize(1);
        assertThat(run(0, "tail shelf --decode --format %p:%s\\n").out().lines())
                .containsExactlyInAnyOrder("0:-1", "0:5", "0:5", "1:-1", "1:5", "1:5", "2:-1", "2:5", "2:5");
    }

    @Test
    void aCopyToAnotherTopicOfThatNameIsPlacedByItsKey() throws IOException {
        run(0, "topic create regrown --partitions 6");
        run(0, "produce regrown --key-separator = --partition 4 --file " + file("other=1"));

        run(
                0,
                "produce regrown --json --file "
                        + file(
                                "{\"topic\":\"regrown\",\"partition\":4,\"offset\":0,\"key\":\"cust-7\",\"value\":\"2\"}"));

        assertThat(run(0, "tail regrown --partition 1").out()).isEqualTo("2\n");
    }

    @Test
    void recordsThatTheirSchemaDoesNotDecodeAreFoundAndCorrected() throws IOException {
        register(
                "broken-value",
                "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"name\",\"type\":\"string\"}]}");
        run(0, "produce broken --schema --file " + file("{\"name\":\"whole\"}\n".repeat(3)));
        String hex = run(0, "tail broken -n 1 --value-as hex").out().strip();
        run(0, "produce broken --value-as hex --file " + file(hex.substring(0, hex.length() - 2)));
        run(0, "produce broken --file " + file("{\"name\":\"plain\"}"));

        CapturedCli found = run(0, "tail broken --from beginning --undecodable --format %o,");
        assertThat(found.out()).isEqualTo("3,4,");
        assertThat(found.err()).contains("at the field name", "names no schema");
        assertThat(run(0, "tail broken --where name=x").err()).contains("partition 0, offset 3", "--undecodable");

        String lines = run(0, "tail broken --undecodable --json")
                .out()
                .replaceFirst("\"value\":\"00 [^\"]*\"", "\"value\":{\"name\":\"cut\"}");
        run(0, "produce broken --json --schema --file " + file(lines));
        assertThat(run(0, "tail broken --from 5 --value-as schema").out())
                .isEqualTo("{\"name\":\"cut\"}\n{\"name\":\"plain\"}\n");
        assertThat(run(0, "tail broken --from 5 --undecodable").out()).isEmpty();
    }

    @Test
    void aTopicWithoutASubjectHasNoUndecodableTextAndSaysSo() throws IOException {
        run(0, "produce unruled --file " + file("text"));

        CapturedCli found = run(0, "tail unruled --undecodable");

        assertThat(found.out()).isEmpty();
        assertThat(found.err()).contains("No subject unruled-value");
    }

    @Test
    void anIdOfTwoContextsIsAGuessUntilOneIsChosen() throws IOException {
        String schema = "{\"type\":\"record\",\"name\":\"P\",\"fields\":[{\"name\":\"%s\",\"type\":\"int\"}]}";
        register(":.eu:prices-value", schema.formatted("euros"));
        register(":.us:prices-value", schema.formatted("dollars"));
        run(0, "produce prices --subject :.us:prices-value --file " + file("{\"dollars\":7}"));

        assertThat(run(0, "tail prices --decode").err()).contains("guess", ".eu, .us", "--context");
        CapturedCli chosen = run(0, "tail prices --context .us");
        assertThat(chosen.out()).isEqualTo("{\"dollars\":7}\n");
        assertThat(chosen.err()).isEmpty();
    }

    @Test
    void unknownProtobufFieldsAreNamedAndNeverDroppedByEncoding() throws IOException {
        CapturedCli.expect(
                0,
                "schema register ahead-value " + file("syntax = \"proto3\"; message M { int32 id = 1; }")
                        + " --type protobuf --url " + node.httpUrl());
        run(0, "produce ahead --schema --file " + file("{\"id\":1}"));
        run(
                0,
                "produce ahead --value-as hex --file "
                        + file(run(0, "tail ahead --value-as hex").out().strip() + "4801"));

        CapturedCli found = run(0, "tail ahead --from 1 --where id=1 --json --decode");

        assertThat(found.err()).contains("[9], which M lacks");
        assertThat(run(1, "produce ahead --json --schema --file " + file(found.out()))
                        .err())
                .contains("would lose them");
    }

    private static void register(String subject, String schema) throws IOException {
        CapturedCli.expect(0, "schema register " + subject + " " + file(schema) + " --url " + node.httpUrl());
    }

    @Test
    void anApplicationsClientConfigNeitherMovesItsGroupNorBeatsTypedOptions() throws Exception {
        String config = " --client-config " + file("""
                group.id=application
                group.instance.id=one
                enable.auto.commit=true
                allow.auto.create.topics=true
                compression.type=gzip
                acks=all
                enable.idempotence=true
                """);
        run(0, "produce work --compression zstd --acks 1 --file " + file("job\n".repeat(100)) + config);
        run(0, "produce work --file " + file("job\n") + config);
        Map<TopicPartition, OffsetAndMetadata> stopped =
                Map.of(new TopicPartition("work", 0), new OffsetAndMetadata(10));
        try (Admin admin = Admin.create(
                Map.<String, Object>of("bootstrap.servers", node.kafka().toString()))) {
            admin.alterConsumerGroupOffsets("application", stopped).all().get();

            run(0, "tail work -n 1" + config);
            run(0, "tail work --from beginning --contains job" + config);
            run(1, "tail wrok" + config);

            assertThat(admin.listConsumerGroupOffsets("application")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .isEqualTo(stopped);
            assertThat(admin.listTopics().names().get()).doesNotContain("wrok");
        }
        try (Stream<Path> files = Files.walk(folder.resolve("node"))) {
            Path segment = files.filter(file -> file.endsWith("work-0/00000000000000000000.log"))
                    .findAny()
                    .orElseThrow();
            assertThat(MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)))
                            .batches())
                    .extracting(batch -> batch.compressionType().name)
                    .startsWith("zstd")
                    .endsWith("gzip");
        }
    }

    @Test
    void takesTheRegistryFromTheClientConfig() throws IOException {
        String config = " --client-config "
                + file("bootstrap.servers=" + node.kafka() + "\nschema.registry.url=" + node.httpUrl() + "\n");

        CapturedCli.expect(0, "produce filed --subject payments-value --file " + file("{\"amount\":1}") + config);

        assertThat(CapturedCli.expect(0, "tail filed --decode" + config)).contains("\"amount\":1.00");
        assertThat(CapturedCli.expect(0, "schema list" + config)).contains("payments-value");
    }

    @Test
    void aRegistryIsKnownByItsClusterId() throws IOException {
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/v1/metadata/id", call -> {
            try (call) {
                call.sendResponseHeaders(200, 0);
                call.getResponseBody().write("{\"scope\":{\"clusters\":{\"kafka-cluster\":\"x\"}}}".getBytes(UTF_8));
            }
        });
        Predicate<String> serves = url -> new RegistryAddress()
                .serves(url, new CredentialOptions(), node.kafka().toString())
                .orElse(false);
        other.start();
        try {
            assertThat(serves)
                    .accepts(node.httpUrl().toString())
                    .rejects("http://localhost:" + other.getAddress().getPort(), node.httpUrl() + "/nothing");
        } finally {
            other.stop(0);
        }
    }

    @Test
    void aCapitalMMeansMinutesWhereNothingIsDeleted() throws IOException {
        run(0, "produce aged --file " + file("young\n"));

        assertThat(run(0, "tail aged --from 6M").err()).contains("6M means 6 minutes");
        assertThat(CapturedCli.run(0, "group reset aging --topic aged --to-datetime 6M -b " + node.kafka())
                        .err())
                .contains("6M means 6 minutes");
    }

    @Test
    void plansShowTheTimeThatWasUnderstood() throws IOException {
        run(0, "produce audit --file " + file("kept\n"));

        assertThat(run(2, "topic delete-records audit --before-time 6M --yes").err())
                .contains("months");
        assertThat(run(0, "topic delete-records audit --before-time @1500 --dry-run")
                        .err())
                .contains("1970-01-01T00:00:01.500Z");
        assertThat(run(2, "topic delete-records audit --before-time 2999-01-01").err())
                .contains("2999-01-01T00:00:00Z", "1 record will be lost");
        assertThat(CapturedCli.expect(0, "group reset auditors --topic audit --to-datetime @1500 -b " + node.kafka()))
                .contains("1970-01-01T00:00:01.500Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tail export --from beginning --json", "tail export -f", "tail export --csv", "topic list"})
    void aCommandFailsIfItsOutputCannotBeWritten(String line) throws IOException {
        run(0, "produce export --file " + file("one\n"));
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(
                InputStream.nullInputStream(),
                new PrintStream(closed, false, UTF_8),
                new PrintStream(err, true, UTF_8),
                false);

        assertThat(new OttlaCli(console, line.split(" ", 2)[0]).execute((line + " -b " + node.kafka()).split(" ")))
                .isEqualTo(1);
        assertThat(err.toString(UTF_8)).contains("cannot write to standard output");
    }

    @Test
    void searchesAllPartitionsInOrderOfTime() {
        run(0, "topic create steps --partitions 6");
        try (KafkaProducer<String, String> producer = producer(Map.of("batch.size", 200_000, "linger.ms", 50))) {
            long start = System.currentTimeMillis() - 100_000;
            IntStream.range(0, 60_000)
                    .forEach(step -> producer.send(new ProducerRecord<>(
                            "steps", step * 7 % 6, start + step, "k" + step % 20_000, "{\"step\":" + step + "}")));
        }

        assertThat(run(0, "tail steps --from beginning --decode").out().lines())
                .containsExactlyElementsOf(IntStream.range(0, 60_000)
                        .mapToObj(step -> "{\"step\":" + step + "}")
                        .toList());
        assertThat(run(0, "tail steps --key-equals k7").out().lines())
                .containsExactly("{\"step\":7}", "{\"step\":20007}", "{\"step\":40007}");
        assertThat(run(0, "tail steps --where step<100 -n 2").out().lines())
                .containsExactly("{\"step\":98}", "{\"step\":99}");
        assertThat(run(2, "tail steps --where step").err()).contains("is no condition");
    }

    @Test
    void sendsDeadLettersBackToTheirPartition() throws IOException {
        run(0, "topic create orders --partitions 3");
        String letter =
                "{\"value\":\"%s\",\"headers\":{\"id\":\"1\",\"__connect.errors.topic\":\"%s\",\"__connect.errors.partition\":\"2\"}}\n";

        assertThat(run(
                                0,
                                "produce orders --json --send-back --file "
                                        + file(letter.formatted("mine", "orders") + letter.formatted("other", "bills")))
                        .err())
                .contains("1 record to orders", "left out 1 dead letter");
        assertThat(run(0, "tail orders --format %p:%s:%h").out()).isEqualTo("2:mine:id=1");
    }

    @Test
    void leavesOutAbortedRecordsOnRequestAndDecodesTheCoordinatorsTopics() {
        try (KafkaProducer<String, String> producer = producer(Map.of("transactional.id", "writer"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("ledger", "aborted"));
            producer.flush();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("ledger", "kept"));
            producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition("ledger", 0), new OffsetAndMetadata(41)), readers());
            producer.commitTransaction();
        }

        assertThat(run(0, "tail ledger").out()).isEqualTo("aborted\nkept\n");
        await().untilAsserted(() -> assertThat(
                        run(0, "tail ledger --isolation read_committed").out())
                .isEqualTo("kept\n"));
        assertThat(run(0, "tail ledger --decode").out()).isEqualTo("kept\n");
        await().untilAsserted(
                        () -> assertThat(run(0, "tail __consumer_offsets --decode --keys")
                                        .out())
                                .startsWith(
                                        "{\"type\":\"offset\",\"groupId\":\"readers\",\"topic\":\"ledger\",\"partition\":0}\t{\"offset\":41,"));
        assertThat(run(0, "tail __transaction_state --decode --where key.transactionalId=writer")
                        .out())
                .contains("\"partitions\":[{\"topic\":\"ledger\",\"partition\":0}]");
    }

    @Test
    void decodesTheRecordsOfShareGroups() throws Exception {
        try (KafkaProducer<String, String> producer = producer(Map.of());
                Admin admin = Admin.create(
                        Map.<String, Object>of("bootstrap.servers", node.kafka().toString()))) {
            producer.send(new ProducerRecord<>("jobs", "first")).get();
            admin.alterShareGroupOffsets("workers", Map.of(new TopicPartition("jobs", 0), 1L))
                    .all()
                    .get();
        }

        assertThat(run(0, "tail __share_group_state --decode --keys").out())
                .contains("\"group\":\"workers\"", "\"startOffset\":1,");
        assertThat(run(0, "tail __consumer_offsets --decode --keys --where key.groupId=workers")
                        .out())
                .startsWith("{\"type\":\"share group epoch\",\"groupId\":\"workers\"}\t{\"epoch\":2,");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void readsFilesAndBodiesAsWindowsSavesThem(String encoding) throws Exception {
        Function<String, byte[]> saved = text -> ("\uFEFF" + text + "\r\n").getBytes(Charset.forName(encoding));
        run(0, "topic create " + encoding);
        String cluster = "/v3/clusters/"
                + Json.first(send("/v3/clusters", null).body())
                        .at("/data/0/cluster_id")
                        .asText();

        assertThat(send("/subjects/payments-value", saved.apply(Json.text(Map.of("schema", PAYMENT))))
                        .body())
                .contains("\"version\":1");
        assertThat(send("/connectors", saved.apply("{\"name\":\"Köln\",\"config\":{\"name\":\"Bonn\"}}"))
                        .body())
                .contains("Köln");
        assertThat(send(cluster + "/links", saved.apply("{\"link_name\":\"Köln\"}"))
                        .body())
                .doesNotContain("JSON");
        send(
                cluster + "/topics/" + encoding + "/records",
                saved.apply("{\"value\":{\"type\":\"STRING\",\"data\":\"Köln\"}}"));
        assertThat(run(0, "tail " + encoding).out()).isEqualTo("Köln\n");

        Path file = folder.resolve(encoding);
        assertThat(ConnectFiles.read(Files.write(file, saved.apply("file=Köln")))
                        .path("file")
                        .asText())
                .isEqualTo("Köln");
        assertThat(ConnectFiles.connector(Files.write(file, saved.apply("# ours\r\n{\"name\":\"Köln\"}"))))
                .contains("Köln");
        assertThatThrownBy(() -> ConnectFiles.read(Files.write(file, saved.apply("// ours\r\n{\r\nname"))))
                .hasMessageMatching("(?s).*at line [34]:.*");
        assertThat(RegistryAccess.of(Files.write(file, saved.apply("bearer.auth.token=abc")))
                        .authorization())
                .contains("Bearer abc");
    }

    private static HttpResponse<String> send(String path, byte[] body) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(node.httpUrl() + path)).version(HttpClient.Version.HTTP_1_1);
        if (body != null) {
            request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofByteArray(body));
        }
        return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("bootstrap.servers", node.kafka().toString());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static ConsumerGroupMetadata readers() {
        Map<String, Object> settings = Map.of("bootstrap.servers", node.kafka().toString(), "group.id", "readers");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            return consumer.groupMetadata();
        }
    }

    private static String file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "input", ""), text)
                .toString();
    }

    private static CapturedCli run(int exitCode, String line) {
        CapturedCli cli = new CapturedCli();
        String address = " --bootstrap " + node.kafka() + (line.startsWith("topic") ? "" : " --url " + node.httpUrl());
        int actual = cli.execute((line + address).split(" "));
        assertThat(actual).as("%s: %s", line, cli.err()).isEqualTo(exitCode);
        return cli;
    }
}
