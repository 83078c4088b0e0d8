package io.ottla.server.health;

import io.ottla.protocol.net.PortSecurity;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;

/** Keeps a node unready while a listener cannot authenticate its users, so that a rolling restart stops at that node. */
public record LoginsCheck(PortSecurity security) implements HealthCheck {
    @Override
    public String name() {
        return "logins";
    }

    @Override
    public boolean listedWhenReady() {
        return false;
    }

    @Override
    public Health check() {
        return security.obstacle().map(Health::notReady).orElseGet(Health::ready);
    }
}
