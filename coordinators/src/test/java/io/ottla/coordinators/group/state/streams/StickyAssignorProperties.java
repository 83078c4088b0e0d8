package io.ottla.coordinators.group.state.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StickyAssignorProperties {
    private final List<Task> tasks = new ArrayList<>();
    private final SortedMap<String, Integer> processOf = new TreeMap<>();
    private Map<String, Tasks> targets = Map.of();
    private StreamsSettings.Copies copies = new StreamsSettings.Copies(0, 2, 0, List.of());
    private Optional<ChangelogOffsets> progress = Optional.empty();

    static LongStream seeds() {
        return LongStream.range(0, 100);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyTaskHasOneOwnerAndTheLoadsAreEven(long seed) {
        Random random = begin(seed);
        processOf.remove(processOf.firstKey());
        addProcess(20, 1 + random.nextInt(4));
        assign();

        assertThat(targets.values().stream().flatMap(target -> target.active().stream()))
                .containsExactlyInAnyOrderElementsOf(tasks);
        double perMember = (double) tasks.size() / processOf.size();
        assertThat(targets.values()).allMatch(target -> Math.abs(target.active().size() - perMember) < 1);
        for (int process : Set.copyOf(processOf.values())) {
            List<Tasks> threads = of(process);
            assertThat(threads.stream()
                            .mapToDouble(target -> target.active().size() - perMember)
                            .sum())
                    .isStrictlyBetween(-1.0, 1.0);
            assertThat(threads.stream().flatMap(Tasks::all)).doesNotHaveDuplicates();
        }
        int standbys =
                Math.min(copies.standbys(), Set.copyOf(processOf.values()).size() - 1);
        for (Task task : tasks) {
            assertThat(targets.values().stream()
                            .filter(target -> target.standby().contains(task)))
                    .hasSize(stateful().contains(task) ? standbys : 0);
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noActiveTaskMovesWithoutAReason(long seed) {
        begin(seed);
        Map<String, Tasks> before = targets;

        assign();

        before.forEach((member, had) -> assertThat(targets.get(member).active()).isEqualTo(had.active()));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aProcessWithoutStateWarmsUpAFewTasksAndRunsNoStatefulOne(long seed) {
        begin(seed);
        progress = Optional.of(ChangelogOffsets.UNKNOWN);
        addProcess(20, 2);

        assign();

        assertThat(of(20).stream().flatMap(target -> target.active().stream())).noneMatch(stateful()::contains);
        assertThat(targets.values().stream().flatMap(target -> target.warmup().stream()))
                .hasSizeLessThanOrEqualTo(2);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theCopiesOfATaskAreInDifferentZones(long seed) {
        begin(seed);
        IntStream.range(20, 23).forEach(process -> addProcess(process, 1));
        copies = new StreamsSettings.Copies(2, 2, 0, List.of("zone"));

        assign();

        for (Task task : stateful()) {
            assertThat(processOf.keySet().stream()
                            .filter(member -> targets.get(member).has(task))
                            .map(member -> processOf.get(member) % 3))
                    .containsExactlyInAnyOrder(0, 1, 2);
        }
    }

    @Test
    void theTasksOfALostProcessGoToTheirStandbys() {
        IntStream.range(0, 6).forEach(partition -> tasks.add(new Task("0", partition)));
        IntStream.range(0, 3).forEach(process -> addProcess(process, 1));
        copies = new StreamsSettings.Copies(1, 2, 0, List.of());
        assign();
        Map<String, Tasks> before = targets;

        processOf.remove("0-0");
        assign();

        targets.forEach((member, target) -> assertThat(target.active()).allMatch(before.get(member)::has));
    }

    private Random begin(long seed) {
        Random random = new Random(seed * 7_919);
        for (int part = random.nextInt(4); part >= 0; part--) {
            for (int partition = random.nextInt(20); partition >= 0; partition--) {
                tasks.add(new Task("" + part, partition));
            }
        }
        IntStream.rangeClosed(0, random.nextInt(7)).forEach(process -> addProcess(process, 1 + random.nextInt(4)));
        copies = new StreamsSettings.Copies(random.nextInt(3), 2, 0, List.of());
        assign();
        return random;
    }

    private void addProcess(int process, int threads) {
        IntStream.range(0, threads).forEach(thread -> processOf.put(process + "-" + thread, process));
    }

    private List<Task> stateful() {
        return tasks.stream().filter(task -> !task.subtopology().equals("1")).toList();
    }

    private List<Tasks> of(int process) {
        return processOf.keySet().stream()
                .filter(member -> processOf.get(member) == process)
                .map(targets::get)
                .toList();
    }

    private void assign() {
        List<Candidate> members = new ArrayList<>();
        processOf.forEach((member, process) -> members.add(new Candidate(
                member,
                "p" + process,
                Map.of("zone", "z" + process % 3),
                targets.getOrDefault(member, Tasks.NONE),
                progress)));
        targets = StickyAssignor.assign(members, tasks, stateful(), copies);
    }
}
