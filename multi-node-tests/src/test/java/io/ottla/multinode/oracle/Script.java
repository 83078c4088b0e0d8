package io.ottla.multinode.oracle;

import static io.ottla.multinode.oracle.Script.Step.CALM;
import static io.ottla.multinode.oracle.Script.Step.KILL_ALL;
import static io.ottla.multinode.oracle.Script.Step.KILL_ONE;
import static io.ottla.multinode.oracle.Script.Step.PAUSE_ALL;
import static io.ottla.multinode.oracle.Script.Step.PAUSE_ONE;
import static io.ottla.multinode.oracle.Script.Step.RESTART_ALL;
import static io.ottla.multinode.oracle.Script.Step.RESTART_ONE;
import static io.ottla.multinode.oracle.Script.Step.SWAP;

import java.util.List;

/**
 * What happens to the instances of a run.
 *
 * @param first the library that they start on
 * @param steps one for each phase between the first and the last. There is at most one pause and one kill, in this order, because
 *     the runs of a wave wait for each other there.
 */
record Script(Library first, int instances, List<Step> steps) {
    /** What happens in the middle of a phase. */
    enum Step {
        CALM,
        RESTART_ONE,
        /** The rest of the phase becomes a backlog. */
        RESTART_ALL,
        /** The same, and the other library goes on with the same state folders. */
        SWAP,
        /** For longer than the session time-out. */
        PAUSE_ONE,
        PAUSE_ALL,
        KILL_ONE,
        KILL_ALL;

        boolean pauses(int instance) {
            return this == PAUSE_ALL || (this == PAUSE_ONE && instance == 0);
        }

        boolean kills(int instance) {
            return this == KILL_ALL || (this == KILL_ONE && instance == 1);
        }
    }

    static final Script REFERENCE = new Script(Library.KAFKA, 1, List.of(CALM, CALM, CALM, CALM));

    private static final List<Script> DISTURBED = List.of(
            of(Library.OTTLA, RESTART_ONE, CALM, KILL_ONE, CALM),
            of(Library.KAFKA, CALM, CALM, SWAP, RESTART_ONE),
            of(Library.OTTLA, CALM, RESTART_ONE, CALM, SWAP),
            of(Library.OTTLA, PAUSE_ONE, CALM, CALM, RESTART_ALL),
            of(Library.OTTLA, SWAP, CALM, SWAP, CALM),
            of(Library.KAFKA, SWAP, CALM, PAUSE_ALL, CALM),
            of(Library.OTTLA, PAUSE_ONE, KILL_ONE, CALM, SWAP),
            of(Library.OTTLA, CALM, CALM, KILL_ALL, CALM));

    static final int COUNT = DISTURBED.size();

    static Script of(int seed) {
        return DISTURBED.get(seed % COUNT);
    }

    private static Script of(Library first, Step... steps) {
        return new Script(first, 2, List.of(steps));
    }

    Step at(int phase) {
        return phase == 0 || phase > steps.size() ? CALM : steps.get(phase - 1);
    }

    /** Whether no task moves. In the first phase the second instance takes tasks from the first. */
    boolean isCalm(int phase) {
        return phase > 0 && at(phase) == CALM;
    }

    /** Whether Kafka's library restores what Ottla's has written. */
    boolean swapsToKafka() {
        return steps.stream().filter(SWAP::equals).count() > (first == Library.KAFKA ? 1 : 0);
    }

    boolean pauses() {
        return steps.stream().anyMatch(step -> step.pauses(0));
    }

    boolean kills() {
        return steps.stream().anyMatch(step -> step.kills(1));
    }
}
