package io.ottla.server.cli.apply.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Value;
import io.ottla.server.cli.output.JsonOutput;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Reads and writes files, without a cluster. */
class ClusterFilesTest {
    private static final Map<String, String> ENVIRONMENT =
            Map.of("BILLING_PASSWORD", "s3cr$t", "STAGE", "test", "EMPTY", "");

    @TempDir
    Path folder;

    private List<Item> read(String text) throws IOException {
        Files.writeString(folder.resolve("a.yaml"), text);
        return read();
    }

    private List<Item> read() {
        return ClusterFiles.read(List.of(folder), EnumSet.allOf(Kind.class), ENVIRONMENT);
    }

    private static List<String> examples() throws IOException {
        return Pattern.compile("(?s)```yaml\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs/apply.md")))
                .results()
                .map(block -> block.group(1))
                .filter(block -> !block.contains("runs-on"))
                .toList();
    }

    @Test
    void aValueStaysTheTextThatWasTyped() throws IOException {
        Map<String, String> typed = new TreeMap<>();
        for (String text :
                List.of("no", "1.10", "007", "0x1F", "1e3", "null", "~", "True", "7d", "${topic}", "2027-01-01")) {
            typed.put("k" + typed.size() + ".ms", text);
        }
        String lines = typed.entrySet().stream()
                .map(one -> "      " + one.getKey() + ": " + one.getValue() + "\n")
                .collect(Collectors.joining());

        List<Item> items = read("connectors:\n  007:\n    settings:\n" + lines);

        assertThat(items.getFirst().name()).isEqualTo("007");
        assertThat(items.getFirst().texts()).isEqualTo(typed);
        assertThat(read(Export.of(items)).getFirst().texts()).isEqualTo(typed);
    }

    @Test
    void replacesReferencesOnce() throws IOException {
        Files.writeString(folder.resolve("token"), "\uFEFF${env:STAGE}\r\n");
        Files.writeString(folder.resolve("db.properties"), "user=shop\n");

        Item item = read("""
                connectors:
                  ${env:STAGE}.sink:
                    settings:
                      a: x-${env:BILLING_PASSWORD}-y
                      b: ${file:token}
                      c: ${file:db.properties:user}
                      d: $${file:/on/the/node:key}
                """).getFirst();

        assertThat(item.name()).isEqualTo("test.sink");
        assertThat(item.texts())
                .isEqualTo(
                        Map.of("a", "x-s3cr$t-y", "b", "${env:STAGE}", "c", "shop", "d", "${file:/on/the/node:key}"));
        assertThat(item.toString()).doesNotContain("s3cr");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${env:A}",
                "$${env:A}",
                "$$${x}",
                "${A}",
                "${topic}-${file:a:b}",
                "a\r\nb ",
                " ",
                "",
                "*",
                "<<",
                "# x",
                "a: b",
                "größe\n",
                "\t\u0085"
            })
    void anExportedValueIsReadBack(String text) throws IOException {
        Item item = Item.of(new Key.Named(Kind.CONNECTORS, "c"), Map.of("a", Value.of(text)));

        assertThat(read(Export.of(List.of(item))).getFirst().texts()).isEqualTo(Map.of("a", text));
    }

    @Test
    void takesAnchorsMergesAndSeveralDocuments() throws IOException {
        List<Item> items = read("""
                topics:
                  a:
                    settings: &usual
                      retention.ms: 1h
                      segment.bytes: 1MiB
                  b:
                    settings:
                      <<: *usual
                      retention.ms: 2h
                ---
                topics:
                  c:
                ---
                """);

        assertThat(items)
                .hasSize(3)
                .filteredOn(item -> item.name().equals("b"))
                .singleElement()
                .extracting(Item::texts)
                .isEqualTo(Map.of("retention.ms", "7200000", "segment.bytes", "1048576"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            topcs:                                                 | 1: unknown key 'topcs'; did you mean 'topics'?
            topics:/  a:/    partitons: 3                          | 3: unknown key 'partitons'; did you mean 'partitions'?
            topics:/  a:/  b:/  a:                                 | 4: a stands twice; see
            topics:/  a:/topics:/  b:                              | 3: topics stands twice
            topics:/  a:/---/topics:/  a:                          | 5: topic a stands twice
            topics:/  a:/    partitions: ${env:COUNT}              | 3: ${env:COUNT} is not set
            users:/  a:/    password: ${env:EMPTY}                 | 3: ${env:EMPTY} is empty
            users:/  a:/    password: ${PASSWORD}                  | 3: write ${env:PASSWORD}
            users:/  a:/    password: !secret x                    | 3: password has a YAML tag
            users:/  a:/    password: !!java.io.File x             | 3: password has a YAML tag
            users:/  a:/    password: #1secret                     | 3: password has no value
            topics:/  a:/    partitions: 0                         | 3: partitions takes a number from 1
            topics:/  a:/    settings:/      retention.ms: 1 month | 4: retention.ms takes a time
            topics:/  - a                                          | 1: topics takes lines of the form
            topics:/\\ta:                                          | 2: this is not YAML
            acls:/  - user: *                                      | 2: this is not YAML
            acls:/  - {user: a, topic: b, role: consumr}           | 2: unknown role 'consumr'; did you mean 'consumer'?
            acls:/  - {user: a, topic: b*, role: consumer}         | 2: 'b*' is not a pattern
            acls:/  - {user: a, group: b, role: producer}          | 2: no operation for 'b'
            acls:/  - {user: a, topic: b, role: consumer, deny: no}| 2: deny is true or false
            quotas:/  - {user: a, producer_rate: 1}                | 2: unknown key 'producer_rate'
            quotas:/  - {user: a}/  - {user: a}                    | 3: quota user=a stands twice
            subjects:/  a:/    file: missing.avsc                  | 3:
            """)
    void aMistakeIsNamedWithItsFileAndLine(String lines, String message) {
        assertThatThrownBy(() -> read(lines.replace("/", "\n").replace("\\t", "\t")))
                .isInstanceOf(Mistake.class)
                .hasMessageContaining("a.yaml:" + message);
    }

    @Test
    void namesAllMistakesAndBothFilesOfATwin() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("team")).resolve("b.YML"), "topics:\n  a:\n  b: 3\n");
        Files.writeString(Files.createDirectory(folder.resolve("..data")).resolve("a.yaml"), "hidden");

        assertThatThrownBy(() -> read("topics:\n  a:\n"))
                .hasMessageContainingAll("b.YML:2: topic a stands twice", "a.yaml:2", "b.YML:3: b takes lines")
                .hasMessageNotContaining("..data");
    }

    @Test
    void aFileThatIsEmptyOrNestedTooDeeplyIsRefused() {
        assertThatThrownBy(() -> read("")).hasMessageContaining("a.yaml: it is empty");
        assertThatThrownBy(() -> read("topics: " + "[".repeat(20_000))).isInstanceOf(Mistake.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsFilesAsWindowsSavesThem(String charset) throws IOException {
        String schema = "{\"type\": \"enum\",\n \"name\": \"Size\", \"doc\": \"Größe\", \"symbols\": [\"S\"]}\n";
        Files.writeString(folder.resolve("order.avsc"), schema);
        List<Item> clean = read(examples().getFirst());

        for (Map.Entry<String, String> file :
                Map.of("a.yaml", examples().getFirst(), "order.avsc", schema).entrySet()) {
            Files.writeString(
                    folder.resolve(file.getKey()),
                    "\uFEFF" + file.getValue().replace("\n", "\r\n"),
                    Charset.forName(charset));
        }

        assertThat(read()).containsExactlyInAnyOrderElementsOf(clean);
    }

    @Test
    void theJsonSchemaTakesTheManualsExamplesAndTheirExports() throws IOException {
        var schema =
                SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(FileSchema.json());
        Function<String, List<?>> errors = yaml -> schema.validate(
                JsonOutput.text(new Load(LoadSettings.builder().build()).loadFromString(yaml)), InputFormat.JSON);
        for (String name : List.of("order.avsc", "money.proto", "price-1.proto", "price-2.proto")) {
            Files.writeString(folder.resolve(name), name);
        }

        for (String example : examples()) {
            assertThat(errors.apply(example)).isEmpty();
            assertThat(errors.apply(Export.of(read(example)))).isEmpty();
        }
        assertThat(errors.apply("topics: {a: {partitons: 1}}")).isNotEmpty();
    }

    @Test
    void theJsonSchemaHasTheKeysThatAreRead() throws IOException {
        JsonNode schema = FileSchema.json();
        Function<String, List<String>> keys = path -> schema.at(path + "/properties")
                .propertyStream()
                .map(Map.Entry::getKey)
                .toList();

        assertThat(keys.apply("")).hasSameElementsAs(ClusterFiles.SECTIONS);
        assertThat(keys.apply("/properties/acls/items")).hasSameElementsAs(AclEntries.KEYS);
        assertThat(keys.apply("/properties/quotas/items"))
                .containsAll(ClusterFiles.QUOTAS)
                .containsAll(ClusterFiles.ENTITY);
        assertThat(keys.apply("/properties/registry")).hasSameElementsAs(SubjectEntries.SETTINGS);
        assertThat(keys.apply("/properties/subjects/additionalProperties"))
                .containsAll(SubjectEntries.SETTINGS)
                .containsAll(SubjectEntries.OF_VERSION);
        for (Kind kind : List.of(Kind.USERS, Kind.TOPICS, Kind.GROUPS, Kind.LINKS, Kind.CONNECTORS)) {
            assertThat(keys.apply("/properties/" + kind.section() + "/additionalProperties"))
                    .hasSameElementsAs(ClusterFiles.keys(kind));
        }
        assertThat(keys.apply("/definitions/topicSettings")).contains("retention.ms");
    }
}
