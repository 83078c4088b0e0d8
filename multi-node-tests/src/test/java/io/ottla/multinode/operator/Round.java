package io.ottla.multinode.operator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * One round of a run.
 *
 * @param number counted from 1
 * @param act what is done
 * @param seed for the act's own choices, so that the choices of one round do not shift those of the next
 */
record Round(int number, Act act, long seed) {
    /**
     * Draws a run: every act once, then any, a quick one twice as often as a slow one. A longer run from the same seed begins
     * with the same rounds.
     */
    static List<Round> draw(List<Act> acts, int rounds, long seed) {
        Random random = new Random(seed);
        List<Act> once = new ArrayList<>(acts);
        Collections.shuffle(once, random);
        List<Act> later =
                Stream.concat(acts.stream(), acts.stream().filter(Act::isQuick)).toList();
        List<Round> run = new ArrayList<>();
        for (int index = 0; index < rounds; index++) {
            Act act = index < once.size() ? once.get(index) : later.get(random.nextInt(later.size()));
            run.add(new Round(index + 1, act, random.nextLong()));
        }
        return List.copyOf(run);
    }
}
