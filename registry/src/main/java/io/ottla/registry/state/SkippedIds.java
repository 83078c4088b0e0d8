package io.ottla.registry.state;

import io.ottla.parts.SchemaIdGaps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Keeps a registry that has gone back in time from giving out the ids that it has forgotten (safety rule D1). */
public final class SkippedIds {

    private static final String EVERY_CONTEXT = LogEntry.IdsUsed.EVERY_CONTEXT;
    private static final String LAST_STOP = LogEntry.IdsUsed.LAST_STOP;

    /** The forgotten ids of a context are taken to be fewer. */
    private static final int MOST_FORGOTTEN = 500_000;

    private SkippedIds() {}

    /** Decides a command with these ids used up, and one more for each second of the stops since the last. The first command that writes also stores that. */
    public static <T> Decision<T> decide(
            RegistryImage image, SchemaIdGaps gaps, Function<RegistryImage, Decision<T>> command) {
        int every = image.highestId(EVERY_CONTEXT);
        int lastStop = image.highestId(LAST_STOP);
        if (every >= gaps.upTo() && lastStop >= gaps.lastStopEnd()) {
            return command.apply(image);
        }
        int seconds = Math.max(0, Math.min(gaps.stoppedSeconds(), gaps.lastStopEnd() - lastStop));
        Map<String, Integer> highest = new HashMap<>();
        image.ids.forEach((context, ids) -> highest.put(
                context,
                plus(
                        Math.max(every, every < gaps.upTo() ? above(ids.highest(), gaps.upTo()) : ids.highest()),
                        seconds)));
        highest.put(EVERY_CONTEXT, Math.max(gaps.upTo(), plus(every, seconds)));
        highest.remove(LAST_STOP);
        if (gaps.lastStopEnd() > 0) {
            highest.put(LAST_STOP, Math.max(lastStop, gaps.lastStopEnd()));
        }
        LogEntry skip = new LogEntry.IdsUsed(highest);
        Decision<T> decision = command.apply(Replay.apply(image, skip));
        if (decision.entries().isEmpty()) {
            return decision;
        }
        List<LogEntry> entries = new ArrayList<>(List.of(skip));
        entries.addAll(decision.entries());
        return new Decision<>(entries, decision.answer());
    }

    /** Imported ids may lie beyond the skipped ones. */
    private static int above(int highest, int skipped) {
        return highest < skipped - MOST_FORGOTTEN ? highest : plus(highest, skipped);
    }

    /** Half of the ids stay where few are left. */
    private static int plus(int highest, int more) {
        return highest + Math.min(more, (Integer.MAX_VALUE - highest) / 2);
    }
}
