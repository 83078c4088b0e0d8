package io.ottla.multinode.faults;

import io.ottla.multinode.faults.Round.Aim;
import io.ottla.multinode.faults.Round.Strike;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * What a seed chooses for a run of all parts together: half of the loads, and half of the acts. With the rest switched off, the chosen
 * ones meet each other often.
 */
record Mix(List<Loads> loads, List<Round> rounds) {
    /** {@link Loads#RECORDS} stands for transactions. */
    static final List<Loads> PARTS = List.of(
            Loads.RECORDS,
            Loads.COMPACTED,
            Loads.TIERED,
            Loads.BALANCER,
            Loads.QUEUE,
            Loads.STREAMS,
            Loads.CONNECT,
            Loads.LINK,
            Loads.FLOW);

    private static final int LATEST_RAISE = 6;
    private static final int EVERY_NTH_IS_A_PAIR = 3;

    /** The first round upgrades the nodes, and one of the next few raises the level. A longer run begins with the same rounds. */
    static Mix of(long seed, int count) {
        // Seeds that follow each other would begin with nearly the same draws.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Loads> parts = half(PARTS, random);
        List<Act> acts = half(Act.faults(), random);
        int raise = 2 + random.nextInt(LATEST_RAISE - 1);
        List<Round> rounds = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            Collections.shuffle(acts, random);
            Stream<Act> chosen = number == 1
                    ? Stream.of(Act.UPGRADE)
                    : number == raise ? Stream.of(Act.RAISE_LEVEL) : oneOrTwo(acts, random);
            rounds.add(new Round(
                    number, chosen.map(act -> new Strike(act, Aim.ANY)).toList(), random.nextLong()));
        }
        // The acts aim at the topic of the first load, which must have replicas on every node.
        Stream<Loads> first = parts.contains(Loads.RECORDS) ? Stream.empty() : Stream.of(Loads.PLAIN);
        return new Mix(Stream.concat(first, parts.stream().sorted()).toList(), rounds);
    }

    private static Stream<Act> oneOrTwo(List<Act> shuffled, Random random) {
        return random.nextInt(EVERY_NTH_IS_A_PAIR) == 0
                ? shuffled.stream().filter(Act::lasts).limit(2)
                : shuffled.stream().limit(1);
    }

    private static <T> List<T> half(List<T> all, Random random) {
        List<T> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return new ArrayList<>(shuffled.subList(0, (all.size() + random.nextInt(2)) / 2));
    }
}
