package io.ottla.protocol.quota;

import io.ottla.protocol.Broker;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Follows the quotas in a broker's metadata, and indexes them again only when they change. Thread-safe. */
final class CurrentLimits implements Supplier<QuotaLimits> {
    private record Indexed(Object source, QuotaLimits limits) {}

    private final Broker broker;
    private volatile @Nullable Indexed last;

    CurrentLimits(Broker broker) {
        this.broker = broker;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Images share the map until a quota changes.
    public QuotaLimits get() {
        var quotas = broker.metadata().image().security().quotas();
        Indexed indexed = last;
        if (indexed == null || indexed.source() != quotas) {
            indexed = new Indexed(quotas, new QuotaLimits(quotas));
            last = indexed;
        }
        return indexed.limits();
    }
}
