package io.ottla.server;

import io.ottla.actors.Broker;
import io.ottla.actors.health.Warnings;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;

/**
 * A node without a broker serves nothing by itself, so it is ready only while it knows that brokers do. Without a controller
 * nobody is fenced, and its metadata may list brokers that are long gone.
 */
record BrokerlessHealth(Broker node, Warnings warnings) implements HealthCheck {
    @Override
    public String name() {
        return "brokers";
    }

    @Override
    public Health check() {
        if (StopCheck.hearsNoController(warnings)) {
            return Health.notReady("no controller is heard, so it is unknown whether any broker serves");
        }
        return node.metadata().image().brokers().values().stream().allMatch(BrokerImage::fenced)
                ? Health.notReady("no broker serves")
                : Health.ready();
    }
}
