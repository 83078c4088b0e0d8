package io.ottla.tier.copy;

import java.io.IOException;

/** Is told each step of long work on the store. Any thread. */
public interface ProgressListener {
    /** Ends the work, by throwing, if nobody wants its result any more. */
    void step() throws Voided;

    /** The leadership, the topic or the log has changed under the work. Nothing is wrong. */
    final class Voided extends IOException {
        private static final long serialVersionUID = 1;

        /** Without a cause. */
        public Voided() {
            super("the partition has changed meanwhile");
        }
    }
}
