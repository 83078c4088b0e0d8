package io.ottla.streams.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.streams.processor.TaskId;
import org.junit.jupiter.api.Test;

class ThreadSharesTest {
    @Test
    void sharesAreEvenAndASecondCallMovesNothing() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            Set<TaskId> tasks = IntStream.range(0, random.nextInt(20))
                    .mapToObj(i -> new TaskId(0, i))
                    .collect(Collectors.toSet());
            Map<String, StickyAssignment.Share> before = new TreeMap<>();
            IntStream.rangeClosed(0, random.nextInt(5)).forEach(i -> before.put("t" + i, new StickyAssignment.Share()));
            List<StickyAssignment.Share> owners = List.copyOf(before.values());
            tasks.forEach(
                    task -> owners.get(random.nextInt(owners.size())).active().add(task));
            var after = ThreadShares.of(threads(before), new StickyAssignment.Share(tasks, Set.of(), Set.of()));
            assertThat(after.values().stream().flatMap(share -> share.active().stream()))
                    .containsExactlyInAnyOrderElementsOf(tasks);
            var sizes = after.values().stream()
                    .mapToInt(share -> share.active().size())
                    .summaryStatistics();
            assertThat(sizes.getMax() - sizes.getMin()).as("seed %d", seed).isLessThanOrEqualTo(1);
            assertThat(ThreadShares.of(threads(after), new StickyAssignment.Share(tasks, Set.of(), Set.of())))
                    .as("seed %d", seed)
                    .isEqualTo(after);
        }
    }

    private static List<StickyAssignment.Member> threads(Map<String, StickyAssignment.Share> shares) {
        return shares.entrySet().stream()
                .map(each -> new StickyAssignment.Member(
                        each.getKey(), "p", each.getValue().active(), Set.of(), Map.of(), Set.of(0), Map.of()))
                .toList();
    }

    @Test
    void aWarmupWaitsOnTheThreadThatWillRunItsTask() {
        TaskId runs = new TaskId(0, 0);
        Set<TaskId> warm = Set.of(new TaskId(0, 1));
        Map<String, StickyAssignment.Share> before = new TreeMap<>(Map.of(
                "t0",
                new StickyAssignment.Share(Set.of(runs), Set.of(), Set.of()),
                "t1",
                new StickyAssignment.Share()));
        assertThat(ThreadShares.of(threads(before), new StickyAssignment.Share(Set.of(runs), warm, warm)))
                .containsEntry("t1", new StickyAssignment.Share(Set.of(), warm, warm));
    }
}
