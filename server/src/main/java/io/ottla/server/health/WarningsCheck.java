package io.ottla.server.health;

import io.ottla.actors.health.Warnings;
import io.ottla.server.stats.WarningStats;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import io.ottla.web.health.NodeWarnings;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Shows the node's warnings in the readiness answer. It never makes the node unready: a load balancer cannot mend any of them.
 *
 * @param guarded whether the HTTP port restricts its callers. The health endpoints do not, so they name no topic and no path then
 */
public record WarningsCheck(Warnings warnings, boolean guarded) implements HealthCheck {
    @Override
    public String name() {
        return "warnings";
    }

    @Override
    public boolean listedWhenReady() {
        return false;
    }

    @Override
    public Health check() {
        NodeWarnings summary = WarningStats.summary(warnings.current());
        if (summary.oldest().isEmpty()) {
            return Health.ready();
        }
        String counts = summary.counts().entrySet().stream()
                .filter(kind -> kind.getValue() > 0)
                .map(kind -> kind.getKey() + ": " + kind.getValue())
                .collect(Collectors.joining(", "));
        return new Health.Warning(counts, guarded ? List.of() : summary.oldest());
    }
}
