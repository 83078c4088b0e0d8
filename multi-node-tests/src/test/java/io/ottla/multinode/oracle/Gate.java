package io.ottla.multinode.oracle;

import java.util.List;
import java.util.concurrent.Phaser;

/** Lets the runs of a wave do some steps together. Each step happens once, when all runs that have not left wait for it. */
final class Gate {
    private final Phaser phaser;

    Gate(long runs, List<Runnable> steps) {
        phaser = new Phaser((int) runs) {
            @Override
            protected boolean onAdvance(int step, int remaining) {
                // If all runs have failed, the steps that are left still happen, so that no worker stays paused.
                steps.subList(step, remaining == 0 ? steps.size() : step + 1).forEach(Runnable::run);
                return remaining == 0 || step == steps.size() - 1;
            }
        };
    }

    /** Waits until the next step has happened. */
    void pass() {
        try {
            phaser.awaitAdvanceInterruptibly(phaser.arrive());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the other runs", e);
        }
    }

    /** Lets the others go on without this run. Does nothing after the last step. */
    void leave() {
        phaser.arriveAndDeregister();
    }
}
