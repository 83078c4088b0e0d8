package io.ottla.connect.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Three nodes that stall and write outdated decisions to one log. */
class PlacementSimulation {
    private final List<Entry> log = new ArrayList<>();
    private final List<Unit> units = new ArrayList<>(
            IntStream.range(0, 9).mapToObj(task -> new Unit("c", task)).toList());

    private final class Node {
        final Placement view;
        List<Entry> unsent = List.of();
        Set<Unit> running = Set.of();
        Set<String> lacking = Set.of();
        int position;

        Node(String name) {
            view = new Placement(name, 10);
        }

        void read() {
            for (; position < log.size(); position++) {
                view.apply(position, log.get(position));
            }
        }

        void step() {
            log.addAll(unsent);
            log.add(view.heartbeat(new GenerationGate.Outlook(0, Set.of()), lacking, 0));
            read();
            unsent = view.round(units, running);
            running =
                    units.stream().filter(unit -> view.epoch(unit).isPresent()).collect(Collectors.toSet());
        }
    }

    @Test
    void atMostOneNodeConfirmsOwnershipAndEveryUnitEndsWithOneOwner() {
        for (int seed = 0; seed < 50; seed++) {
            log.clear();
            Random random = new Random(seed);
            List<Node> nodes = new ArrayList<>(List.of(new Node("0"), new Node("1"), new Node("2")));
            for (int phase = 0; phase < 20; phase++) {
                int stalled = random.nextInt(3);
                random.ints(random.nextInt(60), 0, 3)
                        .filter(node -> node != stalled)
                        .forEach(node -> nodes.get(node).step());
                if (random.nextInt(4) == 0) {
                    nodes.set(stalled, new Node(Integer.toString(stalled)));
                }
                nodes.forEach(Node::read);
                for (Unit unit : units) {
                    assertThat(nodes.stream()
                                    .filter(node -> node.view.epoch(unit).isPresent())
                                    .count())
                            .as("seed %d", seed)
                            .isLessThan(2);
                }
            }
            run(nodes, 40);
            assertThat(running(nodes)).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(units);
        }
    }

    @Test
    void aLostNodeAndANewTaskMoveNothingElse() {
        Node b = new Node("b");
        Node c = new Node("c");
        run(List.of(new Node("a"), b, c), 10);
        Map<Unit, Optional<Long>> epochs = b.running.stream().collect(Collectors.toMap(unit -> unit, b.view::epoch));
        units.add(new Unit("new", 0));
        run(List.of(b, c), 14);
        assertThat(epochs).hasSize(3);
        epochs.forEach((unit, epoch) -> assertThat(b.view.epoch(unit)).isEqualTo(epoch));
        assertThat(running(List.of(b, c))).containsExactlyInAnyOrderElementsOf(units);
    }

    @Test
    void aJoiningNodeGetsItsShareAfterTheOldOwnerHasStopped() {
        List<Node> nodes = List.of(new Node("a"), new Node("b"));
        run(nodes.subList(0, 1), 10);
        for (int round = 0; round < 10; round++) {
            run(nodes, 1);
            assertThat(running(nodes)).doesNotHaveDuplicates();
        }
        assertThat(nodes.get(1).running).hasSize(4);
    }

    @Test
    void aNodeGetsOnlyWhatItCanRunUnlessNoNodeCan() {
        Node a = new Node("a");
        Node b = new Node("b");
        b.lacking = Set.of("c", "nowhere");
        a.lacking = Set.of("nowhere");
        run(List.of(a), 10);
        List<Optional<Long>> epochs = units.stream().map(a.view::epoch).toList();

        run(List.of(a, b), 10);
        assertThat(units.stream().map(a.view::epoch))
                .as("the join moves nothing")
                .isEqualTo(epochs);

        units.add(new Unit("nowhere", 0));
        b.lacking = Set.of("nowhere");
        run(List.of(a, b), 10);
        assertThat(b.running).hasSize(5);

        a.lacking = Set.of("c", "nowhere");
        run(List.of(a, b), 10);
        assertThat(a.running).noneMatch(unit -> unit.connector().equals("c"));
        assertThat(running(List.of(a, b))).containsExactlyInAnyOrderElementsOf(units);
    }

    private static void run(List<Node> nodes, int rounds) {
        IntStream.range(0, rounds).forEach(round -> nodes.forEach(Node::step));
    }

    private static List<Unit> running(List<Node> nodes) {
        return nodes.stream().flatMap(node -> node.running.stream()).toList();
    }
}
