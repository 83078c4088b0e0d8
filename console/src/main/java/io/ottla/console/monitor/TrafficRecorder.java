package io.ottla.console.monitor;

import akka.actor.Cancellable;
import akka.actor.typed.DispatcherSelector;
import io.ottla.parts.PartContext;
import io.ottla.web.metrics.BrokerStats;
import java.time.Duration;
import java.util.List;

/** Reads this node's counters every 10 s, so that the plots have a past when somebody looks. It asks no other node. */
public final class TrafficRecorder implements AutoCloseable {
    private final TrafficHistory history = new TrafficHistory();
    private final Cancellable timer;

    private TrafficRecorder(PartContext node) {
        // Counters start at zero. With this reading, even a node that has just started has a rate.
        history.add(System.currentTimeMillis() - TrafficHistory.STEP_MS, new NodeSample.Totals(0, 0, 0, 0));
        BrokerStats stats = node.facts().stats();
        Duration step = Duration.ofMillis(TrafficHistory.STEP_MS);
        timer = node.system()
                .scheduler()
                .scheduleWithFixedDelay(
                        step,
                        step,
                        () -> history.add(System.currentTimeMillis(), NodeSample.Totals.of(stats)),
                        node.system().dispatchers().lookup(DispatcherSelector.blocking()));
    }

    /** The node's one recorder. The first call starts it. */
    public static TrafficRecorder of(PartContext node) {
        return node.shared(TrafficRecorder.class, () -> new TrafficRecorder(node));
    }

    /** The last hour, oldest first. */
    public List<TrafficHistory.Reading> readings() {
        return history.readings(System.currentTimeMillis());
    }

    @Override
    public void close() {
        timer.cancel();
    }
}
