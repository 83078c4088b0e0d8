package io.ottla.tier;

import io.ottla.actors.config.RackSettings;
import io.ottla.actors.health.Warnings;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.relay.Relay;
import io.ottla.actors.relay.RelayHost;
import io.ottla.actors.relay.RelayStore;
import io.ottla.actors.relay.state.Fallback;
import io.ottla.actors.relay.state.RelayTimes;
import io.ottla.actors.time.Uptime;
import io.ottla.limits.heap.HeapShare;
import io.ottla.tier.work.Lane;
import java.security.SecureRandom;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Gives a node's {@link Relay} its threads, its time and its store, and reports its fallback. It has no thread until a topic needs it. */
final class NodeRelay implements RelayHost, AutoCloseable {
    private static final int OBJECT_BYTES = 8 << 20;
    private static final int MOST_OBJECTS = 8;

    private final OutboundContext node;
    private final RelayStore store;
    private final Supplier<Lanes> lanes;

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("tier-relay-timer").daemon().factory(), new ThreadPoolExecutor.DiscardPolicy());

    NodeRelay(OutboundContext node, RelayStore store, Supplier<Lanes> lanes) {
        this.node = node;
        this.store = store;
        this.lanes = lanes;
    }

    /** Creates the relay. Call it once. */
    Relay create() {
        Relay relay = new Relay(this, new SecureRandom().nextLong());
        Warnings.of(node.system()).add((nowMs, found) -> {
            relay.trouble()
                    .ifPresent(
                            cause -> found.accept(finding("the store", "records cross racks directly", cause, nowMs)));
            relay.sweepTrouble()
                    .ifPresent(cause -> found.accept(
                            finding("old objects", "the objects of crashed nodes stay in the store", cause, nowMs)));
        });
        return relay;
    }

    private static Finding finding(String subject, String effect, Fallback.Cause cause, long nowMs) {
        return Finding.of(
                WarningKind.STORE_REPLICATION,
                subject,
                effect + ", because " + cause.reason(),
                nowMs - cause.sinceMs());
    }

    @Override
    public RelayStore store() {
        return store;
    }

    @Override
    public RelayTimes times() {
        return RelayTimes.of(node.settings().get().getLong("replica.lag.time.max.ms"));
    }

    @Override
    public int objectBytes() {
        return (int) Math.min(OBJECT_BYTES, HeapShare.RELAY_OBJECTS.bytes() / 4);
    }

    @Override
    public int objectsAtOnce() {
        return HeapShare.RELAY_OBJECTS.count(objectBytes(), MOST_OBJECTS);
    }

    @Override
    public boolean isWanted() {
        return RackSettings.anyUsingStore(
                        node.metadata().image(), node.settings().get())
                .isPresent();
    }

    @Override
    public long uptimeMs() {
        return Uptime.ms();
    }

    @Override
    public void after(long delayMs, Runnable step) {
        var _ = timer.schedule(step, delayMs, TimeUnit.MILLISECONDS);
    }

    @Override
    public void runBlocking(Runnable job) {
        lanes.get().execute(Lane.RELAY, job);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
