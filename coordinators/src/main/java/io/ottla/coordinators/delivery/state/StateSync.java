package io.ottla.coordinators.delivery.state;

import io.ottla.actors.reply.Reply;
import io.ottla.limits.retry.Backoff;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import org.apache.kafka.common.protocol.Errors;

/**
 * Tracks how many of a share partition's changes are stored, and holds answers until theirs are. One write is under way at a time, and
 * the changes that come meanwhile share the next.
 */
final class StateSync {
    /** An unanswered call is repeated after this time, because the coordinator may have moved. */
    private static final long REPEAT_AFTER_MS = 1_000;

    /** Less than the 30 s after which clients give a request up. */
    private static final long STATE_WRITE_TIMEOUT_MS = 15_000;

    private static final int MAX_WAITING = 20_000;
    private static final Backoff BACKOFF = new Backoff(20, 200);

    private final Deque<Waiter> waiting = new ArrayDeque<>();
    private long version;
    private long stored;
    private long called;
    private long nextCallAtMs = Long.MIN_VALUE;
    private long pauseMs;
    private long behindSinceMs;
    private Errors failure = Errors.NONE;

    private record Waiter(long version, long untilMs, Reply<Receipt> reply) {}

    /** Notes a change, and returns its number. */
    long changed(long nowMs) {
        if (isStored(version)) {
            behindSinceMs = nowMs;
        }
        return ++version;
    }

    long lastChange() {
        return version;
    }

    boolean isStored(long change) {
        return stored >= change;
    }

    boolean isSettled() {
        return stored == version;
    }

    /** Answers when every change so far is stored. */
    void await(Reply<Receipt> reply, long nowMs) {
        if (isSettled()) {
            reply.complete(Receipt.STORED);
        } else if (waiting.size() < MAX_WAITING) {
            waiting.add(new Waiter(version, nowMs + STATE_WRITE_TIMEOUT_MS, reply));
        } else {
            reply.complete(Receipt.of(Errors.COORDINATOR_NOT_AVAILABLE));
        }
    }

    /** Those who wait also wait for the changes that came after them. */
    void holdAnswers() {
        for (int left = waiting.size(); left > 0; left--) {
            Waiter waiter = waiting.remove();
            waiting.add(new Waiter(version, waiter.untilMs(), waiter.reply()));
        }
    }

    /** The version to send now, if a call is due. */
    OptionalLong takeCall(long nowMs) {
        if (isSettled() || nowMs < nextCallAtMs) {
            return OptionalLong.empty();
        }
        if (called > stored && failure == Errors.NONE) {
            failure = Errors.REQUEST_TIMED_OUT;
        }
        called = version;
        nextCallAtMs = nowMs + REPEAT_AFTER_MS;
        return OptionalLong.of(version);
    }

    void succeeded(long storedVersion, long nowMs) {
        if (storedVersion <= stored) {
            return;
        }
        stored = storedVersion;
        failure = Errors.NONE;
        pauseMs = 0;
        behindSinceMs = nowMs;
        if (stored >= called) {
            nextCallAtMs = Long.MIN_VALUE;
        }
        while (!waiting.isEmpty() && waiting.element().version() <= stored) {
            waiting.remove().reply().complete(Receipt.STORED);
        }
    }

    void failed(long failedVersion, Errors error, long nowMs) {
        if (failedVersion > stored) {
            failure = error;
            pauseMs = BACKOFF.nextMs(pauseMs);
            nextCallAtMs = Math.min(nextCallAtMs, nowMs + pauseMs);
        }
    }

    /** NONE unless the last call failed or went unanswered. */
    Errors failure() {
        return failure;
    }

    /** Since when changes wait to be stored; only while some do. */
    long behindSinceMs() {
        return behindSinceMs;
    }

    long nextDeadlineMs() {
        long late = waiting.isEmpty() ? Long.MAX_VALUE : waiting.element().untilMs();
        return isSettled() ? late : Math.min(late, nextCallAtMs);
    }

    /** Who has waited too long is told so. The change stays, and may still be stored. */
    void refuseLate(long nowMs) {
        while (!waiting.isEmpty() && waiting.element().untilMs() <= nowMs) {
            waiting.remove().reply().complete(Receipt.of(Errors.COORDINATOR_NOT_AVAILABLE));
        }
    }

    void refuseAll(Errors error) {
        while (!waiting.isEmpty()) {
            waiting.remove().reply().complete(Receipt.of(error));
        }
    }
}
