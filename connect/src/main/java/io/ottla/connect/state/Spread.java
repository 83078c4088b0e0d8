package io.ottla.connect.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/** One decision of where units go. A unit that no node can run still gets an owner, whose failure names the cause. */
final class Spread {
    private final List<String> nodes;
    private final BiPredicate<String, String> canRun;
    private final Map<String, Integer> load = new HashMap<>();
    private final Comparator<String> byLoad = Comparator.comparingInt(this::load);
    private final Map<Share, Integer> shares = new HashMap<>();
    private final Map<Unit, Optional<String>> unplaced = new LinkedHashMap<>();
    private final Map<Unit, String> settled = new LinkedHashMap<>();

    /** If the two nodes differ, the first stops the unit and hands it to the second. */
    record Move(Unit unit, String from, String to) {}

    private record Share(String node, String connector) {}

    /** {@code canRun} takes a node and a connector. */
    Spread(List<String> nodes, BiPredicate<String, String> canRun) {
        this.nodes = nodes;
        this.canRun = canRun;
    }

    /** Whether this node cannot run the unit, and another can. */
    boolean hasBetterThan(String node, Unit unit) {
        return !canRun.test(node, unit.connector()) && !able(unit).isEmpty();
    }

    void orphan(Unit unit) {
        unplaced.put(unit, Optional.empty());
    }

    void misplaced(Unit unit, String owner) {
        unplaced.put(unit, Optional.of(owner));
    }

    void owned(Unit unit, String owner, String next) {
        count(next, unit, 1);
        if (owner.equals(next)) {
            settled.put(unit, owner);
        }
    }

    /** Places the units that need a node. A running unit moves only to a node that {@code isNewTo} its connector. */
    List<Move> moves(BiPredicate<String, String> isNewTo) {
        List<Move> moves = new ArrayList<>();
        unplaced.forEach((unit, owner) -> {
            List<String> able = able(unit);
            String to = Collections.min(able.isEmpty() ? nodes : able, byLoadThenShare(unit));
            count(to, unit, 1);
            moves.add(new Move(unit, owner.orElse(to), to));
        });
        settled.keySet().removeIf(unit -> newcomer(unit, isNewTo).isEmpty());
        while (!settled.isEmpty()) {
            Unit unit = Collections.max(
                            settled.entrySet(),
                            Map.Entry.<Unit, String>comparingByValue(byLoad)
                                    .thenComparingInt(one -> share(one.getValue(), one.getKey())
                                            - share(
                                                    newcomer(one.getKey(), isNewTo)
                                                            .orElseThrow(),
                                                    one.getKey())))
                    .getKey();
            String from = settled.getOrDefault(unit, "");
            String to = newcomer(unit, isNewTo).orElseThrow();
            settled.remove(unit);
            if (load(from) - load(to) > 1) {
                count(from, unit, -1);
                count(to, unit, 1);
                moves.add(new Move(unit, from, to));
            }
        }
        return moves;
    }

    private Optional<String> newcomer(Unit unit, BiPredicate<String, String> isNewTo) {
        return able(unit).stream()
                .filter(node -> isNewTo.test(node, unit.connector()))
                .min(byLoadThenShare(unit));
    }

    private List<String> able(Unit unit) {
        return nodes.stream()
                .filter(node -> canRun.test(node, unit.connector()))
                .toList();
    }

    private int load(String node) {
        return load.getOrDefault(node, 0);
    }

    /** Among equally loaded nodes, a connector's tasks go apart. */
    private Comparator<String> byLoadThenShare(Unit unit) {
        return byLoad.thenComparingInt(node -> share(node, unit));
    }

    private int share(String node, Unit unit) {
        return shares.getOrDefault(new Share(node, unit.connector()), 0);
    }

    private void count(String node, Unit unit, int change) {
        load.merge(node, change, Integer::sum);
        shares.merge(new Share(node, unit.connector()), change, Integer::sum);
    }
}
