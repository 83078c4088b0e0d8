package io.ottla.streams.dsl;

import io.ottla.streams.topology.Graph;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The steps of one build in the order in which they are written, with the parents that the optimizer gave them. */
final class Wiring {
    private final List<Step> order;
    private final Map<Step, List<Step>> parents = new HashMap<>();
    private final Set<Step> selfJoins = new HashSet<>();

    Wiring(List<Step> steps) {
        order = new ArrayList<>(steps);
        steps.forEach(step -> parents.put(step, new ArrayList<>(step.parents)));
    }

    List<Step> steps() {
        return List.copyOf(order);
    }

    /** A step of an earlier build keeps the parents that it was made with. */
    List<Step> parents(Step step) {
        return parents.getOrDefault(step, step.parents);
    }

    /** The step itself or its first ancestor that matches, depth first. */
    Optional<Step> find(Step start, Predicate<Step> test) {
        Set<Step> seen = new HashSet<>();
        Deque<Step> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            Step step = open.pop();
            if (test.test(step)) {
                return Optional.of(step);
            }
            if (seen.add(step)) {
                List<Step> above = parents(step);
                for (int i = above.size() - 1; i >= 0; i--) {
                    open.push(above.get(i));
                }
            }
        }
        return Optional.empty();
    }

    /** The first step on the way up from the start whose parent is the given ancestor. */
    Optional<Step> below(Step ancestor, Step start) {
        return find(start, step -> parents(step).contains(ancestor));
    }

    void insertBelow(Step parent, Step step) {
        order.add(order.indexOf(parent) + 1, step);
        parents.put(step, new ArrayList<>(List.of(parent)));
    }

    /** The new parent becomes the child's last. */
    void move(Step child, Step from, Step to) {
        List<Step> own = parents(child);
        if (own.remove(from) && !own.contains(to)) {
            own.add(to);
        }
    }

    /** Removes a step and gives its children to another. */
    void replace(Step removed, Step heir) {
        order.remove(removed);
        parents.put(removed, new ArrayList<>());
        order.forEach(step -> move(step, removed, heir));
    }

    /** Lets each join of a stream with itself use one store. */
    void simplifySelfJoins() {
        for (Step step : steps()) {
            Step.SelfJoinForm form = step.selfJoin;
            if (form != null && parents(form.firstWindow()).equals(parents(form.secondWindow()))) {
                order.remove(form.secondWindow());
                selfJoins.add(step);
            }
        }
    }

    /** Orders the steps as Kafka writes them, which decides the numbers of sub-topologies and thus of tasks. */
    void sortByRank() {
        Set<Step> open = new LinkedHashSet<>(order.stream()
                .sorted(Comparator.comparingInt(step -> step.rank))
                .toList());
        order.clear();
        while (!open.isEmpty()) {
            Step next = open.stream()
                    .filter(step -> Stream.concat(parents(step).stream(), step.waitsFor.stream())
                            .noneMatch(open::contains))
                    .findFirst()
                    .orElseThrow();
            open.remove(next);
            order.add(next);
        }
    }

    /** Whether both write the same steps in the same order below the same parents. */
    boolean sameAs(Wiring other) {
        return outline().equals(other.outline());
    }

    private List<String> outline() {
        return order.stream()
                .map(step -> step.name + new TreeSet<>(List.of(names(parents(step)))))
                .toList();
    }

    /** Adds the nodes. A repartition drops null keys unless a left or outer join follows it somewhere. */
    void write(Graph graph) {
        Set<Step> keepNullKeys = new HashSet<>();
        for (int i = order.size() - 1; i >= 0; i--) {
            if (order.get(i).keepsNullKeys || keepNullKeys.contains(order.get(i))) {
                keepNullKeys.addAll(parents(order.get(i)));
            }
        }
        for (Step step : order) {
            String[] from = names(parents(step));
            if (step.shuffle != null) {
                step.shuffle.write(graph, from, keepNullKeys.contains(step));
            } else if (selfJoins.contains(step)) {
                Objects.requireNonNull(step.selfJoin).writer().write(graph, from);
            } else {
                step.writer.write(graph, from);
            }
        }
    }

    /** Connects the stores and notes the joins. A store may have been added by any node, so call this last. */
    void connect(Graph graph) {
        for (Step step : order) {
            step.stores.forEach(store -> graph.connect(step.name, store));
            if (step.joins) {
                graph.copartition(step.name);
            }
        }
    }

    static String[] names(List<Step> steps) {
        return steps.stream().map(step -> step.name).toArray(String[]::new);
    }
}
