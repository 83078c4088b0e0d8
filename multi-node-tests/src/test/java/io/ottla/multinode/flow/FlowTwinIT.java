package io.ottla.multinode.flow;

import io.ottla.multinode.flow.FlowTwin.Act;
import io.ottla.multinode.flow.FlowTwin.Naming;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.Peers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A flow beside MirrorMaker 2. With {@code -Dottla.twin.minutes} it runs one round for each seed from {@code -Dottla.seed} on.
 * Otherwise {@code -Dottla.twin.naming} and {@code -Dottla.twin.acts} can choose its only round.
 */
@Tag("long")
@Tag("part:mirror")
class FlowTwinIT {
    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void bothCopyTheSameAndContinueEachOthersWork() {
        long minutes = Long.getLong("ottla.twin.minutes", Form.of(0L, 5L));
        if (minutes == 0) {
            Naming naming = Naming.valueOf(System.getProperty("ottla.twin.naming", "EMPTY_ALIAS"));
            List<Act> acts = Stream.of(System.getProperty("ottla.twin.acts", "LOSE_TAIL,KILL_FLOW,SWAP")
                            .split(","))
                    .map(Act::valueOf)
                    .toList();
            play("the short form", new Random(1), naming, false, acts);
            return;
        }
        long endNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
        for (long seed = Long.getLong("ottla.seed", 0); System.nanoTime() - endNanos < 0; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            List<Act> acts = new ArrayList<>(List.of(Act.values()));
            acts.add(Act.SWAP);
            Collections.shuffle(acts, random);
            Naming naming = Naming.values()[(int) (seed % Naming.values().length)];
            play("make flow-twin MINUTES=1 SEED=" + seed, random, naming, seed % 3 == 1, acts);
        }
    }

    private void play(String name, Random random, Naming naming, boolean restricted, List<Act> acts) {
        System.out.printf("%s: %s, restricted: %s, %s%n", name, naming, restricted, acts);
        String step = "the start";
        try (FlowTwin twin = new FlowTwin(peers, random, naming, restricted)) {
            for (Act act : acts) {
                step = act.name();
                System.out.println(Instant.now() + " " + step);
                twin.perform(act);
            }
            step = "the oversized record";
            twin.writeAnOversizedRecord();
            twin.forget();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(name + " failed at " + step, e);
        }
    }
}
