package io.ottla.server.health;

import io.ottla.actors.health.Warnings;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.protocol.Broker;
import io.ottla.server.listeners.InternalClients;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.util.List;

/**
 * A node without a broker serves nothing by itself, so it is ready only while it knows that brokers do. Without a controller
 * nobody is fenced, and its metadata may list brokers that are long gone.
 */
public record BrokerlessHealth(Broker node, InternalClients clients, Warnings warnings) implements HealthCheck {
    @Override
    public String name() {
        return "brokers";
    }

    @Override
    public Health check() {
        if (StopCheck.hearsNoController(warnings)) {
            return Health.notReady("no controller is heard, so it is unknown whether any broker serves");
        }
        List<BrokerImage> serving = node.metadata().image().brokers().values().stream()
                .filter(broker -> !broker.fenced())
                .toList();
        if (serving.isEmpty()) {
            return Health.notReady("no broker serves");
        }
        return serving.stream().anyMatch(clients::canReach)
                ? Health.ready()
                : Health.notReady("no broker has the listener that this node's services use: give the node the brokers'"
                        + " listener names and security settings");
    }
}
