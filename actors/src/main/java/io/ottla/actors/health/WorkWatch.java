package io.ottla.actors.health;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.reply.Stages;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.disk.StorageException;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Watches one recurring job, such as the compaction of one log. The job is in trouble from a failure until its next success, and
 * while an attempt has made no progress for {@link #STALL_TIMEOUT_MS}. Any thread; no method blocks.
 */
public final class WorkWatch {
    /** An attempt without progress for so long stands still. */
    public static final long STALL_TIMEOUT_MS = 60_000;

    /** The reason for all work that finds no space. */
    public static final String DISK_FULL = "the disk is full";

    private static final long IDLE = -1;
    private static final int MAX_CAUSES = 16;

    private volatile long progressAtMs = IDLE;
    private volatile @Nullable Trouble failure;

    private record Trouble(String reason, long sinceMs) {}

    /** An attempt has begun, or waits for a thread. An earlier attempt that has not ended keeps its time. */
    public void began() {
        if (progressAtMs == IDLE) {
            progressed();
        }
    }

    /** The attempt has got further. */
    public void progressed() {
        progressAtMs = Uptime.ms();
    }

    /** The attempt has ended without a result. An earlier failure stands. */
    public void ended() {
        progressAtMs = IDLE;
    }

    /** The work is done. */
    public void succeeded() {
        failure = null;
        ended();
    }

    /** The attempt has failed for this reason. */
    public void failed(String reason) {
        Trouble before = failure;
        failure = new Trouble(reason, before == null ? Uptime.ms() : before.sinceMs());
        ended();
    }

    /** The attempt has thrown this. */
    public void failed(Throwable cause) {
        failed(reason(cause));
    }

    /** Whether the last attempt with a result has failed. */
    public boolean isFailing() {
        return failure != null;
    }

    /** Runs a step of an attempt. What it throws is noted and thrown on; otherwise the attempt goes on. */
    public <T> T step(Supplier<T> step) {
        began();
        try {
            return step.get();
        } catch (RuntimeException | Error thrown) {
            failed(thrown);
            throw thrown;
        }
    }

    /** Runs a whole attempt, or its last step. What it throws is noted and thrown on. */
    public void run(Runnable work) {
        step(() -> {
            work.run();
            return true;
        });
        succeeded();
    }

    /** What is wrong with this job of a partition; {@code nowMs} is by {@link Uptime}. */
    public Optional<Finding> finding(WarningKind kind, TopicPartition partition, long nowMs) {
        Trouble found = trouble(nowMs);
        return found == null
                ? Optional.empty()
                : Optional.of(Finding.of(kind, partition, found.reason(), nowMs - found.sinceMs()));
    }

    /** What is wrong with this job of another subject; {@code nowMs} is by {@link Uptime}. */
    public Optional<Finding> finding(WarningKind kind, String subject, long nowMs) {
        return Optional.ofNullable(trouble(nowMs))
                .map(found -> Finding.of(kind, subject, found.reason(), nowMs - found.sinceMs()));
    }

    private @Nullable Trouble trouble(long nowMs) {
        Trouble failed = failure;
        long atMs = progressAtMs;
        if (failed != null || atMs == IDLE || nowMs - atMs < STALL_TIMEOUT_MS) {
            return failed;
        }
        return new Trouble(
                "no progress for " + (nowMs - atMs) / 1_000 + " s: the disk may hang or be overloaded", atMs);
    }

    /** The outermost exception says what was tried, the innermost why it failed. */
    private static String reason(Throwable thrown) {
        Throwable outer = Stages.unwrap(thrown);
        String why = "";
        Throwable cause = outer.getCause();
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            why = ": " + describe(cause);
            cause = cause.getCause();
        }
        return describe(outer) + why;
    }

    private static String describe(Throwable thrown) {
        String type = thrown.getClass().getSimpleName();
        String message = thrown.getMessage();
        if (message == null) {
            return type;
        }
        return thrown instanceof StorageException ? message : type + ": " + message;
    }
}
