package io.ottla.actors.relay.state;

import io.ottla.limits.retry.Backoff;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Whether a node replicates directly because the store has failed. A probe ends that, and no record waits for a probe. The first one comes
 * after a pause, which doubles with each relapse.
 */
public final class Fallback {
    private static final int FIRST_PAUSE = 3;
    private static final int LONGEST_PAUSE = 150;

    /** A failure within so many pauses after a recovery is a relapse. */
    private static final int RELAPSE_PAUSES = 4;

    private Optional<Cause> cause = Optional.empty();
    private long pauseMs;
    private long endedMs;
    private long count;

    /** Why the node replicates directly, and since when. */
    public record Cause(String reason, long sinceMs) {}

    /** Empty while the node uses the store. */
    public Optional<Cause> cause() {
        return cause;
    }

    /** How many have begun. */
    public long count() {
        return count;
    }

    /** The store has failed. Returns the time until the first probe; empty if the fallback had begun before. */
    public OptionalLong begin(String reason, long nowMs, RelayTimes times) {
        if (cause.isPresent()) {
            return OptionalLong.empty();
        }
        count++;
        cause = Optional.of(new Cause(reason, nowMs));
        boolean relapse = nowMs - endedMs < RELAPSE_PAUSES * pauseMs;
        pauseMs = new Backoff(FIRST_PAUSE * times.patienceMs(), LONGEST_PAUSE * times.patienceMs())
                .nextMs(relapse ? pauseMs : 0);
        return OptionalLong.of(pauseMs);
    }

    /** A probe has failed. Returns the time until the next one. */
    public long goOn(String reason, RelayTimes times) {
        cause = cause.map(first -> new Cause(reason, first.sinceMs()));
        return FIRST_PAUSE * times.patienceMs();
    }

    /** A probe has succeeded. */
    public void end(long nowMs) {
        cause = Optional.empty();
        endedMs = nowMs;
    }
}
