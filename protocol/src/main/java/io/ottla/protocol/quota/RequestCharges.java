package io.ottla.protocol.quota;

import io.ottla.protocol.api.RequestQuota;
import io.ottla.protocol.metrics.QuotaMetrics;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Charges one request to its client's quotas. The longest delay becomes its throttle time. Thread-safe. */
final class RequestCharges implements RequestQuota {
    private static final double NANOS_PER_PERCENT = 1e7;

    private final ClientUsage usage;
    private final Function<QuotaType, Optional<Limit>> limits;
    private final boolean refusesMutations;
    private final LongSupplier clockMs;
    private final LongConsumer mute;

    private boolean timeCharged;
    private int throttleMs;
    private @Nullable Limit exceeded;

    /**
     * Starts without charges.
     *
     * @param refusesMutations whether the client understands THROTTLING_QUOTA_EXCEEDED
     * @param mute receives each longer delay at once, so that pipelined requests cannot overtake it
     */
    RequestCharges(
            ClientUsage usage,
            Function<QuotaType, Optional<Limit>> limits,
            boolean refusesMutations,
            LongSupplier clockMs,
            LongConsumer mute) {
        this.usage = usage;
        this.limits = limits;
        this.refusesMutations = refusesMutations;
        this.clockMs = clockMs;
        this.mute = mute;
    }

    /** How long the client would have to wait for what it has produced before. */
    long produceDebtMs() {
        return limits.apply(QuotaType.PRODUCE).map(limit -> charge(limit, 0)).orElse(0L);
    }

    void chargeProduce(int bytes) {
        limits.apply(QuotaType.PRODUCE).ifPresent(limit -> throttle(limit, charge(limit, bytes)));
    }

    /** Charges the handler's time; only the first call counts. One long pause of the JVM costs at most one window. */
    synchronized void chargeTime(long nanos) {
        if (!timeCharged) {
            timeCharged = true;
            limits.apply(QuotaType.REQUEST).ifPresent(limit -> {
                long delayMs = charge(limit, nanos / NANOS_PER_PERCENT);
                throttle(limit, Math.min(delayMs, usage.windows().windowMs()));
            });
        }
    }

    @Override
    public int maxFetchBytes() {
        return limits.apply(QuotaType.FETCH)
                .map(limit -> (int) usage.windows().burst(limit.perSecond()))
                .orElse(Integer.MAX_VALUE);
    }

    @Override
    public boolean admitFetch(long bytes) {
        Limit limit = limits.apply(QuotaType.FETCH).orElse(null);
        if (limit == null) {
            return true;
        }
        WindowedRate.Verdict verdict = usage.rate(limit, clockMs.getAsLong())
                .tryCharge((double) bytes, limit.perSecond(), clockMs.getAsLong());
        throttle(limit, verdict.delayMs());
        return verdict.admitted();
    }

    @Override
    public void chargeFetch(long bytes) {
        limits.apply(QuotaType.FETCH).ifPresent(limit -> throttle(limit, charge(limit, (double) bytes)));
    }

    @Override
    public boolean admitMutation(int partitions) {
        Limit limit = limits.apply(QuotaType.MUTATION).orElse(null);
        if (limit == null || partitions <= 0) {
            return true;
        }
        MutationBucket bucket = usage.bucket(limit, clockMs.getAsLong());
        long delayMs = refusesMutations
                ? bucket.chargeUnlessInDebt(partitions, limit.perSecond(), clockMs.getAsLong())
                : bucket.charge(partitions, limit.perSecond(), clockMs.getAsLong());
        throttle(limit, delayMs);
        return delayMs == 0 || !refusesMutations;
    }

    /** Returns the throttle time in ms, and counts it for the quota that caused it. */
    synchronized int finish(QuotaMetrics metrics) {
        if (exceeded != null) {
            metrics.throttled(exceeded.sharedBy(), throttleMs);
        }
        return throttleMs;
    }

    private long charge(Limit limit, double amount) {
        return usage.rate(limit, clockMs.getAsLong()).charge(amount, limit.perSecond(), clockMs.getAsLong());
    }

    private synchronized void throttle(Limit limit, long delayMs) {
        if (delayMs > throttleMs) {
            throttleMs = (int) Math.min(delayMs, Integer.MAX_VALUE);
            exceeded = limit;
            mute.accept(throttleMs);
        }
    }
}
