package io.ottla.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonTest {
    private record Figure(String name, double value) {}

    @Test
    void keepsTheDigitsOfNumbers() {
        String numbers = "[1.50,0.1234567890123456789012345,123456789012345678901234567890]";
        assertThat(Json.parse(numbers.getBytes(UTF_8)).map(Json::text)).contains(numbers);
    }

    @Test
    void refusesAnythingButOneDocumentOfLimitedDepth() {
        for (String text : List.of("", "{} {}", "{", "[".repeat(501) + "]".repeat(501))) {
            assertThat(Json.parse(text.getBytes(UTF_8))).isEmpty();
        }
    }

    @Test
    void readsTheFirstDocumentOfALenientSource() throws IOException {
        assertThat(Json.first("{\"a\": 1e3}}").path("a").asText()).isEqualTo("1000.0");
    }

    @Test
    void writesAndReadsRecordsWhoseNumbersAreNotFinite() throws IOException {
        Figure figure = new Figure("rate", Double.NaN);
        assertThat(Json.mapper().readValue(Json.bytes(figure), Figure.class)).isEqualTo(figure);
    }
}
