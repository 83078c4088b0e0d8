package io.ottla.protocol.net;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Limits failed credential checks to a twentieth of one thread's time, after a burst of about 1 s. Only addresses whose last
 * check failed have to wait. Not thread-safe.
 */
final class FailureBudget {
    private static final int REPAYMENT_FACTOR = 20;
    private static final long CREDIT_NANOS = TimeUnit.SECONDS.toNanos(REPAYMENT_FACTOR);
    /** A pause of the JVM during a check must not lock addresses out. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int MAX_ADDRESSES = 4096;

    private final Set<Object> failing = new LinkedHashSet<>();
    private long repaidAtNanos;

    FailureBudget(long nowNanos) {
        repaidAtNanos = nowNanos;
    }

    void record(Object address, boolean failed, long costNanos, long nowNanos) {
        failing.remove(address);
        if (failed) {
            failing.add(address);
            if (failing.size() > MAX_ADDRESSES) {
                failing.remove(failing.iterator().next());
            }
            long debtNanos = Math.max(0, repaidAtNanos - nowNanos) + costNanos * REPAYMENT_FACTOR;
            repaidAtNanos = nowNanos + Math.min(debtNanos, CREDIT_NANOS + MAX_WAIT_NANOS);
        }
    }

    /** How long the address's next check must wait. All addresses that wait have the same time. */
    long waitNanos(Object address, long nowNanos) {
        return failing.contains(address) ? Math.max(0, repaidAtNanos - nowNanos - CREDIT_NANOS) : 0;
    }
}
