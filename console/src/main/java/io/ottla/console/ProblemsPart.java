package io.ottla.console;

import akka.actor.Cancellable;
import akka.actor.typed.DispatcherSelector;
import io.ottla.console.monitor.BacklogWatch;
import io.ottla.console.monitor.LagGrowth;
import io.ottla.console.monitor.ProblemMetrics;
import io.ottla.console.monitor.TrafficRecorder;
import io.ottla.parts.NodeTroubles;
import io.ottla.parts.Part;
import io.ottla.parts.PartContext;
import io.ottla.parts.SettingGroup;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;

/** Watches this node's groups, transactions and traffic, and gives its sample to the consoles. It runs whatever the node's roles are. */
public final class ProblemsPart implements Part, HealthCheck {
    private static final String PROBLEM_DELAY_SETTING = "patience.ms";
    private static final Duration LONGEST_METRICS_AGE = Duration.ofSeconds(12);
    private static final SettingGroup SETTINGS = new SettingGroup(
            "Problems",
            "ottla.problems.",
            new ConfigDef()
                    .define(
                            PROBLEM_DELAY_SETTING,
                            ConfigDef.Type.INT,
                            120_000,
                            ConfigDef.Range.atLeast(1_000),
                            ConfigDef.Importance.LOW,
                            "How long a group's lag may only grow, or a transaction may stay open, before it is a problem."));

    @Override
    public String name() {
        return "problems";
    }

    @Override
    public String role() {
        return EVERY_NODE;
    }

    @Override
    public SettingGroup settings() {
        return SETTINGS;
    }

    @Override
    public Health check() {
        return Health.ready();
    }

    @Override
    public boolean listedWhenReady() {
        return false;
    }

    @Override
    public Running start(PartContext node) {
        int patienceMs = node.settings(SETTINGS).getInt(PROBLEM_DELAY_SETTING);
        BacklogWatch watch = new BacklogWatch(node.facts(), patienceMs);
        NodeTroubles.of(node).add("groups and transactions", watch::troubles);
        Duration interval = Duration.ofMillis(patienceMs / LagGrowth.STEPS);
        Cancellable timer = node.system()
                .scheduler()
                .scheduleWithFixedDelay(
                        interval, interval, watch, node.system().dispatchers().lookup(DispatcherSelector.blocking()));
        ProblemMetrics metrics = new ProblemMetrics(node);
        node.export(metrics);
        Duration often = Collections.min(List.of(interval, LONGEST_METRICS_AGE));
        Cancellable exporting = node.system()
                .scheduler()
                .scheduleWithFixedDelay(
                        often, often, metrics, node.system().dispatchers().lookup(DispatcherSelector.blocking()));
        TrafficRecorder.of(node);
        SampleRoute route = new SampleRoute(node);
        return new Running(route, this, () -> {
            timer.cancel();
            exporting.cancel();
            route.close();
        });
    }
}
