package io.ottla.web.health;

/** The health of a part whose faults are warnings, and must not take the node out of service. */
public record AlwaysReady(String name) implements HealthCheck {
    @Override
    public Health check() {
        return Health.ready();
    }

    @Override
    public boolean listedWhenReady() {
        return false;
    }
}
