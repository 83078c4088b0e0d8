package io.ottla.registry.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Keeps a registry that has gone back in time from giving out the ids that it has forgotten (safety rule D1). */
public final class SkippedIds {

    private static final String EVERY_CONTEXT = LogEntry.IdsUsed.EVERY_CONTEXT;

    /** The forgotten ids of a context are taken to be fewer. */
    private static final int MOST_FORGOTTEN = 500_000;

    private SkippedIds() {}

    /** Decides a command with the ids up to {@code skipped} used up. The first command that writes also stores that. */
    public static <T> Decision<T> decide(
            RegistryImage image, int skipped, Function<RegistryImage, Decision<T>> command) {
        if (image.highestId(EVERY_CONTEXT) >= skipped) {
            return command.apply(image);
        }
        Map<String, Integer> highest = new HashMap<>();
        image.ids.forEach((context, ids) -> highest.put(context, above(ids.highest(), skipped)));
        highest.put(EVERY_CONTEXT, skipped);
        LogEntry skip = new LogEntry.IdsUsed(highest);
        Decision<T> decision = command.apply(Replay.apply(image, skip));
        if (decision.entries().isEmpty()) {
            return decision;
        }
        List<LogEntry> entries = new ArrayList<>(List.of(skip));
        entries.addAll(decision.entries());
        return new Decision<>(entries, decision.answer());
    }

    /** Imported ids may lie beyond the skipped ones. Half of the ids stay where few are left. */
    private static int above(int highest, int skipped) {
        return highest < skipped - MOST_FORGOTTEN
                ? highest
                : highest + Math.min(skipped, (Integer.MAX_VALUE - highest) / 2);
    }
}
