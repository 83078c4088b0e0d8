package io.ottla.actors.health;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.Warning;
import io.ottla.actors.health.state.WarningKind;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes one line when a kind of warning has lasted, and one when it is gone. Used by one thread at a time. */
final class WarningLog {
    private static final Logger LOG = LoggerFactory.getLogger(Warnings.class);

    /** Elections and the growth of a cluster cause warnings that are gone sooner. */
    private static final Duration LASTING = Duration.ofSeconds(10);

    private final Set<WarningKind> logged = EnumSet.noneOf(WarningKind.class);

    /** These are all warnings now, of each kind the oldest first. */
    void update(List<Warning> warnings, Instant now) {
        for (WarningKind kind : WarningKind.values()) {
            List<Warning> ofKind =
                    warnings.stream().filter(warning -> warning.kind() == kind).toList();
            if (ofKind.isEmpty()) {
                if (logged.remove(kind)) {
                    LOG.info("warning {} has ended", kind.label());
                }
            } else if (ofKind.get(0).since().plus(LASTING).isBefore(now) && logged.add(kind)) {
                Finding oldest = ofKind.get(0).finding();
                LOG.warn(
                        "warning {} ({} in all): {}: {}",
                        kind.label(),
                        ofKind.size(),
                        oldest.subject(),
                        oldest.reason());
            }
        }
    }
}
