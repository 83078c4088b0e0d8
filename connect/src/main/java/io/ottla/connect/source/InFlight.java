package io.ottla.connect.source;

import io.ottla.connect.task.TaskScope;
import io.ottla.parts.stall.StallRule;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the records that await the broker's answer. The producer retries for ever without an error, so this names the topic. */
final class InFlight {
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong completed = new AtomicLong();
    private final StallRule rule = new StallRule();
    private final TaskScope scope;
    private final long limitMs;
    private volatile String lastTopic = "";
    private long completedAtCheck;

    InFlight(TaskScope scope) {
        this.scope = scope;
        limitMs = scope.worker().commitTimeout().toMillis();
        scope.pulse().waitsFor("it waits for the broker to acknowledge its records");
        scope.meter().beforeEachReport(this::check);
    }

    void sending(String topic) {
        lastTopic = topic;
        sent.incrementAndGet();
    }

    /** Counts an answer, and returns the number of records that still have none. */
    long complete(boolean written) {
        completed.incrementAndGet();
        if (written) {
            scope.pulse().step();
        }
        return count();
    }

    long count() {
        long answered = completed.get();
        return sent.get() - answered;
    }

    private void check() {
        long nowMs = System.currentTimeMillis();
        if (count() == 0 || completed.get() != completedAtCheck) {
            completedAtCheck = completed.get();
            rule.idle();
        }
        if (count() > 0) {
            rule.waiting(nowMs);
        }
        String reason = "no record was acknowledged for " + limitMs + " ms; check that topic " + lastTopic
                + " has leaders and enough in-sync replicas";
        rule.stall(nowMs, limitMs, reason).ifPresent(stall -> scope.meter().error(stall.reason()));
    }
}
