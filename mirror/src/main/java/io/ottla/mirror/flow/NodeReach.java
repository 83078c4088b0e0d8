package io.ottla.mirror.flow;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Whether the node of this process is cut off from a leader, so that its tasks had better run elsewhere. Thread-safe. */
final class NodeReach {
    private final Set<Thread> working = new HashSet<>();
    private Optional<String> cutOff = Optional.empty();

    /** What the node cannot reach. */
    synchronized Optional<String> cutOff() {
        return cutOff;
    }

    /** The beginning of a cut interrupts the tasks, because they would wait a minute for each call across it. */
    synchronized void cutOff(Optional<String> now) {
        if (cutOff.isEmpty() && now.isPresent()) {
            working.forEach(Thread::interrupt);
        }
        cutOff = now;
    }

    /** Runs one step of a task. No interrupt outlasts it. */
    void interruptibly(Runnable step) {
        synchronized (this) {
            working.add(Thread.currentThread());
        }
        try {
            step.run();
        } finally {
            synchronized (this) {
                working.remove(Thread.currentThread());
                Thread.interrupted();
            }
        }
    }
}
