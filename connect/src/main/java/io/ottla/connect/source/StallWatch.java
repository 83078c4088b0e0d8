package io.ottla.connect.source;

import io.ottla.connect.task.PluginTimer;
import io.ottla.connect.task.TaskScope;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.connect.errors.ConnectException;

/** Reports a topic that acknowledges nothing. The producer retries for ever without an error, and may block the task. */
final class StallWatch {
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong completed = new AtomicLong();
    private final TaskScope scope;
    private final long limitMs;
    private volatile String lastTopic = "";
    private long completedAtCheck;
    private long progressMs = PluginTimer.nowMs();

    StallWatch(TaskScope scope) {
        this.scope = scope;
        limitMs = scope.worker().commitTimeout().toMillis();
        scope.meter().beforeEachReport(this::check);
    }

    void sending(String topic) {
        lastTopic = topic;
        sent.incrementAndGet();
    }

    /** Counts an answer, and returns the number of records that still have none. */
    long complete() {
        completed.incrementAndGet();
        return inFlight();
    }

    long inFlight() {
        long answered = completed.get();
        return sent.get() - answered;
    }

    private void check() {
        if (inFlight() == 0 || completed.get() != completedAtCheck) {
            completedAtCheck = completed.get();
            progressMs = PluginTimer.nowMs();
        } else if (PluginTimer.nowMs() - progressMs >= limitMs) {
            scope.meter()
                    .error(new ConnectException("no record was acknowledged for " + limitMs + " ms; check that topic "
                            + lastTopic + " has leaders and enough in-sync replicas"));
        }
    }
}
