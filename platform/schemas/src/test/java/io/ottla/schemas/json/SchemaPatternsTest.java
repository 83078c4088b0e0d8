package io.ottla.schemas.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.Steps;
import io.ottla.schemas.UnfitData;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaPatternsTest {
    private static final String EMOJI = "^(\\p{Extended_Pictographic}|\\p{Emoji_Component})+$";

    /** A pattern, a text that it takes, and one that it refuses. */
    static Stream<Arguments> patterns() {
        return Stream.of(
                Arguments.of("^[^[]+$", "a]b", "a[b"),
                Arguments.of("^{[a-z]+}$", "{name}", "name"),
                Arguments.of(EMOJI, "👍🏽❤️", "👍a"),
                Arguments.of("^[\\p{Emoji_Presentation} ]+$", "👍 👍", "a"),
                Arguments.of("^\\P{Extended_Pictographic}+$", "Köln", "K👍"),
                Arguments.of("^(.|\\n)*$", "line\n".repeat(20_000), "a\rb"),
                Arguments.of("^[A-Za-z0-9+/]*={0,2}$", "QUJD".repeat(250_000), "QUJD".repeat(250_000) + "!"),
                Arguments.of("^\\s$", "\u00a0", "\u200b"),
                Arguments.of("^\\d\\w$", "1a", "١é"),
                Arguments.of("^a$", "a", "a\n"),
                Arguments.of("^.$", "𝄞", "ab"),
                Arguments.of("^[^]$", "\n", ""),
                Arguments.of("^\\cc$", "\u0003", "c"),
                Arguments.of("^\\p{Script=Greek}\\p{Letter}\\u{1D11E}$", "αb𝄞", "ab𝄞"),
                Arguments.of("^(?=.*[A-Z])(?<!x)(?<first>.).*\\k<first>$", "aBa", "aBc"),
                Arguments.of("^(?!.*secret).*$", "a".repeat(100_000), "a".repeat(100_000) + "secret"),
                Arguments.of("^[\\w-.\\_]+\\@x$", "a-b._@x", "a b@x"),
                Arguments.of("^(?P<year>\\d{4})$", "2026", "26"),
                Arguments.of("^(?=)a|(?!)", "a", "b"),
                Arguments.of("^[\\s\\S]{3}$", "a👍\n", "a👍"),
                Arguments.of("^[^\\W_]+$", "a1", "a👍"),
                Arguments.of("(?i)^abc$", "ABC", "ABD"),
                Arguments.of("\\Aabc\\z", "abc", "Aabcz"),
                Arguments.of("^[\\p{L}\\_]+$", "Kö_ln", "p{L}"),
                Arguments.of("^\\p{Alnum}++$", "a1", "a 1"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("patterns")
    void aPatternMeansWhatItsAuthorMeant(String pattern, String taken, String refused) {
        assertThat(matches(pattern, taken)).isTrue();
        assertThat(matches(pattern, refused)).isFalse();
    }

    static Stream<Arguments> costlyMatches() {
        String letters = "a".repeat(200_000);
        return Stream.of(
                Arguments.of("^(a+)+$", "a".repeat(60) + "!"),
                Arguments.of("(?=a*)b", letters),
                Arguments.of("(a*)\\1b", letters),
                Arguments.of("a".repeat(50_000) + "b", letters),
                Arguments.of("((a?){9999}){9999}b", ""),
                Arguments.of("(){2000000000}", ""),
                Arguments.of("((){99999}){99999}", ""));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("costlyMatches")
    void aCostlyMatchEnds(String pattern, String text) {
        assertThatThrownBy(() -> matches(pattern, text))
                .isInstanceOf(UnfitData.class)
                .hasMessageContaining("takes more than");
    }

    @Test
    void aBriefCheckLeavesALargeMatchToTheSlowOne() {
        String text = "a".repeat(500_000);

        assertThatThrownBy(() -> SchemaPatterns.compile("^a*$").test(text, new Steps(text.length(), true)))
                .isInstanceOf(UnfitData.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"(", "[b-a]", "a**", "\\p{Nothing}", "(\n\u001b[31m"})
    void aNewSchemaNeedsPatternsThatCanBeRead(String pattern) {
        ObjectNode schema = JsonText.object();
        schema.withObject("/properties/a").put("pattern", pattern);

        assertThatThrownBy(() -> new JsonSchemaLanguage().parse(schema.toString(), List.of(), true))
                .isInstanceOf(InvalidSchema.class)
                .message()
                .contains("is no regular expression")
                .doesNotContainPattern("\\p{Cc}");

        JsonValidator stored = new JsonValidator(new JsonSchemaLanguage()
                .parse(schema.toString(), List.of(), false)
                .linked());
        assertThat(stored.errors(JsonText.parse("{\"b\":\"x\"}"), new Steps(0), false))
                .isEmpty();
        assertThatThrownBy(() -> stored.errors(JsonText.parse("{\"a\":\"x\"}"), new Steps(0), false))
                .isInstanceOf(InvalidSchema.class);
        assertThatThrownBy(stored::requireCheckable).isInstanceOf(InvalidSchema.class);
    }

    private static boolean matches(String pattern, String text) {
        return SchemaPatterns.compile(pattern).test(text, new Steps(text.length()));
    }
}
