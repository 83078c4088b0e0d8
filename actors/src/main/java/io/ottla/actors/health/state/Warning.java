package io.ottla.actors.health.state;

import java.time.Instant;

/**
 * A finding, and when its trouble began.
 *
 * @param since stays the same while the warning stands, also when the reason changes
 */
public record Warning(Finding finding, Instant since) {
    /** What it is about. */
    public WarningKind kind() {
        return finding.kind();
    }
}
