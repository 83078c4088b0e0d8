package io.ottla.coordinators.group.state.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Assignments stay whole, even and sticky while members come and go. */
class SimpleAssignorProperties {
    private static final Uuid JOBS = new Uuid(1, 1);
    private static final Uuid MAIL = new Uuid(2, 2);

    static LongStream seeds() {
        return LongStream.range(0, 60);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyPartitionHasAMemberAndEveryMemberAnEvenShare(long seed) {
        Random random = new Random(seed);
        PartitionSet all = PartitionSet.of(Map.of(JOBS, upTo(1 + random.nextInt(12)), MAIL, upTo(random.nextInt(30))));
        SortedMap<String, Set<Uuid>> wishes = new TreeMap<>(Map.of("first", Set.of(JOBS, MAIL)));
        Map<String, PartitionSet> targets = Map.of();
        for (int step = 0; step < 80; step++) {
            String member = "m" + random.nextInt(60);
            if (wishes.remove(member) == null) {
                wishes.put(member, Set.of(JOBS, MAIL));
            }
            targets = SimpleAssignor.assign(wishes, all, targets);

            IntSummaryStatistics sizes =
                    targets.values().stream().mapToInt(PartitionSet::size).summaryStatistics();
            assertThat(targets.values().stream().reduce(PartitionSet::plus)).contains(all);
            assertThat(sizes.getMin()).isPositive().isGreaterThanOrEqualTo(sizes.getMax() - 1);
            assertThat(sizes.getSum()).isEqualTo((long) all.size() * ((wishes.size() + all.size() - 1) / all.size()));
        }
    }

    @Test
    void aNewMemberTakesItsShareAndNothingElseMoves() {
        PartitionSet all = PartitionSet.of(Map.of(JOBS, upTo(12)));
        SortedMap<String, Set<Uuid>> wishes =
                new TreeMap<>(Map.of("b", Set.of(JOBS), "c", Set.of(JOBS), "d", Set.of(JOBS)));
        Map<String, PartitionSet> before = SimpleAssignor.assign(wishes, all, Map.of());
        wishes.put("a", Set.of(JOBS));

        Map<String, PartitionSet> after = SimpleAssignor.assign(wishes, all, before);

        assertThat(after.values()).extracting(PartitionSet::size).containsOnly(3);
        before.forEach(
                (member, had) -> assertThat(had.containsAll(after.get(member))).isTrue());
    }

    @Test
    void aMemberGetsOnlyItsOwnTopics() {
        Map<String, PartitionSet> targets = SimpleAssignor.assign(
                new TreeMap<>(Map.of("a", Set.of(JOBS), "b", Set.of(JOBS, MAIL), "c", Set.of())),
                PartitionSet.of(Map.of(JOBS, upTo(1), MAIL, upTo(2))),
                Map.of());

        assertThat(targets)
                .containsOnly(
                        Map.entry("a", PartitionSet.of(Map.of(JOBS, upTo(1)))),
                        Map.entry("b", PartitionSet.of(Map.of(JOBS, upTo(1), MAIL, upTo(2)))),
                        Map.entry("c", PartitionSet.EMPTY));
    }

    private static List<Integer> upTo(int end) {
        return IntStream.range(0, end).boxed().toList();
    }
}
