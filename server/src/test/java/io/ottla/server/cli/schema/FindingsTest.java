package io.ottla.server.cli.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FindingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        What is at path '#/allOf/1/properties/lines/items/properties/a~1b/minimum' is above | lines[].a/b: minimum is above
        What is at path '#/properties/properties/properties/items' is new | properties.items: It is new
        What is at path '#' accepts string | It accepts string
        The field 'p.T.cents' at path '#/S/1/1' has type int64 | The field 'p.T.cents' has type int64
        The message at path '#/Refund' is missing | The message 'Refund' is missing
        The type does not match at path '/fields/0/type' (in the field 'id'): int | id: The type does not match: int
        """)
    void aFindingNamesItsField(String description, String sentence) {
        assertThat(Findings.explain(Stream.of("{errorType:'X', description:'" + description + "'}")))
                .containsExactly(sentence);
    }
}
