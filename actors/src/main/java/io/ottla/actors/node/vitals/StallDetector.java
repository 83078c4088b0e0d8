package io.ottla.actors.node.vitals;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Detects that the process was stopped or suspended for two thirds of the silence that is borne, 1 s by default. The node may have been fenced meanwhile, so it
 * waits up to 1 s for the controller before it serves again (safety rule M7).
 *
 * <p>It looks at two clocks: while the machine is asleep the one that measures periods stands still, the clock of the day does not. One that is
 * set forward costs a question, no more.
 *
 * <p>Thread-safe. {@link #beat} is called by a timer; {@link #lives} by whoever is about to serve.
 */
public final class StallDetector {
    private static final long NANOS_IN_MS = 1_000_000L;

    private static final long LONGEST_REST_NANOS = 1_000_000_000L;
    private static final Duration EVERY = Duration.ofMillis(300);

    /** For what serves without a cluster that could go on without it. */
    public static final StallDetector STEADY = new StallDetector(() -> 0, unused -> {});

    private final LongSupplier nanoClock;
    private final LongSupplier dayClockMs;
    private final Consumer<StallDetector> ask;
    private final List<Runnable> waiting = new ArrayList<>();
    private volatile long longestBeatMs = 1_000;
    private volatile boolean resting;
    private volatile long lastBeatNanos;
    private volatile long lastBeatDayMs;
    private volatile long restsSinceNanos;

    /** A detector for a machine that is never suspended. */
    public StallDetector(LongSupplier nanoClock, Consumer<StallDetector> ask) {
        this(nanoClock, () -> nanoClock.getAsLong() / NANOS_IN_MS, ask);
    }

    /**
     * A detector whose first beat is now.
     *
     * @param nanoClock measures periods
     * @param dayClockMs goes on while the machine is asleep
     * @param ask asks the controller; {@link #confirmed} is called with its answer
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
                            stallDetector.longestBeatMs = silenceMs.getAsLong() * 2 / 3;
                            stallDetector.beat();
                        },
                        system.executionContext());
        return stallDetector;
    }

    /** Whether the node may serve: it has not stood still, or knows better since. */
    public boolean lives() {
        long now = nanoClock.getAsLong();
        if (resting) {
            return now - restsSinceNanos >= LONGEST_REST_NANOS;
        }
        if (!stoodStill(now)) {
            return true;
        }
        rest(now);
        return false;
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

    /** The process runs; to be called several times a second. */
    void beat() {
        long now = nanoClock.getAsLong();
        boolean stoodStill = stoodStill(now);
        lastBeatNanos = now;
        lastBeatDayMs = dayClockMs.getAsLong();
        if (resting && now - restsSinceNanos >= LONGEST_REST_NANOS) {
            confirmed();
        } else if (!resting && stoodStill) {
            rest(now);
        }
    }

    /** The controller has answered. */
    public void confirmed() {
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
