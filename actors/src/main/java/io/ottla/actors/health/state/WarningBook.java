package io.ottla.actors.health.state;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns findings into warnings: one for each kind and subject, dated by the first look that found it. Holds only the last look. */
public final class WarningBook {
    private static final Comparator<Warning> ORDER = Comparator.comparing(Warning::kind)
            .thenComparing(Warning::since)
            .thenComparing(warning -> warning.finding().subject());

    private Map<Key, Warning> standing = Map.of();

    private record Key(WarningKind kind, String subject) {}

    /** Takes all findings of one look. Returns the warnings by kind, and of one kind the oldest first. */
    public List<Warning> update(List<Finding> findings, Instant now) {
        Map<Key, Warning> next = new HashMap<>();
        for (Finding finding : findings) {
            Key key = new Key(finding.kind(), finding.subject());
            Warning before = standing.get(key);
            Instant since = before == null
                    ? now.minusMillis(finding.lastedMs()).truncatedTo(ChronoUnit.MILLIS)
                    : before.since();
            next.putIfAbsent(key, new Warning(finding, since));
        }
        standing = next;
        return next.values().stream().sorted(ORDER).toList();
    }
}
