package io.ottla.coordinators.share;

import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.share.state.StateAnswer;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.stats.Avg;
import org.apache.kafka.common.metrics.stats.Max;
import org.apache.kafka.common.protocol.Errors;

/** Counts and times the leaders' writes that this node's share coordinators have accepted. Thread-safe. */
public final class StateWrites {
    /** Kafka's default: two windows of 30 s. */
    private final MetricConfig windows = new MetricConfig();

    private final Avg mean = new Avg();
    private final Max longest = new Max();
    private long total;

    StateWrites() {}

    /** Passes the answer on, and notes how long it took from now. */
    Reply<StateAnswer> timed(Reply<StateAnswer> reply) {
        long startNanos = System.nanoTime();
        return answer -> {
            if (answer.error() == Errors.NONE) {
                add((double) (System.nanoTime() - startNanos) / 1e6);
            }
            reply.complete(answer);
        };
    }

    private synchronized void add(double tookMs) {
        long nowMs = Uptime.ms();
        total++;
        mean.record(windows, tookMs, nowMs);
        longest.record(windows, tookMs, nowMs);
    }

    /** How many there were since the node started. */
    public synchronized long total() {
        return total;
    }

    /** The mean duration in the last minute; NaN without writes. */
    public synchronized double meanMs() {
        return mean.measure(windows, Uptime.ms());
    }

    /** The longest duration in the last minute; NaN without writes. */
    public synchronized double maxMs() {
        return longest.measure(windows, Uptime.ms());
    }
}
