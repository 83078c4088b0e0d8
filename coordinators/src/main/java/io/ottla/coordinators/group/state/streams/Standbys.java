package io.ottla.coordinators.group.state.streams;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Places standby tasks, at most one copy of a task in a process. A standby goes to a process whose rack tags differ most from those of
 * the task's other copies. Among these it stays where its state is, unless that process has more than its share of all tasks.
 */
final class Standbys {
    private final StreamsSettings.Copies copies;
    private final int memberCount;
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final Function<Task, List<Candidate>> former;
    private final Map<Task, List<Host>> placed = new HashMap<>();
    private long total;

    /** A process, with the number of its tasks. */
    private static final class Host {
        final List<Candidate> threads;
        int load;

        Host(List<Candidate> threads) {
            this.threads = threads;
        }

        Optional<String> tag(String key) {
            return Optional.ofNullable(threads.get(0).tags.get(key));
        }
    }

    Standbys(SortedMap<String, List<Candidate>> processes, List<Candidate> members, StreamsSettings.Copies copies) {
        this.copies = copies;
        this.memberCount = members.size();
        this.former = Candidate.index(members, member -> member.previous.all());
        processes.forEach((process, threads) -> {
            Host host = new Host(threads);
            hosts.put(process, host);
            for (Candidate thread : threads) {
                Stream.concat(thread.active.stream(), thread.warmup.stream()).forEach(task -> note(task, host));
                total += thread.load();
            }
        });
    }

    void place(List<Task> stateful) {
        int rounds = Math.min(copies.standbys(), hosts.size() - 1);
        total += (long) rounds * stateful.size();
        for (int round = 0; round < rounds; round++) {
            List<Task> moving = new ArrayList<>();
            for (Task task : stateful) {
                formerHosts(task).stream()
                        .filter(host -> (long) host.load * memberCount < total * host.threads.size())
                        .filter(eligible(task))
                        .findFirst()
                        .ifPresentOrElse(host -> give(task, host), () -> moving.add(task));
            }
            for (Task task : moving) {
                List<Host> before = formerHosts(task);
                hosts.values().stream()
                        .filter(eligible(task))
                        .min(Comparator.comparingDouble((Host host) -> (double) host.load / host.threads.size())
                                .thenComparing(host -> !before.contains(host)))
                        .ifPresent(host -> give(task, host));
            }
        }
    }

    private List<Host> formerHosts(Task task) {
        return former.apply(task).stream()
                .map(member -> Objects.requireNonNull(hosts.get(member.process)))
                .toList();
    }

    private Predicate<Host> eligible(Task task) {
        List<Host> taken = placed.getOrDefault(task, List.of());
        Predicate<Host> free = host -> !taken.contains(host);
        if (copies.rackTags().isEmpty()) {
            return free;
        }
        long best = hosts.values().stream()
                .filter(free)
                .mapToLong(host -> newTags(host, taken))
                .max()
                .orElse(0);
        return free.and(host -> newTags(host, taken) == best);
    }

    /** In how many rack tags the host differs from all the others. */
    private long newTags(Host host, List<Host> others) {
        return copies.rackTags().stream()
                .filter(key -> host.tag(key).isPresent()
                        && others.stream().noneMatch(other -> other.tag(key).equals(host.tag(key))))
                .count();
    }

    private void give(Task task, Host host) {
        Collections.min(
                        host.threads,
                        Comparator.comparing((Candidate thread) -> !thread.previous.has(task))
                                .thenComparingInt(Candidate::load))
                .standby
                .add(task);
        note(task, host);
    }

    private void note(Task task, Host host) {
        placed.computeIfAbsent(task, key -> new ArrayList<>()).add(host);
        host.load++;
    }
}
