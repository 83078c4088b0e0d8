package io.ottla.mirror.flow;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;

/** Whether the node of this process is cut off from a leader, so that its tasks had better run elsewhere. Thread-safe. */
final class NodeReach {
    private final Set<Thread> working = new HashSet<>();
    private Optional<String> cutOff = Optional.empty();
    private Turn turn = Turn.COPY;

    /** What the tasks of this process do. */
    enum Turn {
        COPY,
        /** The node is cut off, and does not know whether its group has a better member. */
        WAIT,
        /** The node is cut off, and a member of the group is not. */
        STAND_ASIDE
    }

    /** What the node cannot reach. */
    synchronized Optional<String> cutOff() {
        return cutOff;
    }

    synchronized void cutOff(Optional<String> now) {
        if (cutOff.isPresent() != now.isPresent()) {
            change(now.isPresent() ? Turn.WAIT : Turn.COPY);
        }
        cutOff = now;
    }

    synchronized Turn turn() {
        return turn;
    }

    /** Takes the group's answer. It is void if the cut has ended meanwhile. */
    synchronized void hasBetterMember(boolean has) {
        if (cutOff.isPresent()) {
            change(has ? Turn.STAND_ASIDE : Turn.COPY);
        }
    }

    /** The group does not answer, so the better member may have gone. A task that copies goes on. */
    synchronized void unanswered() {
        if (turn == Turn.STAND_ASIDE) {
            change(Turn.WAIT);
        }
    }

    /** Tasks that must stop are interrupted, because they would wait a minute for each call across the cut. */
    private void change(Turn next) {
        if (turn == Turn.COPY && next != Turn.COPY) {
            working.forEach(Thread::interrupt);
        }
        turn = next;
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
                Thread.interrupted();
            }
        }
    }
}
