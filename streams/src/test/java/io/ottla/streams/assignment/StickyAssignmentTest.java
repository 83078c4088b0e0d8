package io.ottla.streams.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.streams.processor.TaskId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StickyAssignmentTest {
    @Test
    void tasksMoveOnlyToReadyCopiesAndEndBalanced() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            Map<TaskId, Long> ends = new HashMap<>();
            IntStream.range(0, 1 + random.nextInt(12)).forEach(i -> ends.put(new TaskId(i % 2, i), 1000L));
            var limits = new StickyAssignment.Limits(10, random.nextInt(2), 2, List.of());
            Map<String, StickyAssignment.Share> shares = new TreeMap<>();
            for (int i = random.nextInt(5); i >= 0; i--) {
                shares.put("m" + i, new StickyAssignment.Share());
            }
            shares.values().iterator().next().active().addAll(ends.keySet());
            for (int round = 0; round < 12; round++) {
                shares = rebalance(shares, ends, limits);
            }
            var loads = shares.values().stream()
                    .mapToInt(share -> share.active().size())
                    .summaryStatistics();
            assertThat(loads.getMax() - loads.getMin()).as("seed %d", seed).isLessThanOrEqualTo(1);
            assertThat(rebalance(shares, ends, limits))
                    .as("seed %d has settled", seed)
                    .isEqualTo(shares);
            assertThat(shares.values().stream()
                            .mapToInt(share -> share.standby().size())
                            .sum())
                    .isEqualTo(ends.size() * Math.min(limits.standbys(), shares.size() - 1));
        }
    }

    @Test
    void standbysSpreadOverInstancesThatJoinOneByOneAndEachTaskAlwaysHasAReadyOne() {
        Map<TaskId, Long> ends = new HashMap<>();
        IntStream.range(0, 12).forEach(i -> ends.put(new TaskId(0, i), 1000L));
        var limits = new StickyAssignment.Limits(10, 1, 2, List.of());
        Map<String, StickyAssignment.Share> shares = new TreeMap<>(Map.of("m1", new StickyAssignment.Share()));
        shares.get("m1").active().addAll(ends.keySet());
        for (int joined = 2; joined <= 6; joined++) {
            shares.put("m" + joined, new StickyAssignment.Share());
            for (int round = 0; round < 8; round++) {
                var before = shares;
                shares = rebalance(before, ends, limits);
                assertThat(shares.values().stream().flatMap(share -> share.warmup().stream()))
                        .hasSizeLessThanOrEqualTo(2);
                if (joined > 2) {
                    assertThat(shares.entrySet().stream()
                                    .flatMap(now -> now.getValue().standby().stream()
                                            .filter(task -> before.get(now.getKey())
                                                            .standby()
                                                            .contains(task)
                                                    || before.get(now.getKey())
                                                            .active()
                                                            .contains(task))))
                            .containsAll(ends.keySet());
                }
            }
        }

        assertThat(shares.values()).allSatisfy(share -> {
            assertThat(share.active()).hasSize(2);
            assertThat(share.standby()).hasSize(2);
        });
        assertThat(rebalance(shares, ends, limits)).isEqualTo(shares);
    }

    @Test
    void instancesEndBalancedByTheirThreads() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            Map<TaskId, Long> ends = new HashMap<>();
            IntStream.range(0, 1 + random.nextInt(24)).forEach(i -> ends.put(new TaskId(i % 2, i), 1000L));
            int[] threads = random.ints(1 + random.nextInt(6), 1, 9).toArray();
            var shares = settled(threads, ends, random.nextInt(2));
            var loads = shares.values().stream()
                    .mapToInt(share -> share.active().size())
                    .summaryStatistics();
            assertThat(loads.getMax() - loads.getMin())
                    .as("threads of seed %d", seed)
                    .isLessThanOrEqualTo(1);
            List<Integer> tasks = byProcess(shares, StickyAssignment.Share::active);
            for (int one = 0; one < threads.length; one++) {
                for (int other = 0; other < threads.length; other++) {
                    assertThat((tasks.get(one) - 1) * threads[other])
                            .as("seed %d: %s on %s", seed, tasks, Arrays.toString(threads))
                            .isLessThanOrEqualTo(tasks.get(other) * threads[one]);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"6, 3, 4", "24, 6, 8"})
    void equalInstancesGetEqualSharesAlthoughThreadsAreLeftOver(int tasks, int instances, int threads) {
        Map<TaskId, Long> ends = new HashMap<>();
        IntStream.range(0, tasks).forEach(i -> ends.put(new TaskId(0, i), 1000L));
        var shares = settled(IntStream.generate(() -> threads).limit(instances).toArray(), ends, 1);
        assertThat(byProcess(shares, StickyAssignment.Share::active)).containsOnly(tasks / instances);
        assertThat(byProcess(shares, StickyAssignment.Share::standby)).containsOnly(tasks / instances);
    }

    /** Begins with all tasks on one thread. A thread's id is its process, a dash and its number. */
    private static Map<String, StickyAssignment.Share> settled(int[] threads, Map<TaskId, Long> ends, int standbys) {
        var limits = new StickyAssignment.Limits(10, standbys, 2, List.of());
        Map<String, StickyAssignment.Share> shares = new TreeMap<>();
        for (int process = 0; process < threads.length; process++) {
            for (int thread = 0; thread < threads[process]; thread++) {
                shares.put(process + "-" + thread, new StickyAssignment.Share());
            }
        }
        shares.get("0-0").active().addAll(ends.keySet());
        for (int round = 0; round < 40; round++) {
            var next = rebalance(shares, ends, limits);
            if (next.equals(shares)) {
                return shares;
            }
            shares = next;
        }
        throw new AssertionError("The assignment does not settle on " + Arrays.toString(threads));
    }

    private static String process(String thread) {
        return thread.split("-", -1)[0];
    }

    private static List<Integer> byProcess(
            Map<String, StickyAssignment.Share> shares, Function<StickyAssignment.Share, Set<TaskId>> kind) {
        Map<String, Integer> counts = new TreeMap<>();
        shares.forEach(
                (id, share) -> counts.merge(process(id), kind.apply(share).size(), Integer::sum));
        return List.copyOf(counts.values());
    }

    @Test
    void aMemberGetsNoCopyOfATaskThatItCannotRun() {
        Set<TaskId> tasks = Set.of(new TaskId(0, 0), new TaskId(0, 1), new TaskId(0, 2), new TaskId(1, 0));
        var other = new StickyAssignment.Member(
                "other", "other", tasks, Set.of(), Map.of(new TaskId(0, 0), 1000L), Set.of(1), Map.of());
        var shares = StickyAssignment.assign(
                List.of(other, inZone("leader", "a")),
                tasks,
                Map.of(new TaskId(0, 0), 1000L),
                new StickyAssignment.Limits(10, 1, 2, List.of()));
        assertThat(shares.get("other"))
                .isEqualTo(new StickyAssignment.Share(Set.of(new TaskId(1, 0)), Set.of(), Set.of()));
        assertThat(shares.get("leader").active()).hasSize(3);
    }

    @Test
    void aStandbyGoesToAnotherZoneThanItsTask() {
        TaskId task = new TaskId(0, 0);
        var shares = StickyAssignment.assign(
                List.of(inZone("m1", "a"), inZone("m2", "a"), inZone("m3", "b")),
                Set.of(task),
                Map.of(task, 0L),
                new StickyAssignment.Limits(10, 1, 2, List.of("zone")));
        assertThat(shares.get("m1").active()).containsExactly(task);
        assertThat(shares.get("m3").standby()).containsExactly(task);
    }

    private static StickyAssignment.Member inZone(String id, String zone) {
        return new StickyAssignment.Member(id, id, Set.of(), Set.of(), Map.of(), Set.of(0, 1), Map.of("zone", zone));
    }

    private static Map<String, StickyAssignment.Share> rebalance(
            Map<String, StickyAssignment.Share> before, Map<TaskId, Long> ends, StickyAssignment.Limits limits) {
        List<StickyAssignment.Member> members = new ArrayList<>();
        before.forEach((id, share) -> {
            Map<TaskId, Long> held = new HashMap<>(ends);
            held.keySet()
                    .removeIf(task -> before.keySet().stream()
                            .filter(other -> process(other).equals(process(id)))
                            .map(before::get)
                            .noneMatch(own ->
                                    own.active().contains(task) || own.standby().contains(task)));
            members.add(new StickyAssignment.Member(
                    id, process(id), share.active(), share.standby(), held, Set.of(0, 1), Map.of()));
        });
        var after = StickyAssignment.assign(members, ends.keySet(), ends, limits);
        assertThat(after.values().stream()
                        .flatMap(share -> share.active().stream())
                        .toList())
                .containsExactlyInAnyOrderElementsOf(ends.keySet());
        members.forEach(member -> assertThat(member.offsets()
                        .keySet()
                        .containsAll(
                                Objects.requireNonNull(after.get(member.id())).active()))
                .isTrue());
        return after;
    }
}
