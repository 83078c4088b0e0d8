package io.ottla.coordinators.group.state.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Pattern;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TopicPatternsTest {
    static Stream<String> tooLarge() {
        return Stream.of(
                "(x?){1000}".repeat(10),
                "x{0,1000}".repeat(10),
                "\\b{1000}".repeat(10),
                "(a|(x?){900}|b)".repeat(2),
                "((x?){900}|(y?){900})*",
                "((x?){900}|(y?){900}){0,}",
                ("(?:" + "ab|cd|".repeat(400) + "ef)|").repeat(30),
                "a?|".repeat(3_000),
                "(".repeat(5_000) + ")".repeat(5_000),
                "((x{1000}){1000}){1000}",
                "(x{1000}[)]\\)\\Q)\\E[])][[:alpha:])]){1000}",
                "(x{1000})(?i){1000}",
                "(x{1000})\\Q\\E{1000}");
    }

    @ParameterizedTest
    @MethodSource("tooLarge")
    void aPatternThatExpandsTooFarIsRefusedAndMatchesNothingIfItWasStored(String pattern) {
        assertThat(TopicPatterns.fault(pattern)).get().asString().contains("too large");
        assertThat(TopicPatterns.matching(pattern, List.of("x"), name -> true)).isEmpty();
    }

    @Test
    void longPatternsOfUsersMatch() {
        String names = IntStream.range(0, 1_000).mapToObj(n -> "orders" + n).collect(Collectors.joining("|"));

        for (String pattern : List.of(names, "[a-z]{1,249}\\.?[0-9]{1,249}", "(x?){990}orders7", "\\p{L}+\\x{37}")) {
            assertThat(TopicPatterns.matching(pattern, List.of("orders7", "other"), name -> true))
                    .containsExactly("orders7");
        }
    }

    @Test
    void theChoicesOfAlternativesDoNotAddUp() {
        String names = IntStream.range(0, 900).mapToObj("^(?:o%d)$"::formatted).collect(Collectors.joining("|"));
        String deepest = "(a|(x?){990}" + "|(y?){990}".repeat(9) + ")b";

        assertThat(TopicPatterns.matching(names, List.of("o7", "other"), name -> true))
                .containsExactly("o7");
        assertThat(TopicPatterns.matching(deepest, List.of("yb", "other"), name -> true))
                .containsExactly("yb");
    }

    @Test
    void whatIsNotRefusedHasASmallProgramAndMatches() {
        List<String> pieces = List.of(
                "x",
                "(",
                ")",
                "(?:",
                "(?i)",
                "{1000}",
                "{0,900}",
                "{30,}",
                "?",
                "*",
                "|",
                "[",
                "]",
                "\\",
                "\\Q",
                "\\E",
                "[:alpha:]",
                "^",
                "[:",
                ":]",
                "-");
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            String pattern =
                    random.ints(12, 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
            if (TopicPatterns.fault(pattern).isEmpty()) {
                assertThat(Pattern.compile(pattern).programSize()).as(pattern).isLessThan(250_000);
                assertThat(TopicPatterns.matching(pattern, List.of("x"), name -> true))
                        .isSubsetOf("x");
            }
        }
    }
}
