package io.ottla.connect.task;

import io.ottla.connect.state.Activity;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Counts a task's progress, from which its node decides whether it is stalled. Thread-safe. */
public final class Pulse {
    /** Shown as the current call while the task waits for its lease. */
    static final String LEASE = "lease";

    private static final int MAX_REASON_CHARS = 1_000;

    private final AtomicLong steps = new AtomicLong();
    private final AtomicLong commitSteps = new AtomicLong();
    private volatile @Nullable String problem;
    private volatile @Nullable String commitProblem;
    private volatile String waitsFor = "it is starting";
    private volatile long commitIntervalMs = -1;
    private int leaseWaiters;
    private long leaseWaitBeganMs;

    /** Records have moved, or there are known to be none. */
    public void step() {
        steps.incrementAndGet();
        if (problem != null) {
            problem = null;
        }
    }

    /** Committed offsets have moved, or there is known to be nothing to commit. */
    public void commitStep() {
        commitSteps.incrementAndGet();
        commitProblem = null;
    }

    /** Sets the reason of a stall for which no problem is known. */
    public void waitsFor(String what) {
        waitsFor = what;
    }

    /** Sets the time between the task's commits. */
    public void commitsEvery(long millis) {
        commitIntervalMs = millis;
    }

    void problem(String text) {
        problem = shortened(text);
    }

    /** Says what keeps the committed offsets from moving, until they do. */
    public void commitProblem(String text) {
        commitProblem = shortened(text);
    }

    synchronized void beginLeaseWait() {
        if (leaseWaiters++ == 0) {
            leaseWaitBeganMs = PluginTimer.nowMs();
        }
    }

    synchronized void endLeaseWait() {
        leaseWaiters--;
    }

    /** How long the task has waited for its lease; -1 if it does not. */
    synchronized long leaseWaitMs() {
        return leaseWaiters == 0 ? -1 : PluginTimer.nowMs() - leaseWaitBeganMs;
    }

    Activity activity(@Nullable String call, long callMs) {
        String obstacle = problem;
        if (LEASE.equals(call)) {
            obstacle = "it waits for its lease; check that its node can write and read Connect's placement topic";
        } else if (call != null && callMs >= Activity.LONG_CALL_MS && !call.equals(PluginTimer.SEND)) {
            obstacle = Activity.blockedIn(call) + (obstacle == null ? "" : "; last error: " + obstacle);
        }
        return new Activity(
                System.currentTimeMillis(),
                steps.get(),
                obstacle,
                waitsFor,
                commitSteps.get(),
                commitProblem,
                commitIntervalMs);
    }

    private static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), MAX_REASON_CHARS));
    }
}
