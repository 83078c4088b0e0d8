package io.ottla.mirror.link;

import akka.actor.Cancellable;
import akka.http.javadsl.server.Directives;
import io.ottla.mirror.job.MirrorMetrics;
import io.ottla.mirror.link.groups.CopiedOffsets;
import io.ottla.parts.NodeTroubles;
import io.ottla.parts.Part;
import io.ottla.parts.PartContext;
import io.ottla.parts.SettingGroup;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.time.Duration;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/** Starts the keepers when the cluster has its first link. Every broker runs it, so any live node can keep any link. */
public final class LinkPart implements Part, HealthCheck {
    /** How often the node looks for links in its own metadata. No request is sent. */
    private static final Duration CHECK = Duration.ofMillis(500);

    private static final SettingGroup SETTINGS = new SettingGroup(
            "Links",
            "ottla.links.",
            new ConfigDef()
                    .define(
                            "timeout.ms",
                            ConfigDef.Type.INT,
                            15_000,
                            ConfigDef.Range.between(1_000, 50_000),
                            ConfigDef.Importance.LOW,
                            "How long a link waits for an admin request to either cluster."));

    public static Duration timeout(PartContext node) {
        return Duration.ofMillis(node.settings(SETTINGS).getInt("timeout.ms"));
    }

    @Override
    public String name() {
        return "links";
    }

    @Override
    public String role() {
        return "broker";
    }

    @Override
    public SettingGroup settings() {
        return SETTINGS;
    }

    /** Always ready: a failing link must not take the broker out of service. */
    @Override
    public Health check() {
        return Health.ready();
    }

    @Override
    public Running start(PartContext node) {
        node.keepReplicas(CopiedOffsets.TOPIC, CopiedOffsets.REPLICAS);
        Watch watch = new Watch(node);
        Cancellable timer = node.system()
                .scheduler()
                .scheduleWithFixedDelay(CHECK, CHECK, watch, node.system().executionContext());
        return new Running(() -> Directives.reject(), this, () -> {
            timer.cancel();
            watch.stop();
        });
    }

    private static final class Watch implements Runnable {
        private final PartContext node;
        private final MirrorMetrics metrics;
        private final NodeStalls stalls;
        private final NodeTroubles troubles;
        private @Nullable Keepers keepers;
        private boolean stopped;

        Watch(PartContext node) {
            this.node = node;
            metrics = MirrorMetrics.of(node);
            stalls = NodeStalls.of(node);
            troubles = NodeTroubles.of(node);
        }

        @Override
        public synchronized void run() {
            Set<String> links = stopped ? Set.of() : node.mirrors().links();
            if (keepers == null && !links.isEmpty()) {
                keepers = new Keepers(node, stalls);
                metrics.add(keepers::samples);
                troubles.add("links", keepers::troubles);
            }
            if (keepers != null) {
                keepers.keep(links);
            }
        }

        synchronized void stop() {
            stopped = true;
            if (keepers != null) {
                keepers.close();
            }
        }
    }
}
