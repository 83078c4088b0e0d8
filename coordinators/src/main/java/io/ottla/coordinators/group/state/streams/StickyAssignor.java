package io.ottla.coordinators.group.state.streams;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Computes the members' targets.
 *
 * <ol>
 *   <li>Active tasks are spread over the processes by their number of threads, and then over the threads. As far as the balance
 *       allows, a task goes to who warms it up, ran it, had a standby of it, or has its state on disk, in this order.
 *   <li>A stateful task stays with its old owner until the new process has caught up. The new owner gets a warm-up meanwhile.
 *       This needs a new owner that reports its {@link ChangelogOffsets}; to any other, the task moves at once.
 *   <li>{@link Standbys} places the standbys.
 * </ol>
 */
final class StickyAssignor {
    private final List<Candidate> members;
    private final StreamsSettings.Copies copies;
    private final SortedMap<String, List<Candidate>> processes;
    private final Function<Task, List<Candidate>> warming;
    private final Function<Task, List<Candidate>> running;
    private final List<Function<Task, List<Candidate>>> preferences;

    private StickyAssignor(List<Candidate> members, StreamsSettings.Copies copies) {
        this.members = members;
        this.copies = copies;
        processes = members.stream()
                .collect(Collectors.groupingBy(member -> member.process, TreeMap::new, Collectors.toList()));
        warming = Candidate.index(members, member -> member.previous.warmup().stream());
        running = Candidate.index(members, member -> member.previous.active().stream());
        preferences = List.of(
                warming,
                running,
                Candidate.index(members, member -> member.previous.standby().stream()),
                Candidate.index(
                        members,
                        member -> member.progress.orElse(ChangelogOffsets.UNKNOWN).offsets().keySet().stream()));
    }

    /** The target of each member. There is at least one member. */
    static Map<String, Tasks> assign(
            List<Candidate> members, List<Task> tasks, List<Task> stateful, StreamsSettings.Copies copies) {
        StickyAssignor assignor = new StickyAssignor(members, copies);
        Map<Task, Candidate> owners = assignor.balance(tasks);
        assignor.holdBack(stateful, owners);
        owners.forEach((task, owner) -> owner.active.add(task));
        new Standbys(assignor.processes, members, copies).place(stateful);
        Map<String, Tasks> targets = new TreeMap<>();
        members.forEach(member -> targets.put(member.id, Tasks.of(member.active, member.standby, member.warmup)));
        return targets;
    }

    private Map<Task, Candidate> balance(List<Task> tasks) {
        Map<Task, String> processOf = spread(tasks, members, member -> member.process);
        Map<String, List<Task>> byProcess = tasks.stream().collect(Collectors.groupingBy(processOf::get));
        Map<String, Candidate> byId = members.stream().collect(Collectors.toMap(member -> member.id, member -> member));
        Map<Task, Candidate> owners = new HashMap<>();
        processes.forEach((process, threads) -> spread(
                        byProcess.getOrDefault(process, List.of()), threads, member -> member.id)
                .forEach((task, id) -> owners.put(task, Objects.requireNonNull(byId.get(id)))));
        return owners;
    }

    private Map<Task, String> spread(List<Task> tasks, List<Candidate> among, Function<Candidate, String> taker) {
        SortedMap<String, Integer> weights = new TreeMap<>();
        among.forEach(member -> weights.merge(taker.apply(member), 1, Integer::sum));
        Spread spread = new Spread(tasks, weights);
        for (Function<Task, List<Candidate>> preferred : preferences) {
            spread.prefer(task -> preferred.apply(task).stream().map(taker).toList());
        }
        return spread.fill();
    }

    /** Warm-ups that have begun go on before new ones begin. */
    private void holdBack(List<Task> stateful, Map<Task, Candidate> owners) {
        int free = copies.warmups();
        Comparator<Task> begunFirst =
                Comparator.comparing(task -> warming.apply(task).isEmpty());
        for (Task task : stateful.stream().sorted(begunFirst).toList()) {
            Candidate next = Objects.requireNonNull(owners.get(task));
            List<Candidate> old = running.apply(task);
            if (!old.isEmpty() && !old.get(0).process.equals(next.process) && mustWarmUp(task, next)) {
                owners.put(task, old.get(0));
                if (free > 0) {
                    free--;
                    next.warmup.add(task);
                }
            }
        }
    }

    private boolean mustWarmUp(Task task, Candidate next) {
        // A member with a warm-up has reported before, maybe to another coordinator.
        boolean reports = next.progress.isPresent() || !next.previous.warmup().isEmpty();
        return copies.warmups() > 0
                && reports
                && processes.getOrDefault(next.process, List.of()).stream()
                        .flatMap(thread -> thread.progress.stream())
                        .noneMatch(progress -> progress.hasCaughtUp(task, copies.acceptableLag()));
    }
}
