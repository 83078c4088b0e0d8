package io.ottla.actors.membership.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The pings by which a voter finds out whether members answer it (safety rule M3). A member that is slow is not silent, and a voter that stood
 * still has not listened.
 *
 * <p>Not thread-safe. Times are milliseconds of a clock that never goes back.
 *
 * @param <Q> the question of the node that wants to know
 */
public final class OpenChecks<Q> {
    /** How long a member has to answer by default. */
    public static final long CHECK_TIMEOUT_MS = 800;

    /** A timer that is later than this shows that the voter itself did not run, as in safety rule M2. */
    private static final long LATE_MS = 300;

    private static final int MOST = 1_000;

    private final Map<Long, Open<Q>> open = new HashMap<>();
    private long numbers;

    private record Open<Q>(Q question, long uid, long dueMs) {}

    /** What the voter says to a question. */
    public record Word<Q>(Q question, boolean answered) {}

    /** Returns the number for the ping to the incarnation with this uid, whose answer is due at {@code dueMs}; empty if too many checks are open. */
    public OptionalLong begin(Q question, long uid, long dueMs) {
        if (open.size() >= MOST) {
            return OptionalLong.empty();
        }
        open.put(++numbers, new Open<>(question, uid, dueMs));
        return OptionalLong.of(numbers);
    }

    /** An incarnation has answered a ping. That counts for all open checks of it, even if the ping's own check is over. */
    public List<Word<Q>> answered(long number, long uid) {
        List<Word<Q>> words = new ArrayList<>();
        open.entrySet().removeIf(check -> {
            boolean asked = check.getValue().uid() == uid;
            boolean ends = asked || check.getKey() == number;
            if (ends) {
                words.add(new Word<>(check.getValue().question(), asked));
            }
            return ends;
        });
        return words;
    }

    /** The member's port refuses connections. */
    public Optional<Word<Q>> gone(long number) {
        return Optional.ofNullable(open.remove(number)).map(check -> new Word<>(check.question(), false));
    }

    /** The patience of a check is over. */
    public Optional<Word<Q>> timedOut(long number, long nowMs) {
        return Optional.ofNullable(open.remove(number))
                .filter(check -> nowMs - check.dueMs() <= LATE_MS)
                .map(check -> new Word<>(check.question(), false));
    }
}
