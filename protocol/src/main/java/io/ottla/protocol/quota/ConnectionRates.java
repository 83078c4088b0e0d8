package io.ottla.protocol.quota;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.protocol.Broker;
import io.ottla.protocol.metrics.QuotaMetrics;
import io.ottla.protocol.metrics.QuotaMetrics.Client;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Limits new connections per second for each address, each listener and the node (KIP-612). Thread-safe. */
public final class ConnectionRates {
    /** Admits every connection at once. */
    public static final ConnectionRates NONE =
            new ConnectionRates(() -> new QuotaLimits(Map.of()), BrokerSettings::defaults, new QuotaMetrics());

    private static final String MAX_RATE = "max.connection.creation.rate";
    private static final String WHOLE_NODE = "";

    private final Supplier<QuotaLimits> limits;
    private final Supplier<BrokerSettings> settings;
    private final QuotaMetrics metrics;
    private final Windows windows;
    private final UsageTable<InetAddress, WindowedRate> byAddress;
    private final UsageTable<String, WindowedRate> byListener;
    private final Map<String, Long> pausedUntilMs = new HashMap<>();
    private final Map<String, Integer> listenerRates = new HashMap<>();
    private @Nullable BrokerSettings ratesReadFrom;

    ConnectionRates(Supplier<QuotaLimits> limits, Supplier<BrokerSettings> settings, QuotaMetrics metrics) {
        Windows ofClients = Windows.ofClients(settings.get());
        this.limits = limits;
        this.settings = settings;
        this.metrics = metrics;
        this.windows = ofClients;
        this.byAddress = new UsageTable<>(() -> new WindowedRate(ofClients), WindowedRate::isAtRest);
        this.byListener = new UsageTable<>(() -> new WindowedRate(ofClients), WindowedRate::isAtRest);
    }

    /** Enforces the rates in a broker's metadata and settings. */
    public static ConnectionRates of(Broker broker, QuotaMetrics metrics) {
        return new ConnectionRates(
                new CurrentLimits(broker), () -> broker.settings().get(), metrics);
    }

    /** Returns 0 if the address is within its rate. Otherwise returns the ms after which to close the connection. */
    public long chargeAddress(InetAddress address, long nowMs) {
        long delayMs = limits.get()
                .connectionRate(address)
                .map(rate -> byAddress.of(address, nowMs).tryCharge(1, rate, nowMs))
                .filter(verdict -> !verdict.admitted())
                .map(WindowedRate.Verdict::delayMs)
                .orElse(0L);
        return capAndCount(QuotaType.CONNECTION.key(), delayMs);
    }

    /** Returns the ms until the connection may be served. Delayed connections of a listener wait in turn. */
    public synchronized long chargeListener(String listener, long nowMs) {
        BrokerSettings current = settings.get();
        long ofNode = charge(WHOLE_NODE, current.getInt(MAX_RATE), nowMs);
        long ofListener = charge(listener, maxRate(current, listener), nowMs);
        long delayMs = capAndCount(MAX_RATE, Math.max(ofNode, ofListener));
        if (delayMs == 0) {
            return 0;
        }
        long untilMs = Math.max(nowMs, pausedUntilMs.getOrDefault(listener, nowMs)) + delayMs;
        pausedUntilMs.put(listener, untilMs);
        return untilMs - nowMs;
    }

    /** Whether a delayed connection of the listener is still waiting. */
    public synchronized boolean isPaused(String listener, long nowMs) {
        return pausedUntilMs.getOrDefault(listener, nowMs) > nowMs;
    }

    /** Looks a listener's own rate up once for each version of the settings. */
    private int maxRate(BrokerSettings current, String listener) {
        if (!current.equals(ratesReadFrom)) {
            ratesReadFrom = current;
            listenerRates.clear();
        }
        return listenerRates.computeIfAbsent(
                listener,
                name -> current.isSet("listener.name." + name.toLowerCase(Locale.ROOT) + "." + MAX_RATE)
                        ? current.forListener(name).getInt(MAX_RATE)
                        : Integer.MAX_VALUE);
    }

    private long charge(String scope, int perSecond, long nowMs) {
        return perSecond == Integer.MAX_VALUE ? 0 : byListener.of(scope, nowMs).charge(1, perSecond, nowMs);
    }

    private long capAndCount(String quota, long delayMs) {
        long cappedMs = Math.min(delayMs, windows.windowMs());
        if (cappedMs > 0) {
            metrics.throttled(new Client(quota, "", ""), cappedMs);
        }
        return cappedMs;
    }
}
