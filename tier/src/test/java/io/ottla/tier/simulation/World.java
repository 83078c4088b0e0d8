package io.ottla.tier.simulation;

import io.ottla.actors.simulation.SimulatedTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.MessageFormatter;

/** The clock, the chance and the verdict of one run. */
final class World {
    static final long BEGIN_MS = 1_700_000_000_000L;
    private static final int MAX_NESTED_WAITS = 4;
    private static final boolean TRACES = Boolean.getBoolean("ottla.trace");

    final Random random;
    /** What has happened at least once. */
    final Set<Event> seen = EnumSet.noneOf(Event.class);
    /** Whether faults are injected. */
    boolean faulty;

    private final long seed;
    private final Optional<BrokenRule> broken;
    private final SimulatedTime time = new SimulatedTime();
    private @Nullable AssertionError failure;
    private long skippedMs;
    private int waits;

    /** What the runs together must reach, so that they prove something. */
    enum Event {
        COMMIT,
        PAGE,
        SEVERAL_PIECES,
        KEPT_PIECE,
        REFUSED_COMMIT,
        EXPIRY,
        DELETED_RECORDS,
        REMOTE_READ,
        WINDOW,
        REMOTE_ABORT,
        REMOTE_SEARCH,
        DUPLICATE,
        LEADER_REBUILD,
        FOLLOWER_REBUILD,
        CRASH_IN_REBUILD,
        MARKERS,
        CRASH,
        ELECTION,
        UNCLEAN_ELECTION,
        LOST_MOUNT,
        SWITCH,
        TOPIC_DELETION,
        CUT,
        OLDER_JOURNAL,
        AHEAD_REPORTED,

        ADOPTION,
        NEW_CLUSTER,
        RESTORE,
        RENEWAL,
        NEW_COPY,
        LOAD;

        static final Set<Event> OF_BACKUP = EnumSet.of(RENEWAL, NEW_COPY, LOAD);
    }

    World(long seed, Optional<BrokenRule> broken) {
        this.seed = seed;
        this.broken = broken;
        // The first values of Random are alike for neighbouring seeds.
        this.random = new Random(new SplittableRandom(seed).nextLong());
    }

    boolean breaks(BrokenRule rule) {
        return broken.orElse(null) == rule;
    }

    boolean chance(double share) {
        return random.nextDouble() < share;
    }

    boolean fault(double share) {
        return faulty && chance(share);
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Mostly short, and sometimes long while there are faults. */
    long delayMs() {
        return random.nextInt(fault(0.04) ? 2_500 : 20);
    }

    long nowMs() {
        return time.nowMs();
    }

    long wallMs() {
        return BEGIN_MS + time.nowMs();
    }

    long uptimeMs() {
        return time.nowMs() + skippedMs;
    }

    /** Makes the daily sweeps due. Records get no older. */
    void skipADay() {
        skippedMs += Duration.ofHours(25).toMillis();
    }

    /** The product catches what a nested event throws, so the failure is kept here. */
    void after(long delayMs, Runnable event) {
        time.after(delayMs, () -> {
            try {
                event.run();
            } catch (RuntimeException | AssertionError thrown) {
                fail(new AssertionError("unexpected, with -Dottla.seed=" + seed, thrown));
            }
        });
    }

    void every(long periodMs, Runnable event) {
        after(periodMs, () -> {
            every(periodMs, event);
            event.run();
        });
    }

    /** Lets other events happen while a job waits for the store. */
    void waitInside(long durationMs) {
        if (waits < MAX_NESTED_WAITS) {
            waits++;
            step(durationMs);
            waits--;
        }
    }

    /** Lets time pass, and throws the first failure. */
    void run(long durationMs) {
        step(durationMs);
        if (failure != null) {
            throw failure;
        }
    }

    private void step(long durationMs) {
        long untilMs = time.nowMs() + durationMs;
        boolean more = true;
        while (more && failure == null) {
            more = time.step(untilMs);
        }
    }

    void check(boolean holds, Invariant invariant, String format, Object... values) {
        if (!holds) {
            fail(new AssertionError(
                    invariant + " at " + nowMs() + " ms with -Dottla.seed=" + seed + ": " + text(format, values)));
        }
    }

    private void fail(AssertionError first) {
        failure = failure == null ? first : failure;
    }

    void note(Event event, Object... details) {
        seen.add(event);
        trace(event, details);
    }

    void trace(Object what, Object... details) {
        if (TRACES && failure == null) {
            System.out.println(nowMs() + " " + what + " " + Arrays.toString(details));
        }
    }

    private static String text(String format, Object... values) {
        return MessageFormatter.arrayFormat(format, values).getMessage();
    }
}
