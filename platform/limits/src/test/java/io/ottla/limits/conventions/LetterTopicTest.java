package io.ottla.limits.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.internals.Topic;
import org.junit.jupiter.api.Test;

class LetterTopicTest {
    private static final List<String> GROUPS = List.of(
            "a.b",
            "a_b",
            "a-b",
            "A.b",
            "a b",
            " a",
            "a ",
            "a",
            "'",
            "a' in group 'b",
            "",
            "ü/😀\n",
            "İ".repeat(10_000),
            "x".repeat(9_999),
            "x".repeat(10_000));
    private static final List<LetterTopic> ALL = GROUPS.stream()
            .flatMap(group -> List.of("b", "b.c", "b_c", "B", "t".repeat(248), "t".repeat(249)).stream()
                    .map(topic -> new LetterTopic(group, topic)))
            .toList();

    @Test
    void theNameNeverChanges() {
        assertThat(new LetterTopic("workers", "jobs").name()).isEqualTo("dlq.workers.jobs.ottla-890f0552820e06a98eaa");
    }

    @Test
    void everyGroupAndTopicHasALegalNameThatCollidesWithNoOther() {
        assertThat(ALL).extracting(LetterTopic::name).allMatch(Topic::isValid).allMatch(LetterTopic::isReserved);
        assertThat(ALL)
                .extracting(one -> Topic.unifyCollisionChars(one.name()).toLowerCase(Locale.ROOT))
                .doesNotHaveDuplicates();
    }

    @Test
    void aNameConfirmsOnlyItsOwnOrigin() {
        List<LetterTopic> some =
                GROUPS.stream().map(group -> new LetterTopic(group, "b")).toList();
        for (LetterTopic named : some) {
            assertThat(some.stream()
                            .flatMap(other ->
                                    LetterTopic.of(
                                            named.name(),
                                            Map.of(
                                                    LetterTopic.ORIGIN,
                                                    other.origin().strip()))
                                            .stream()))
                    .containsExactly(named);
        }
        assertThat(LetterTopic.of(ALL.get(0).name(), Map.of())).isEmpty();
        assertThat(LetterTopic.of(ALL.get(0).name(), Map.of(LetterTopic.ORIGIN, "b in group '")))
                .isEmpty();
    }

    @Test
    void reservesTheNamesThatCollideAndNoUsualOne() {
        String name = new LetterTopic("workers", "jobs").name();

        assertThat(List.of(name.replace('.', '_'), name.toUpperCase(Locale.ROOT)))
                .allMatch(LetterTopic::isReserved);
        assertThat(List.of("dlq.jobs", "dlq.workers.jobs", "dlq.a.b." + "0".repeat(20), "east." + name, "d"))
                .noneMatch(LetterTopic::isReserved);
    }
}
