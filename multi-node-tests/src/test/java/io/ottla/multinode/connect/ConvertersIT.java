package io.ottla.multinode.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every converter and transform from a source to a sink, in a worker process of the built jar. */
@Tag("system")
@Tag("part:connect")
class ConvertersIT {
    private static final String CONNECT = "org.apache.kafka.connect.";

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.with(settings -> settings.with("ottla.connect.heap", "192m"));

    private final ConnectClient api =
            new ConnectClient(NODE.process().addresses().http());

    @BeforeAll
    static void installPlugins() throws IOException {
        Plugins.installFileConnectors(Plugins.of(NODE.process()));
    }

    @ParameterizedTest
    @CsvSource({
        "AVRO, io.ottla.connect.convert.avro.AvroConverter",
        "PROTOBUF, io.ottla.connect.convert.protobuf.ProtobufConverter",
        "JSON, io.ottla.connect.convert.json.JsonSchemaConverter"
    })
    void carriesAStruct(String format, String converter, @TempDir Path dir) throws IOException {
        FileCopy copy = FileCopy.create(NODE.bootstrap(), format, dir);
        Map<String, String> source = copy.source(
                "transforms=wrap",
                "transforms.wrap.type=org.apache.kafka.connect.transforms.HoistField$Value",
                "transforms.wrap.field=line");
        copy.append("one", "two");

        create(format + "-source", source, converter);
        create(format + "-sink", copy.sink(), converter);

        copy.awaitSink("Struct{line=one}", "Struct{line=two}");
        assertThat(api.get("/subjects/" + format + "-value/versions/1")
                        .body()
                        .path("schemaType")
                        .asText("AVRO"))
                .isEqualTo(format);
    }

    @Test
    void everyOtherConverterCarriesItsType(@TempDir Path dir) throws IOException {
        // Each has the type to which the source casts its line, and the line that the sink then writes.
        Map<String, List<String>> cases = Map.of(
                "storage.StringConverter", List.of("string", "7"),
                "json.JsonConverter", List.of("int32", "7"),
                "converters.ShortConverter", List.of("int16", "7"),
                "converters.IntegerConverter", List.of("int32", "7"),
                "converters.LongConverter", List.of("int64", "7"),
                "converters.FloatConverter", List.of("float32", "7.0"),
                "converters.DoubleConverter", List.of("float64", "7.0"),
                "converters.BooleanConverter", List.of("boolean", "true"));
        Map<FileCopy, String> expected = new HashMap<>();
        for (var each : cases.entrySet()) {
            String name = each.getKey();
            FileCopy copy = FileCopy.create(NODE.bootstrap(), name, dir);
            String type = each.getValue().get(0);
            copy.append(type.equals("boolean") ? "true" : "7");
            create(name + "-source", with(copy.source(), "Cast$Value spec=" + type), CONNECT + name);
            create(name + "-sink", copy.sink(), CONNECT + name);
            expected.put(copy, each.getValue().get(1));
        }
        FileCopy bytes = FileCopy.create(NODE.bootstrap(), "bytes", dir);
        JavaClients.produce(NODE.bootstrap(), "bytes", 0, 1);
        create("bytes-sink", with(bytes.sink(), "Cast$Value spec=string"), CONNECT + "converters.ByteArrayConverter");
        expected.put(bytes, Base64.getEncoder().encodeToString("value-0".getBytes(UTF_8)));

        expected.forEach(FileCopy::awaitSink);
        assertThat(listed("converter"))
                .filteredOn(name -> name.startsWith(CONNECT) && !name.endsWith("ByteArrayConverter"))
                .map(name -> name.substring(CONNECT.length()))
                .hasSameElementsAs(cases.keySet());
    }

    @Test
    void everyTransformAndPredicateChangesARecord(@TempDir Path dir) throws IOException {
        List<String> steps = new ArrayList<>(List.of("HoistField$Value field=day", "ValueToKey fields=day"));
        for (String side : List.of("$Key ", "$Value ")) {
            Stream.of(
                            "TimestampConverter field=day format=yyyy-MM-dd target.type=unix",
                            "Cast spec=day:string",
                            "InsertField static.field=secret static.value=hunter2",
                            "HeaderFrom fields=secret headers=seen operation=copy",
                            "MaskField fields=secret replacement=masked",
                            "ReplaceField renames=day:millis",
                            "HoistField field=outer",
                            "Flatten delimiter=_",
                            "HoistField field=wrapper",
                            "ExtractField field=wrapper",
                            "SetSchemaMetadata schema.name=Day")
                    .forEach(step -> steps.add(step.replaceFirst(" ", Matcher.quoteReplacement(side))));
        }
        steps.addAll(List.of(
                "InsertHeader header=drop value.literal=x",
                "DropHeaders headers=drop",
                "Filter predicate=HasHeaderKey",
                "Filter predicate=RecordIsTombstone",
                "Filter predicate=TopicNameMatches negate=true",
                "RegexRouter regex=lines replacement=transformed"));
        FileCopy copy = FileCopy.create(NODE.bootstrap(), "transformed", dir);
        Map<String, String> source = with(
                copy.source(
                        "predicates=HasHeaderKey,RecordIsTombstone,TopicNameMatches",
                        "predicates.HasHeaderKey.name=drop",
                        "predicates.TopicNameMatches.pattern=lines",
                        "topic=lines"),
                steps.toArray(String[]::new));
        for (String predicate : source.get("predicates").split(",")) {
            source.put("predicates." + predicate + ".type", CONNECT + "transforms.predicates." + predicate);
        }
        // A file's lines have no timestamp, which one transform needs. So the sink routes by time.
        Map<String, String> sink = with(copy.sink(), "TimestampRouter topic.format=${topic}-dated");
        copy.append("1970-01-02");
        create("transformed-source", source, CONNECT + "json.JsonConverter");
        create("transformed-sink", sink, CONNECT + "json.JsonConverter");

        copy.awaitSink("Struct{outer_millis=86400000,outer_secret=masked}");
        ConsumerRecord<String, String> record =
                JavaClients.readAll(NODE.bootstrap(), "transformed").get(0);
        assertThat(record.key()).contains("86400000", "masked", "Day");
        assertThat(record.headers()).map(Header::key).containsExactly("seen", "seen");
        assertThat(Stream.concat(source.values().stream(), sink.values().stream()))
                .containsAll(listed("transformation"))
                .containsAll(listed("predicate"));
    }

    @Test
    void theBuildRefusesAJarThatLacksAClassWhichOurCodeNames(@TempDir Path dir) throws IOException {
        Path home = Build.launcher().getParent();
        Path built = home.resolve("server/target/ottla.jar");
        Path broken = dir.resolve("broken.jar");
        try (FileSystem from = FileSystems.newFileSystem(built);
                FileSystem to = FileSystems.newFileSystem(broken, Map.of("create", "true"))) {
            Path mapper =
                    Files.createDirectories(to.getPath("io/ottla/serdes/json")).resolve("JsonMapper.class");
            Files.copy(from.getPath(mapper.toString()), mapper);
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String check = home.resolve("packaging/CheckClasses.java").toString();
        assertThatThrownBy(() -> ClientProcess.command(java, "-cp", built.toString(), check, broken.toString())
                        .output())
                .hasMessageContaining("The jar lacks com/fasterxml/jackson/datatype/jsr310/JavaTimeModule.class");
    }

    private List<String> listed(String type) {
        List<String> classes = api.get("/connector-plugins?connectorsOnly=false")
                .body()
                .valueStream()
                .filter(plugin -> plugin.path("type").asText().equals(type))
                .map(plugin -> plugin.path("class").asText())
                .toList();
        assertThat(classes).isNotEmpty();
        return classes;
    }

    /** Adds transforms, each written as its class and its settings. */
    private static Map<String, String> with(Map<String, String> config, String... transforms) {
        List<String> aliases = new ArrayList<>();
        for (String transform : transforms) {
            String alias = "step" + aliases.size();
            aliases.add(alias);
            String[] words = transform.split(" ");
            config.put("transforms." + alias + ".type", CONNECT + "transforms." + words[0]);
            Stream.of(words)
                    .skip(1)
                    .map(word -> word.split("=", 2))
                    .forEach(setting -> config.put("transforms." + alias + "." + setting[0], setting[1]));
        }
        config.put("transforms", String.join(",", aliases));
        return config;
    }

    private void create(String name, Map<String, String> config, String converter) {
        config.put("value.converter", converter);
        config.put(
                "key.converter",
                CONNECT + (name.startsWith("transformed") ? "json.JsonConverter" : "storage.StringConverter"));
        api.create(name, config);
    }
}
