package io.ottla.actors.node.vitals;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Detects that the process was paused or suspended for 1 s by default, or two thirds of {@code ottla.silence.ms}. The node may have been
 * fenced meanwhile, so it waits up to 1 s for the controller before it serves again (safety rule M7).
 *
 * <p>It reads two clocks, because the monotonic clock stops while the machine is suspended and the wall clock does not. A wall clock that
 * is set forward only costs one request to the controller.
 *
 * <p>Thread-safe. A timer calls {@link #beat}. Code that is about to serve a request calls {@link #lives}.
 */
public final class StallDetector {
    private static final long NANOS_IN_MS = 1_000_000L;

    private static final long LONGEST_REST_NANOS = 1_000_000_000L;

    /** After so many of the longest beats, the node has read all that was sent to it during a pause. */
    private static final int BEATS_TO_WAKE = 3;

    private static final Duration EVERY = Duration.ofMillis(300);

    /** A detector that never reports a pause, for a server that no cluster could fence. */
    public static final StallDetector STEADY = new StallDetector(() -> 0, _ -> {});

    private final LongSupplier nanoClock;
    private final LongSupplier dayClockMs;
    private final Consumer<StallDetector> ask;
    private final List<Runnable> waiting = new ArrayList<>();
    private volatile long longestBeatMs = 1_000;
    private volatile boolean resting;
    private volatile long lastBeatNanos;
    private volatile long lastBeatDayMs;
    private volatile long restsSinceNanos;
    private volatile long wokeAtNanos;
    private volatile boolean mayBeFenced;

    /** A detector for a machine that is never suspended. */
    public StallDetector(LongSupplier nanoClock, Consumer<StallDetector> ask) {
        this(nanoClock, () -> nanoClock.getAsLong() / NANOS_IN_MS, ask);
    }

    /**
     * A detector whose first beat is now.
     *
     * @param nanoClock the monotonic clock
     * @param dayClockMs the wall clock, which goes on while the machine is suspended
     * @param ask asks the controller; {@link #answered} is called with its answer
     */
    StallDetector(LongSupplier nanoClock, LongSupplier dayClockMs, Consumer<StallDetector> ask) {
        this.nanoClock = nanoClock;
        this.dayClockMs = dayClockMs;
        this.ask = ask;
        this.lastBeatNanos = nanoClock.getAsLong();
        this.lastBeatDayMs = dayClockMs.getAsLong();
    }

    /** A detector that runs as long as this actor system. */
    public static StallDetector start(ActorSystem<?> system, LongSupplier silenceMs, Consumer<StallDetector> ask) {
        StallDetector stallDetector = new StallDetector(System::nanoTime, System::currentTimeMillis, ask);
        system.scheduler()
                .scheduleAtFixedRate(
                        EVERY,
                        EVERY,
                        () -> {
                            stallDetector.longestBeatMs = doubtAfterMs(silenceMs.getAsLong());
                            stallDetector.beat();
                        },
                        system.executionContext());
        return stallDetector;
    }

    /** How long a node can go unheard and be sure that it is not fenced. The last third of the silence is for a heartbeat's way. */
    static long doubtAfterMs(long silenceMs) {
        return silenceMs * 2 / 3;
    }

    /** Whether the node may serve: it has not been paused, or the controller has answered since, or the wait for that answer has timed out. */
    public boolean lives() {
        long now = nanoClock.getAsLong();
        if (resting) {
            return now - restsSinceNanos >= LONGEST_REST_NANOS;
        }
        if (!stoodStill(now)) {
            return true;
        }
        woke(now);
        rest(now);
        return false;
    }

    /** Whether a pause has ended in the last 3 s by default, and the controller has not said since that the node is unfenced. */
    public boolean hasJustWoken() {
        long now = nanoClock.getAsLong();
        return stoodStill(now) || (mayBeFenced && now - wokeAtNanos < BEATS_TO_WAKE * longestBeatMs * NANOS_IN_MS);
    }

    /** Runs this as soon as the node may serve, on any thread; at once if it may. */
    public void whenItLives(Runnable action) {
        synchronized (waiting) {
            if (resting) {
                waiting.add(action);
                return;
            }
        }
        action.run();
    }

    /** Records that the process is running. Call it several times a second. */
    void beat() {
        long now = nanoClock.getAsLong();
        boolean stoodStill = stoodStill(now);
        if (stoodStill) {
            woke(now);
        }
        lastBeatNanos = now;
        lastBeatDayMs = dayClockMs.getAsLong();
        if (resting && now - restsSinceNanos >= LONGEST_REST_NANOS) {
            serve();
        } else if (!resting && stoodStill) {
            rest(now);
        }
    }

    /** Takes the controller's answer, which ends the wait. */
    public void answered(boolean fenced) {
        mayBeFenced = fenced;
        serve();
    }

    private void serve() {
        List<Runnable> due;
        synchronized (waiting) {
            lastBeatNanos = nanoClock.getAsLong();
            lastBeatDayMs = dayClockMs.getAsLong();
            resting = false;
            due = List.copyOf(waiting);
            waiting.clear();
        }
        due.forEach(Runnable::run);
    }

    private boolean stoodStill(long now) {
        return now - lastBeatNanos > longestBeatMs * NANOS_IN_MS
                || dayClockMs.getAsLong() - lastBeatDayMs > longestBeatMs;
    }

    private void woke(long now) {
        wokeAtNanos = now;
        mayBeFenced = true;
    }

    private void rest(long now) {
        synchronized (waiting) {
            if (resting) {
                return;
            }
            restsSinceNanos = now;
            resting = true;
        }
        ask.accept(this);
    }
}
