package io.ottla.admin.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Six nodes in three racks: 1 and 2 in a, 3 and 4 in b, 5 and 6 in c. */
class ReplicaChoiceTest {
    private static final List<ReplicaChoice.Site> SITES = IntStream.rangeClosed(1, 6)
            .mapToObj(id -> new ReplicaChoice.Site(id, rack(id), 0, true))
            .toList();

    private static String rack(int id) {
        return "abc".substring((id - 1) / 2, (id + 1) / 2);
    }

    @Test
    void newReplicasSpanTheRacksAndLoadTheNodesEvenly() {
        List<List<Integer>> topic = IntStream.range(0, 600)
                .mapToObj(number -> List.of(1 + number % 6))
                .toList();
        ReplicaChoice choice = new ReplicaChoice(SITES, topic);
        Map<Integer, Integer> counts = new TreeMap<>();
        for (List<Integer> current : topic) {
            List<Integer> chosen = choice.choose(current, current, 3, Set.of());
            assertThat(chosen)
                    .startsWith(current.get(0))
                    .extracting(ReplicaChoiceTest::rack)
                    .containsExactlyInAnyOrder("a", "b", "c");
            chosen.forEach(id -> counts.merge(id, 1, Integer::sum));
        }
        assertThat(counts.values()).containsOnly(300);
    }

    @Test
    void fewerReplicasKeepThoseInSyncThenTheLeaderThenTheRacks() {
        assertThat(choose(List.of(1, 2, 3), List.of(1, 2, 3), 2, Set.of())).containsExactly(1, 3);
        assertThat(choose(List.of(1, 2, 3), List.of(2), 1, Set.of())).containsExactly(2);
    }

    @Test
    void aNewReplicaTakesThePlaceOfTheOneThatLeaves() {
        assertThat(choose(List.of(1, 3, 5), List.of(1, 3, 5), 3, Set.of(2, 3, 4, 5, 6)))
                .containsExactly(2, 3, 5);
    }

    @Test
    void aClosedNodeKeepsItsReplicaAndGetsNoOther() {
        ReplicaChoice choice = new ReplicaChoice(
                List.of(new ReplicaChoice.Site(1, null, 0, false), new ReplicaChoice.Site(2, null, 9, true)),
                List.of());
        assertThat(choice.choose(List.of(1), List.of(1), 2, Set.of())).containsExactly(1, 2);
        assertThatThrownBy(() -> choice.choose(List.of(2), List.of(2), 2, Set.of()))
                .hasMessageContaining("only [2] can hold a replica");
    }

    private static List<Integer> choose(List<Integer> current, List<Integer> inSync, int factor, Set<Integer> allowed) {
        return new ReplicaChoice(SITES, List.of(current)).choose(current, inSync, factor, allowed);
    }
}
