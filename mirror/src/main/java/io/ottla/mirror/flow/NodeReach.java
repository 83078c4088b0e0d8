package io.ottla.mirror.flow;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;

/** Whether the node of this process is cut off from a leader, so that its tasks had better run elsewhere. Thread-safe. */
final class NodeReach {
    private final Set<Thread> working = new HashSet<>();
    private final Set<Thread> copying = new HashSet<>();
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

    /** From now to its end, the step of this thread is that of a member of the group. */
    synchronized void beginsToCopy() {
        copying.add(Thread.currentThread());
    }

    synchronized boolean isCopyingWhileCutOff() {
        return cutOff.isPresent() && !copying.isEmpty();
    }

    synchronized void interruptCopying() {
        if (cutOff.isPresent()) {
            copying.forEach(Thread::interrupt);
        }
    }

    /** Runs one step of a task. No interrupt outlasts it. */
    void interruptibly(Runnable step) {
        synchronized (this) {
            working.add(Thread.currentThread());
        }
        try {
            step.run();
        } catch (InterruptException interrupted) {
            throw cutOff().map(KafkaException::new).orElse(interrupted);
        } finally {
            synchronized (this) {
                working.remove(Thread.currentThread());
                copying.remove(Thread.currentThread());
                Thread.interrupted();
            }
        }
    }
}
