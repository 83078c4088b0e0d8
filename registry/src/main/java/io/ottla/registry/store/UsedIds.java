package io.ottla.registry.store;

import io.ottla.registry.state.LogEntry;
import io.ottla.registry.state.SubjectName;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The highest ids that the records of a registry's topic have used. A restore skips far above them, because the lost registry may have
 * given out more after its last saved state, also in contexts that the state does not know. For one thread.
 */
public final class UsedIds {
    private static final String EVERY_CONTEXT = LogEntry.IdsUsed.EVERY_CONTEXT;
    private static final int SKIP = 1_000_000;
    private static final Instant COUNTED_FROM = Instant.parse("2026-01-01T00:00:00Z");
    private static final int MAX_BY_CLOCK = 1_000_000_000;

    /** The key of the record that keeps the ids. Each such record replaces the one before. */
    public static final String KEY =
            RecordFormat.encode(new LogEntry.IdsUsed(Map.of())).key();

    private final Map<String, Integer> highest =
            new HashMap<>(Map.of(SubjectName.DEFAULT_CONTEXT, 0, EVERY_CONTEXT, 0));

    /** Takes a record of the topic in. */
    public void add(String key, @Nullable String value) {
        Optional<LogEntry> entry = RecordFormat.decodeIfOwn(key, value);
        if (entry.orElse(null) instanceof LogEntry.SchemaPut put) {
            highest.merge(put.schema().subject().context(), put.schema().id(), Math::max);
        } else if (entry.orElse(null) instanceof LogEntry.IdsUsed used) {
            used.highest().forEach((context, id) -> highest.merge(context, id, Math::max));
            highest.remove(LogEntry.IdsUsed.LAST_STOP);
        }
    }

    private int of(String context) {
        return Math.max(highest.getOrDefault(context, 0), highest.getOrDefault(EVERY_CONTEXT, 0));
    }

    /** Leaves half of the ids where few are left. */
    private int farAbove(String context) {
        return of(context) + Math.min(SKIP, (Integer.MAX_VALUE - of(context)) / 2);
    }

    /** Whether these have skipped those of a lost registry already. */
    public boolean areFarAbove(UsedIds lost) {
        return lost.highest.keySet().stream().allMatch(context -> of(context) >= lost.farAbove(context));
    }

    /**
     * The value for {@link #KEY} that keeps these ids and skips those of a lost registry. It also skips one id for each second since 2026:
     * the lost registry may come from a restore itself, and may have saved no state after it.
     */
    public String skipping(UsedIds lost, Instant now) {
        Set<String> contexts = new HashSet<>(highest.keySet());
        contexts.addAll(lost.highest.keySet());
        int byClock = (int) Math.max(
                0, Math.min(MAX_BY_CLOCK, Duration.between(COUNTED_FROM, now).toSeconds()));
        Map<String, Integer> next = new HashMap<>();
        contexts.forEach(context ->
                next.put(context, Math.max(byClock, Math.max(of(context), lost.farAbove(context)))));
        return Objects.requireNonNull(
                RecordFormat.encode(new LogEntry.IdsUsed(next)).value());
    }
}
