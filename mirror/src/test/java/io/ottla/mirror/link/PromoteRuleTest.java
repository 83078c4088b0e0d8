package io.ottla.mirror.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PromoteRuleTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private final PromoteRule rule = new PromoteRule();

    @ParameterizedTest
    @CsvSource({"9,9,9,true", "9,9,8,false", "9,9,10,false", "9,7,9,false", "-1,-1,-1,false"})
    void needsEqualEndsAndNoOpenTransaction(long source, long stable, long copy, boolean ready) {
        assertThat(rule.obstacle(PARTITION, new PromoteRule.Ends(source, stable, copy), true, 0)
                        .isEmpty())
                .isEqualTo(ready);
    }

    @Test
    void freezesOnlyWithLittleLag() {
        assertThat(PromoteRule.mayFreeze(1_000_000, 999_000)).isTrue();
        assertThat(PromoteRule.mayFreeze(1_000_000, 5)).isFalse();
        assertThat(PromoteRule.mayFreeze(5, -1)).isFalse();
    }

    @Test
    void waitsUntilAWritableSourceIsQuiet() {
        long quiet = PromoteRule.QUIET.toNanos();
        assertThat(rule.obstacle(PARTITION, new PromoteRule.Ends(1, 1, 1), false, 0))
                .isPresent();
        assertThat(rule.obstacle(PARTITION, new PromoteRule.Ends(2, 2, 2), false, quiet))
                .isPresent();
        assertThat(rule.obstacle(PARTITION, new PromoteRule.Ends(2, 2, 2), false, 2 * quiet))
                .isEmpty();
    }

    @Test
    void topicsWithOneDeadlineGoOnTogetherOrNotAtAll() {
        Map<String, String> deadlines = Map.of("a", "1", "b", "1", "c", "2", "d", "2");
        List<String> topics = List.of("a", "b", "c", "d", "plain");
        for (int bits = 0; bits < 1 << topics.size(); bits++) {
            int chosen = bits;
            Set<String> ready = topics.stream()
                    .filter(topic -> (chosen >> topics.indexOf(topic) & 1) == 1)
                    .collect(Collectors.toSet());
            Set<String> going = new HashSet<>(ready);
            going.removeAll(PromoteRule.heldByOthers(deadlines, ready).keySet());

            for (List<String> together : List.of(List.of("a", "b"), List.of("c", "d"), List.of("plain"))) {
                assertThat(together)
                        .as("of %s", ready)
                        .allMatch(topic -> going.contains(topic) == ready.containsAll(together));
            }
        }
    }
}
