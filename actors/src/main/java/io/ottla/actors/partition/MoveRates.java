package io.ottla.actors.partition;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.BrokerLink.Allowance;
import io.ottla.actors.controller.state.balance.BalanceSettings;

/** How fast this node copies replicas for the balancer and for decommissions. Thread-safe. */
public final class MoveRates {
    private volatile Allowance allowance = Allowance.NONE;

    /** Sets the write rates of the moving partitions, as the controller reports them. They are added to the configured limit. */
    public void allow(Allowance latest) {
        allowance = latest;
    }

    /** The bytes a second that the node may receive. */
    public long incoming(BrokerSettings settings) {
        return plus(settings, allowance.incoming());
    }

    /** The bytes a second that the node may send. */
    public long outgoing(BrokerSettings settings) {
        return plus(settings, allowance.outgoing());
    }

    private static long plus(BrokerSettings settings, long writes) {
        long limit = settings.getLong(BalanceSettings.BYTES_PER_SECOND);
        return limit + Math.min(writes, Long.MAX_VALUE - limit);
    }
}
