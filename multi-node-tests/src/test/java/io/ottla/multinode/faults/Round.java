package io.ottla.multinode.faults;

import io.ottla.multinode.harness.Form;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One round of a run: an act, or two lasting ones with different victims.
 *
 * @param number counted from 1
 * @param seed for the acts' own choices, so that the choices of one round do not shift those of the next
 */
record Round(int number, List<Strike> strikes, long seed) {
    private static final long LONGEST_HOLD_MS = Form.of(0, 40_000);

    /** Whom an act strikes. */
    enum Aim {
        ANY,
        CONTROLLER,
        OTHER
    }

    /** An act and its aim, written as {@code pause} or {@code pause@controller}. */
    record Strike(Act act, Aim aim) {
        @Override
        public String toString() {
            return aim == Aim.ANY ? act.toString() : act + "@" + aim.name().toLowerCase(Locale.ROOT);
        }
    }

    /** Does the acts to a whole cluster, and waits until it is whole again. */
    void play(Scene scene) {
        List<Integer> spared = new ArrayList<>(scene.nodes());
        Map<Act, Fault> faults = new LinkedHashMap<>();
        for (Strike strike : strikes) {
            Integer victim = victim(scene, strike.aim(), spared);
            spared.remove(victim);
            scene.note(strike.act() + " on " + victim + (victim == scene.controller() ? ", the controller" : ""));
            strike.act().perform(scene, victim).ifPresent(fault -> faults.put(strike.act(), fault));
        }
        // Most faults are short: the limits of fencing and downing lie there.
        Duration length = Duration.ofMillis(Math.round(Math.pow(scene.random().nextDouble(), 3) * LONGEST_HOLD_MS));
        if (faults.size() > 1) {
            // Two nodes are unwell, so nothing has to go on until one has recovered.
            scene.hold(length);
            Act first = scene.anyOf(List.copyOf(faults.keySet()));
            scene.note("end " + first);
            faults.remove(first).end().run();
        }
        faults.forEach((act, fault) -> {
            long begun = System.nanoTime();
            scene.note("wait for progress under " + act);
            scene.watch().awaitProgress();
            if (scene.hasOneAct()) {
                fault.check().run();
                scene.hold(length.minus(Scene.since(begun)));
                scene.watch().awaitProgress();
            }
            scene.note("end " + act);
            fault.end().run();
        });
        scene.awaitWhole();
    }

    private static Integer victim(Scene scene, Aim aim, List<Integer> spared) {
        // A draw that does not depend on the controller keeps the later draws of the round the same.
        return scene.shuffled(spared).stream()
                .filter(node -> aim == Aim.ANY || (aim == Aim.CONTROLLER) == (node == scene.controller()))
                // One of five nodes may have no replica, and then no fault of it would show.
                .min(Comparator.comparing(node -> scene.partitionsOn(node).isEmpty()))
                .orElse(spared.get(0));
    }

    @Override
    public String toString() {
        return strikes.stream().map(Strike::toString).collect(Collectors.joining("+"));
    }
}
