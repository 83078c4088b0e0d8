package io.ottla.records.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.schemas.CountedPattern;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.Steps;
import io.ottla.schemas.UnfitData;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small schemas that ask for endless samples and checks (safety rule X1). */
@Tag("system")
@Tag("part:http")
class ExpandingSchemasTest {
    private static final int WIDTH = 200;
    private static final String TOO_MANY_STEPS = "the check takes more than";

    static Stream<Arguments> wideSchemas() {
        String avro = "{'type':'enum','name':'E','symbols':['" + "S".repeat(5_000) + "']}";
        String name = "E";
        for (int level = 0; level < 8; level++) {
            String inner = avro;
            String known = "'" + name + "'";
            name = "R" + level;
            avro = "{'type':'record','name':'" + name + "','fields':["
                    + joined(WIDTH, at -> "{'name':'f" + at + "','type':" + (at == 0 ? inner : known) + "}") + "]}";
        }
        return Stream.of(
                Arguments.of(SchemaType.AVRO, avro),
                Arguments.of(
                        SchemaType.JSON,
                        "{'$ref':'#/d','d':{'properties':{" + joined(WIDTH, at -> "'f" + at + "':{'$ref':'#/d'}")
                                + "}}}"),
                Arguments.of(
                        SchemaType.PROTOBUF,
                        "syntax = 'proto3'; message M {"
                                + joined(WIDTH, at -> "M f" + at + " = " + (at + 1) + ";")
                                        .replace(",", "") + "}"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("wideSchemas")
    void aSampleEndsAfterSomeThousandFields(SchemaType type, String schema) {
        String sample = JsonData.text(codec(type, schema).sample());

        assertThat(sample).startsWith("{\"f0\":{\"f0\":").hasSizeLessThan(2 << 20);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'type':'array','minItems':1e9,'uniqueItems':true,'items':{'type':'array','minItems':1e9,'items':{'type':'integer'}}}",
                "{'type':'object','required':['a','b'],'additionalProperties':{'$ref':'#'}}",
                "{'anyOf':[{'$ref':'#'},{'$ref':'#'}],'allOf':[{'$ref':'#'},{'$ref':'#'}]}",
                "{'type':'string','pattern':'(((a{9999}){9999}){9999})','minLength':1e99}",
                "{'type':'number','minimum':1e999999999,'multipleOf':1e-999999999}"
            })
    void aSampleEndsAlsoIfNoValueIsFound(String schema) {
        assertThat(JsonData.text(codec(SchemaType.JSON, schema).sample())).hasSizeBetween(1, 2 << 20);
    }

    static Stream<Arguments> endlessChecks() {
        String doubling = joined(
                40, at -> "'d" + at + "':{'KEYWORD':[{'$ref':'#/d" + (at + 1) + "'},{'$ref':'#/d" + (at + 1) + "'}]}");
        String nested = "{'$ref':'#/d0','d40':{'type':'string'}," + doubling + "}";
        return Stream.of(
                Arguments.of("{'pattern':'^(\\\\w+\\\\s?){1,40}$'}", "'" + "a".repeat(60) + "!'", TOO_MANY_STEPS),
                Arguments.of("{'pattern':'" + "(|)".repeat(60) + "(?!)'}", "''", TOO_MANY_STEPS),
                Arguments.of("{'pattern':'" + "(a*)?".repeat(60) + "(?!)'}", "'aaaaaaaaaa'", TOO_MANY_STEPS),
                Arguments.of(
                        "{'patternProperties':{'^(\\\\w+\\\\s?){1,40}$':{}}}",
                        "{'" + "a".repeat(60) + "!':1}",
                        TOO_MANY_STEPS),
                Arguments.of("{'pattern':'(?i)^(a|b)*$'}", "'" + "ab".repeat(500_000) + "'", "nests too deeply"),
                Arguments.of(nested.replace("KEYWORD", "allOf"), "''", TOO_MANY_STEPS),
                Arguments.of(nested.replace("KEYWORD", "anyOf"), "5", TOO_MANY_STEPS),
                Arguments.of("{'allOf':[{'$ref':'#'}]}", "5", "nests too deeply"));
    }

    @ParameterizedTest(name = "{index}: {2}")
    @MethodSource("endlessChecks")
    void anEndlessCheckIsRefused(String schema, String data, String cause) {
        assertThatThrownBy(() -> check(schema, data))
                .isInstanceOf(UnfitData.class)
                .hasMessageContaining(cause);
    }

    @Test
    void aLargeValueThatFailsManyBranchesOnItsWayIsChecked() {
        String branches =
                joined(20, at -> "{'properties':{'kind':{'const':" + at + "},'name':{'pattern':'^\\\\w+$'}}}");
        String items = joined(30_000, at -> "{'kind':19,'name':'item" + at + "'}");
        String schema = "{'anyOf':[{'items':{'type':'string'}},{'items':{'oneOf':[" + branches + "]}}]}";

        assertThat(check(schema, "[" + items + "]")).hasSizeGreaterThan(800_000);
        assertThatThrownBy(() -> check(schema, "[" + items + ",{'kind':20}]")).hasMessageContaining("does not fit");
    }

    @Test
    void aDollarSignMatchesOnlyAtTheEnd() {
        PlainCodec codec = codec(SchemaType.JSON, "{'pattern':'^\\\\p{Letter}+$'}");

        assertThat(codec.write(new PlainCodec.Data(TextNode.valueOf("Köln"), null)))
                .isNotEmpty();
        assertThatThrownBy(() -> codec.write(new PlainCodec.Data(TextNode.valueOf("Köln\n"), null)))
                .hasMessageContaining("does not fit");
    }

    @Test
    void countingChangesNoMatch() {
        List<String> parts =
                List.of(("a b ] [ [^ ( ) (?: (?= (?<= (?<! (?> (?i) (?<n> | ? * + {2} {1,} {0,2} { } ^ $ . && -"
                                + " \\1 \\Q \\E \\[ \\] \\| \\\\ \\( \\b \\p{L} \\x{61} \\c? \\w")
                        .split(" "));
        Random random = new Random(1);
        int compared = 0;
        while (compared < 30_000) {
            String regex = joined(1 + random.nextInt(9), at -> parts.get(random.nextInt(parts.size())), "");
            Pattern plain;
            try {
                plain = Pattern.compile(regex);
            } catch (PatternSyntaxException none) {
                continue;
            }
            CountedPattern counted = new CountedPattern(regex);
            for (String text : List.of("", "a", "ab", "aab]", "b|a", "(?=)", "=", "[a*", "A+b")) {
                assertThat(counted.isIn(text, new Steps(0)))
                        .as("%s in %s", regex, text)
                        .isEqualTo(plain.matcher(text).find());
            }
            compared++;
        }
    }

    private static byte[] check(String schema, String data) {
        return codec(SchemaType.JSON, schema)
                .write(new PlainCodec.Data(JsonData.require(data.replace('\'', '"')), null));
    }

    private static PlainCodec codec(SchemaType type, String schema) {
        return PlainCodec.of(type, schema.replace('\'', '"'), List.of(), false);
    }

    private static String joined(int count, IntFunction<String> part) {
        return joined(count, part, ",");
    }

    private static String joined(int count, IntFunction<String> part, String separator) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(separator));
    }
}
