package io.ottla.server.schedule.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Writers, movers and compaction on one log, from one seed. Leaders crash at any step, deposed ones go on with a log that has stopped
 * growing, and commits lose their answers. It checks G8 by the history alone.
 */
class ScheduleSimulation {
    private static final int SEEDS = Integer.getInteger("ottla.seeds", Boolean.getBoolean("ottla.long") ? 3_000 : 100);
    private static final int STEPS = 2_500;
    private static final int STEPS_OF_PEACE = 6_000;

    @Test
    void aScheduledRecordIsCommittedOnceAndNeverEarly() {
        long first = Long.getLong("ottla.firstSeed", 0);
        Map<String, Integer> seen = new TreeMap<>();
        for (long seed = first; seed < first + SEEDS; seed++) {
            try {
                run(new Random(seed), seen);
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError(
                        "-Dottla.firstSeed=" + seed + " -Dottla.seeds=1 repeats this: " + failure, failure);
            }
        }
        if (first == 0 && SEEDS >= 100) {
            assertThat(seen)
                    .containsKeys(
                            "contested",
                            "overtaken",
                            "cancelled",
                            "held",
                            "deposed leader",
                            "unknown commit",
                            "delivered");
        }
    }

    private static void run(Random random, Map<String, Integer> seen) {
        SimulatedSchedule world = new SimulatedSchedule(random, seen);
        List<SimulatedLeader> leaders = new ArrayList<>(List.of(new SimulatedLeader(world)));
        int crashEvery = 30 << random.nextInt(5);
        for (int step = 0; step < STEPS; step++) {
            if (random.nextInt(crashEvery) == 0) {
                leaders.getLast().depose();
                leaders.removeIf(_ -> random.nextBoolean());
                leaders.add(new SimulatedLeader(world));
            }
            world.disturb(
                    leaders.stream().mapToLong(SimulatedLeader::position).min().orElseThrow());
            for (int turn = 0; turn < 3; turn++) {
                leaders.get(random.nextInt(leaders.size())).step();
            }
        }
        world.makePeace();
        // Half of the seeds end with a leader that knows only what compaction has left.
        SimulatedLeader last = random.nextBoolean() ? leaders.getLast() : new SimulatedLeader(world);
        for (int step = 0; step < STEPS_OF_PEACE; step++) {
            world.tick();
            last.step();
        }
        world.check(last.pendingOffsets());
    }
}
