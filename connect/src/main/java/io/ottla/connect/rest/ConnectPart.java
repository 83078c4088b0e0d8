package io.ottla.connect.rest;

import akka.actor.Cancellable;
import io.ottla.connect.node.ConnectSettingGroup;
import io.ottla.connect.node.ConnectSettings;
import io.ottla.parts.NodeTroubles;
import io.ottla.parts.Part;
import io.ottla.parts.PartContext;
import io.ottla.parts.SettingGroup;
import io.ottla.web.endpoint.ApiDescriptions;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;

/** Connect as a part of the node. */
public final class ConnectPart implements Part {
    /** How often the node looks in its own metadata for Connect's topics. No request is sent. */
    private static final Duration TOPIC_CHECK = Duration.ofMillis(500);

    @Override
    public String name() {
        return "connect";
    }

    @Override
    public String role() {
        return "connect";
    }

    @Override
    public SettingGroup settings() {
        return ConnectSettingGroup.GROUP;
    }

    @Override
    public void check(AbstractConfig settings) {
        if (ConnectSettingGroup.isConfigured(settings)) {
            var _ = new ConnectSettings(settings, Map.of(), Path.of(""));
        } else {
            var _ = ConnectSettingGroup.password(settings);
        }
    }

    @Override
    public Running start(PartContext node) {
        ConnectService connect = new ConnectService(node);
        node.export(connect);
        NodeTroubles.of(node).add("connectors", connect::troubles);
        node.peers().onNewKey(connect::signAgain);
        node.shared(ApiDescriptions.class, ApiDescriptions::new).add(connect::description);
        Cancellable check = node.system()
                .scheduler()
                .scheduleWithFixedDelay(
                        TOPIC_CHECK,
                        TOPIC_CHECK,
                        connect::activateIfUsed,
                        node.system().executionContext());
        return new Running(connect, new AlwaysReady(name()), () -> {
            check.cancel();
            connect.close();
        });
    }

    /** A waiting Connect must not take its broker out of service. It reports its own state at {@code /health}. */
    private record AlwaysReady(String name) implements HealthCheck {
        @Override
        public Health check() {
            return Health.ready();
        }
    }
}
