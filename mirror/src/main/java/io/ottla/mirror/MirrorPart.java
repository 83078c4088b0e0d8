package io.ottla.mirror;

import io.ottla.mirror.flow.FlowWorker;
import io.ottla.mirror.flow.MirrorProcess;
import io.ottla.mirror.job.MirrorMetrics;
import io.ottla.parts.NodeTroubles;
import io.ottla.parts.Part;
import io.ottla.parts.PartContext;
import io.ottla.parts.SettingGroup;
import io.ottla.web.endpoint.ApiDescriptions;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.util.Optional;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Serves the HTTP API of links, and runs the flows of {@code ottla.mirror.config} in a worker process. */
public final class MirrorPart implements Part, HealthCheck {
    private static final SettingGroup SETTINGS = new SettingGroup(
            "Mirror",
            "ottla.mirror.",
            new ConfigDef()
                    .define(
                            MirrorProcess.FILE,
                            ConfigDef.Type.STRING,
                            "",
                            ConfigDef.Importance.MEDIUM,
                            "A MirrorMaker 2 properties file. The node runs its flows in a worker process.")
                    .define(
                            MirrorProcess.TARGETS,
                            ConfigDef.Type.STRING,
                            "",
                            ConfigDef.Importance.LOW,
                            "The aliases of the target clusters that this node serves, separated by commas; by default all."));

    @Override
    public String name() {
        return "mirror";
    }

    @Override
    public String role() {
        return "mirror";
    }

    @Override
    public SettingGroup settings() {
        return SETTINGS;
    }

    /** Always ready: a failing flow must not take the broker out of service. */
    @Override
    public Health check() {
        return Health.ready();
    }

    @Override
    public Running start(PartContext node) {
        AbstractConfig settings = node.settings(SETTINGS);
        Optional<FlowWorker> worker = settings.getString(MirrorProcess.FILE).isEmpty()
                ? Optional.empty()
                : Optional.of(new FlowWorker(node, settings.originalsStrings()));
        worker.ifPresent(started -> MirrorMetrics.of(node).add(started::samples));
        worker.ifPresent(started -> NodeTroubles.of(node).addRemote("flows", started::troubles));
        MirrorRoutes routes = new MirrorRoutes(node, worker);
        node.shared(ApiDescriptions.class, ApiDescriptions::new).add(routes::description);
        return new Running(routes, this, routes);
    }
}
