package io.ottla.streams.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** The brokers and the processes of one simulation. Time passes in rounds. */
final class SimulatedCluster {
    static final long ROUND_MS = 400;
    private static final int MAX_ROUNDS = 1500;

    final SimulatedClock clock = new SimulatedClock();
    final SimulatedLog log = new SimulatedLog(clock);
    final List<SimulatedProcess> processes = new ArrayList<>();
    final Random random;
    Coordinator group = new SimulatedGroup(clock);

    private final Runnable afterRound;

    SimulatedCluster(Random random, Runnable afterRound) {
        this.random = random;
        this.afterRound = afterRound;
    }

    void round() {
        clock.sleep(ROUND_MS);
        if (!log.absent) {
            log.abortOverdue();
            group.tick();
        }
        List<SimulatedProcess> order = new ArrayList<>(processes);
        Collections.shuffle(order, random);
        order.forEach(SimulatedProcess::round);
    }

    /** Runs rounds, and checks the invariants after each. */
    void run(int rounds) {
        for (int i = 0; i < rounds; i++) {
            round();
            afterRound.run();
        }
    }

    /** Fails if the condition does not come true within ten minutes. */
    void runUntil(String what, BooleanSupplier condition) {
        for (int rounds = 0; !condition.getAsBoolean(); rounds++) {
            if (rounds == MAX_ROUNDS) {
                throw new AssertionError("It never happens that " + what);
            }
            run(1);
        }
    }
}
