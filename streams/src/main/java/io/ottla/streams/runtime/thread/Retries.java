package io.ottla.streams.runtime.thread;

import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.streams.processor.TaskId;

/** Decides whether a thread that makes no progress may try again. */
final class Retries {
    private final Set<TaskId> restored = new HashSet<>();
    private long failingSinceMs = -1;

    /** Each corrupt task gets one restore even after the time-out, or every start would fail on it. */
    boolean allow(Set<TaskId> corrupt, long nowMs, long timeoutMs) {
        if (failingSinceMs < 0) {
            failingSinceMs = nowMs;
        }
        return restored.addAll(corrupt) || nowMs - failingSinceMs < timeoutMs;
    }

    /** Whether a failure has not been followed by progress yet. */
    boolean failing() {
        return failingSinceMs >= 0;
    }

    void reset() {
        failingSinceMs = -1;
        restored.clear();
    }

    /** Takes this time out of the time without progress. */
    void discount(long ms) {
        if (failingSinceMs >= 0) {
            failingSinceMs += ms;
        }
    }
}
