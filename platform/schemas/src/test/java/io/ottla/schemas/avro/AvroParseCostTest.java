package io.ottla.schemas.avro;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.schemas.NamedSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
@Tag("part:http")
class AvroParseCostTest {
    @ParameterizedTest
    @ValueSource(strings = {"'R%d'", "'shop.R%d'", "['null',{'type':'array','items':'R%d'}]", "{'type':'R%d'}"})
    void aLongChainOfRecordsIsRefused(String earlier) {
        assertThatThrownBy(() -> AvroParseCost.check(all(5_000, number -> earlier.formatted(number - 1)), List.of()))
                .hasMessageContaining("too many types");
    }

    @Test
    void aLongChainOfReferencesIsRefusedAlsoIfEachUsesTheNext() {
        assertThatThrownBy(() -> AvroParseCost.check("\"int\"", references(number -> "'R" + (number + 1) + "'")))
                .hasMessageContaining("too many types");
    }

    @Test
    void aChainThatMustBeResolvedAfterEachReferenceIsRefusedSooner() {
        String recursive =
                "{'type':'record','name':'T','fields':[{'name':'x','type':['null','T']}]}".replace('\'', '"');
        List<NamedSchema> chain =
                new ArrayList<>(references(number -> "'R" + (number - 1) + "'").subList(0, 500));
        chain.add(new NamedSchema("T", recursive));

        assertThatCode(() -> AvroParseCost.check(recursive, chain)).doesNotThrowAnyException();
        assertThatThrownBy(() -> new AvroLanguage().parse(recursive, chain, true))
                .hasMessageContaining("too many types");
    }

    @Test
    void manyRecordsAndReferencesThatUseFewOthersPass() {
        assertThatCode(() -> AvroParseCost.check(all(20_000, number -> "'R0'"), List.of()))
                .doesNotThrowAnyException();
        assertThatCode(() -> AvroParseCost.check("\"int\"", references(number -> "'R0'")))
                .doesNotThrowAnyException();
    }

    private static List<NamedSchema> references(IntFunction<String> field) {
        return IntStream.range(0, 3_000)
                .mapToObj(number -> new NamedSchema("R" + number, record(number, field)))
                .toList();
    }

    private static String all(int records, IntFunction<String> field) {
        return IntStream.range(0, records)
                .mapToObj(number -> record(number, field))
                .collect(Collectors.joining(",", "[", "]"));
    }

    private static String record(int number, IntFunction<String> field) {
        return "{'type':'record','name':'R%d','namespace':'shop','fields':[{'name':'x','type':%s}]}"
                .formatted(number, number == 0 ? "'int'" : field.apply(number))
                .replace('\'', '"');
    }
}
