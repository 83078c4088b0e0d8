package io.ottla.multinode.faults;

import io.ottla.multinode.workload.Load.Work;
import java.util.Set;

/**
 * A fault that has begun, and lasts until the round ends it.
 *
 * @param goesOn the work that must go on meanwhile, if all other nodes are well
 * @param check waits for what else the cluster must do and say, if this is the only fault
 * @param end ends the fault, and does what the manual asks of an operator; it does not wait for the cluster
 */
record Fault(Set<Work> goesOn, Runnable check, Runnable end) {
    static final Set<Work> ALL_WORK = Set.of(Work.values());

    /** A fault that stops no client. */
    Fault(Runnable check, Runnable end) {
        this(ALL_WORK, check, end);
    }
}
