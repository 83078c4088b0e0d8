package io.ottla.connect.task;

import io.ottla.connect.state.Culprit;
import io.ottla.connect.state.FailedRuns;
import io.ottla.connect.state.FailedRuns.Writing;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** What a task keeps from one run to the next: its measurements, and how it has failed. Thread-safe. */
public final class TaskMemory {
    private final TaskMeter meter = new TaskMeter();
    private final int attempts;
    private final Listener listener;
    private FailedRuns runs;
    private @Nullable Culprit culprit;
    private @Nullable Culprit suspect;
    private volatile boolean sent;
    private volatile @Nullable Writing writing;
    private long writingSinceMs;
    private volatile boolean wrote;
    private long refusedLetterBytes = Long.MAX_VALUE;

    /**
     * How a run has failed.
     *
     * @param record names the record, if it failed on one
     * @param verdict why it must not restart
     */
    public record Failure(Optional<String> record, Optional<String> verdict) {}

    /** Keeps the failed runs for the next worker process. */
    public interface Listener {
        /** Called when a run has written its first record, has entered or left a snapshot, or has failed. */
        void changed(FailedRuns runs, @Nullable Writing writing);
    }

    /** The memory of a task that may fail this often in one way; 0 means without end. */
    public TaskMemory(int attempts) {
        this(attempts, FailedRuns.NONE, (runs, writing) -> {});
    }

    /** Like {@link #TaskMemory(int)}, but for a task whose runs in earlier processes have failed. */
    public TaskMemory(int attempts, FailedRuns earlier, Listener listener) {
        this.attempts = attempts;
        this.listener = listener;
        runs = earlier;
    }

    /** The measurements. */
    public TaskMeter meter() {
        return meter;
    }

    /** The run is about to fail on this record. The first one counts. */
    public synchronized void blame(Culprit record) {
        if (culprit == null) {
            culprit = record;
        }
    }

    /** The run has written something that an earlier run may have written too. */
    public void wrote() {
        if (!wrote) {
            wrote = true;
        }
    }

    /** The run of a source has polled a record. Only its own thread calls this. */
    public void polled(SourceRecord record) {
        Writing before = writing;
        boolean inSnapshot = isInSnapshot(record.sourceOffset());
        if (before == null || before.inSnapshot() != inSnapshot) {
            begin(new Writing(before == null ? start(record) : before.start(), inSnapshot));
        }
    }

    /** Debezium's connectors mark the offsets of a snapshot in this way. */
    private static boolean isInSnapshot(@Nullable Map<String, ?> offset) {
        Object mark = offset == null ? null : offset.get("snapshot");
        return mark != null && !mark.toString().equalsIgnoreCase("false");
    }

    /** All snapshots begin alike, although each has new offsets. A record without an offset is known by its value. */
    private static int start(SourceRecord record) {
        Map<String, ?> offset = record.sourceOffset();
        if (offset == null || offset.isEmpty()) {
            return Arrays.deepToString(new Object[] {record.value()}).hashCode();
        }
        return isInSnapshot(offset) ? 0 : Objects.hash(record.sourcePartition(), offset);
    }

    private synchronized void begin(Writing next) {
        writing = next;
        if (sent) {
            noteWriting();
        }
    }

    /** The run of a source has written a record. */
    public void sent() {
        if (!sent) {
            noteWriting();
        }
    }

    private synchronized void noteWriting() {
        wrote = true;
        sent = true;
        writingSinceMs = PluginTimer.nowMs();
        listener.changed(runs, writing);
    }

    /** A dead letter of this size was too large. */
    public synchronized void letterRefused(long bytes) {
        refusedLetterBytes = Math.min(refusedLetterBytes, bytes);
    }

    /** The size of the smallest dead letter that was too large. */
    public synchronized long refusedLetterBytes() {
        return refusedLetterBytes;
    }

    /** What an earlier run has failed on. */
    public synchronized Optional<Culprit> suspect() {
        return Optional.ofNullable(suspect);
    }

    /** Why the task must not run again, by its failed runs. */
    public synchronized Optional<String> verdict() {
        return runs.verdict(attempts);
    }

    /** Ends a run that has failed, with its {@link FailureCause}. A run that wrote nothing and blames no record shows an outage. */
    public synchronized Failure failed(Optional<String> cause) {
        Writing written = sent ? writing : null;
        if (cause.isPresent() && (culprit != null || written != null)) {
            boolean sameRecord = culprit != null && suspect != null && suspect.overlaps(culprit);
            runs = runs.and(
                    new FailedRuns.Run(cause.get(), sameRecord, wrote, written, PluginTimer.nowMs() - writingSinceMs));
            suspect = culprit == null ? suspect : culprit;
        } else if (cause.isPresent() && suspect == null) {
            runs = FailedRuns.NONE;
        }
        Failure failure = new Failure(Optional.ofNullable(culprit).map(Culprit::text), verdict());
        culprit = null;
        wrote = false;
        sent = false;
        writing = null;
        meter.endRun();
        listener.changed(runs, null);
        return failure;
    }
}
