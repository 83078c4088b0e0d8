package io.ottla.records.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.schemas.SchemaType;
import io.ottla.schemas.UnfitData;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The check of a record's content, for encodings that serializers rarely choose. */
class MisfitsTest {
    private static final List<String> NUMBERS = List.of(
            "0",
            "0e-999999999",
            "0e999999999",
            "500",
            "5e2",
            "499.5",
            "-500.0",
            "9223372036854775807",
            "9223372036854775807.0",
            "9223372036854775808.0",
            "-9223372036854775808",
            "-9223372036854775809.0",
            "1e19",
            "10000000000000000000",
            "1e64",
            "-1e64",
            "1e999999999",
            "10e999999998",
            "-1e999999999",
            "1e-999999999");

    @ParameterizedTest
    @ValueSource(strings = {"maximum", "exclusiveMaximum", "minimum", "exclusiveMinimum", "const", "enum"})
    void jsonNumbersCompareByTheirValues(String keyword) {
        for (String type : List.of("integer", "number")) {
            for (String bound : NUMBERS) {
                String schema = "{\"type\":\"%s\",\"%s\":%s}"
                        .formatted(type, keyword, keyword.equals("enum") ? List.of(bound) : bound);
                PlainCodec codec = PlainCodec.of(SchemaType.JSON, schema, List.of(), false);
                for (String number : NUMBERS) {
                    BigDecimal value = new BigDecimal(number);
                    boolean fits = holds(keyword, value.compareTo(new BigDecimal(bound)))
                            && (type.equals("number")
                                    || value.stripTrailingZeros().scale() <= 0);

                    assertThat(misfit(codec, number.getBytes(UTF_8)).isEmpty())
                            .as("%s under %s", number, schema)
                            .isEqualTo(fits);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"enum":["new","paid"]}                         | 1e999999999               | false
            {"enum":["new","paid"]}                         | [1e-999999999]            | false
            {"items":{"properties":{"a":{"enum":[[1]]}}}}   | [{},{"a":[1e999999999]}]  | false
            {"enum":[[1e999999999]]}                        | [10e999999998]            | true
            {"properties":{"state":{"enum":["new"]}}}       | {"other":1e999999999}     | true
            {"uniqueItems":true}                            | [1e999999999,2e999999999] | true
            {"uniqueItems":true}                            | [1e999999999,1e999999999] | false
            {"multipleOf":1e999999999}                      | 5                         | false
            {"multipleOf":0.7}                              | 1e999999999               | false
            {"multipleOf":0.7}                              | 21e999999999              | true
            {"multipleOf":0.7}                              | 7e-999999999              | false
            {"multipleOf":0.5}                              | 1e64                      | true
            """)
    void aLargeExponentIsCheckedAtAnyPlace(String schema, String data, boolean fits) {
        PlainCodec codec = PlainCodec.of(SchemaType.JSON, schema, List.of(), false);

        assertThat(misfit(codec, data.getBytes(UTF_8)).isEmpty()).isEqualTo(fits);
    }

    @Test
    void aMultipleLeavesNoRemainder() {
        Random random = new Random(1);
        int multiples = 0;
        for (int round = 0; round < 200; round++) {
            BigDecimal divisor = BigDecimal.valueOf(1 + random.nextInt(40), random.nextInt(7) - 3);
            PlainCodec codec = PlainCodec.of(SchemaType.JSON, "{\"multipleOf\":" + divisor + "}", List.of(), false);
            for (int count = 0; count < 100; count++) {
                long digits = random.nextBoolean() ? random.nextLong() : 100L * random.nextInt(40);
                BigDecimal number = BigDecimal.valueOf(digits, random.nextInt(9) - 4);
                boolean fits = number.remainder(divisor).signum() == 0;

                assertThat(misfit(codec, number.toString().getBytes(UTF_8)).isEmpty())
                        .as("%s by %s", number, divisor)
                        .isEqualTo(fits);
                multiples += fits ? 1 : 0;
            }
        }
        assertThat(multiples).isBetween(2_000, 18_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [1,'1',[1],{'1':1},true,'true',null,'null',[],{},''] | true
            [[[1],2],[[1,2]],[1,[2]],[12],['a','b'],['a;b']]     | true
            [{'a':1,'b':2},{'a':2,'b':1},{'a':{'b':2}}]          | true
            {'a':1,'b':1}                                        | true
            [{'a':1,'b':[2]},{'b':[2.0],'a':1}]                  | false
            [100,'a',1e2]                                        | false
            """)
    void uniqueItemsDifferInTheirValues(String data, boolean fits) {
        for (String draft : List.of(
                "draft-04/schema#",
                "draft-06/schema#",
                "draft-07/schema#",
                "draft/2019-09/schema",
                "draft/2020-12/schema")) {
            String address = (draft.endsWith("#") ? "http" : "https") + "://json-schema.org/" + draft;
            PlainCodec codec = PlainCodec.of(
                    SchemaType.JSON, "{\"$schema\":\"" + address + "\",\"uniqueItems\":true}", List.of(), false);

            assertThat(misfit(codec, data.replace('\'', '"').getBytes(UTF_8)).isEmpty())
                    .as(draft)
                    .isEqualTo(fits);
        }
    }

    /** A negative count is followed by the block's size, by which a reader skips a field that it does not know. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            04 0204 00,            true
            0304 0204 00,          true
            0304 0204 0102 06 00,  true
            0304 0204 02 06 00,    true
            0303 0204 00,          false
            0302 0204 00,          false
            0306 0204 00,          false
            02 02 0163 04 00,      false
            """)
    void anAvroBlockMustHaveItsSize(String hex, boolean fits) {
        PlainCodec codec = PlainCodec.of(SchemaType.AVRO, "{\"type\":\"array\",\"items\":\"int\"}", List.of(), false);

        assertThat(misfit(codec, HexFormat.of().parseHex(hex.replace(" ", ""))).isEmpty())
                .isEqualTo(fits);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"type":"string","logicalType":"uuid"}                           | 00             | is no UUID
            {"type":"string","logicalType":"uuid"}                           | 06 616263      | is no UUID
            {"type":"bytes","logicalType":"decimal","precision":4,"scale":2} | 0a 31322e3334  | more than 4 digits
            {"type":"bytes","logicalType":"decimal","precision":4,"scale":2} | 04 2710        | more than 4 digits
            {"type":"bytes","logicalType":"decimal","precision":4,"scale":2} | 04 270f        |
            {"type":"bytes","logicalType":"decimal","precision":4,"scale":2} | 08 ffffd8f1    |
            {"type":"bytes","logicalType":"decimal","precision":4,"scale":2} | 00             | has no bytes
            {"type":"bytes","logicalType":"big-decimal"}                     | 06 0201 04     |
            {"type":"bytes","logicalType":"big-decimal"}                     | 04 0004        | has no digits
            {"type":"int","logicalType":"time-millis"}                       | 01             | outside the day
            {"type":"int","logicalType":"date"}                              | feffffff0f     |
            "boolean"                                                        | 02             | neither true nor false
            """)
    void anAvroValueMustHaveItsMeaning(String type, String hex, String why) {
        String schema = "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"f\",\"type\":" + type + "}]}";
        Optional<String> misfit = misfit(
                PlainCodec.of(SchemaType.AVRO, schema, List.of(), false),
                HexFormat.of().parseHex(hex.replace(" ", "")));

        if (why == null) {
            assertThat(misfit).isEmpty();
        } else {
            assertThat(misfit.orElseThrow()).contains(why, "at the field f");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"type":"string","logicalType":"uuid"}                           | "n/a"
            {"type":"int","logicalType":"time-millis"}                       | 86400000
            {"type":"bytes","logicalType":"decimal","precision":4,"scale":2} | {"base64":"MTIuMzQ="}
            """)
    void noWriterMakesWhatTheCheckRefuses(String schema, String data) {
        PlainCodec codec = PlainCodec.of(SchemaType.AVRO, schema, List.of(), false);

        assertThatThrownBy(() -> codec.encode(JsonData.require(data), true)).isInstanceOf(UnfitData.class);
        assertThatThrownBy(() -> codec.write(new PlainCodec.Data(JsonData.require(data), null)))
                .isInstanceOf(UnfitData.class);
    }

    @Test
    void jsonIsUtf8WithoutAMark() {
        PlainCodec codec = PlainCodec.of(SchemaType.JSON, "{}", List.of(), false);

        assertThat(misfit(codec, "\"Köln 👍\"".getBytes(UTF_8))).isEmpty();
        for (String charset : List.of("UTF-16", "UTF-16LE", "UTF-16BE", "UTF-32", "ISO-8859-1")) {
            assertThat(misfit(codec, "\"Köln\"".getBytes(Charset.forName(charset))))
                    .as(charset)
                    .isPresent();
        }
        for (String hex : List.of("efbbbf7b7d", "7b007d00", "22c0af22", "22eda08022")) {
            assertThat(misfit(codec, HexFormat.of().parseHex(hex))).as(hex).isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "'$schema':'http://json-schema.org/draft-07/schema#',",
                "'$schema':'https://json-schema.org/draft/2020-12/schema',"
            })
    void aFormatIsANoteInEveryDraftUnlessItIsDemanded(String draft) {
        PlainCodec codec = PlainCodec.of(
                SchemaType.JSON, ("{" + draft + "'format':'date-time'}").replace('\'', '"'), List.of(), false);
        String withoutZone = "\"2026-12-01T10:00:00.123456\"";

        assertThat(codec.encode(JsonData.require(withoutZone), true)).isNotEmpty();
        assertThat(misfit(codec, withoutZone.getBytes(UTF_8))).isEmpty();
        assertThat(codec.misfit(UTF_8.encode(withoutZone), DecodeLimit.OF_NODE, true))
                .isPresent();
        assertThat(codec.misfit(UTF_8.encode("\"2026-12-01T10:00:00Z\""), DecodeLimit.OF_NODE, true))
                .isEmpty();
    }

    private static Optional<String> misfit(PlainCodec codec, byte[] bytes) {
        return codec.misfit(ByteBuffer.wrap(bytes), DecodeLimit.OF_NODE, false);
    }

    private static boolean holds(String keyword, int order) {
        return switch (keyword) {
            case "maximum" -> order <= 0;
            case "exclusiveMaximum" -> order < 0;
            case "minimum" -> order >= 0;
            case "exclusiveMinimum" -> order > 0;
            default -> order == 0;
        };
    }
}
