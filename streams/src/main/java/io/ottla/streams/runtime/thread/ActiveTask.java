package io.ottla.streams.runtime.thread;

import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Interval;
import io.ottla.streams.runtime.restore.LocalTask;
import io.ottla.streams.runtime.restore.RestoreThread;
import io.ottla.streams.task.OffsetMetadata;
import io.ottla.streams.task.Task;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.streams.TaskMetadata;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;

/** The input side of an active task: its start, its buffers, idling and the offsets to commit. */
final class ActiveTask implements TaskMetadata {
    private static final long MIN_START_TIMEOUT_MS = 60_000;

    /** The consumer logs each question about a lag that it does not know. */
    private static final long LAG_REFRESH_MS = 1000;

    private static final long NEVER = -1;

    private final Instance app;
    private final LocalTask local;
    private final Set<TopicPartition> inputs;
    private final Consumer<byte[], byte[]> consumer;
    private final InputOffsets offsets;
    private final Idling idling;
    private final Interval lagRefresh;
    private final long createdMs;

    /** The inputs that have had records in their buffers since the last commit. */
    private final Set<TopicPartition> touched = new HashSet<>();

    private @Nullable Future<Map<TopicPartition, Long>> changelogEnds;

    /** Whether there may be offsets to commit. */
    private boolean changed;

    /** Whether a processor has been called since the last commit. */
    private boolean ran;

    /** How many empty inputs the task has stopped waiting for since the last poll. Buffers only shrink until the next. */
    private int idledInputs;

    /** The timestamp of the last record that was processed, or -1. */
    private long lastTime = -1;

    /** Since when an empty input has had lag, or the task has been starting. */
    private long awaitsSinceMs = NEVER;

    private volatile long idleSinceMs = NEVER;
    private volatile long busySinceMs = NEVER;

    ActiveTask(Instance app, LocalTask local, Set<TopicPartition> inputs, Consumer<byte[], byte[]> consumer) {
        this.app = app;
        this.local = local;
        this.inputs = inputs;
        this.consumer = consumer;
        offsets = new InputOffsets(inputs);
        idling = new Idling(app.settings().maxIdleMs());
        lagRefresh = new Interval(app.time(), LAG_REFRESH_MS);
        createdMs = app.time().milliseconds();
    }

    LocalTask local() {
        return local;
    }

    boolean running() {
        return local.phase() == LocalTask.Phase.RUNNING;
    }

    boolean needsOffsets() {
        return changelogEnds == null;
    }

    /** Committed offsets come before the changelog ends, because their look-up waits for the old owner's transaction. */
    void startAt(Map<TopicPartition, OffsetAndMetadata> found, Duration wait) {
        for (TopicPartition input : inputs) {
            OffsetAndMetadata offset = found.get(input);
            if (offset == null) {
                offset = new OffsetAndMetadata(consumer.position(input, wait));
            } else {
                consumer.seek(input, offset);
            }
            offsets.startAt(input, offset);
        }
        requestChangelogEnds();
    }

    private void requestChangelogEnds() {
        changelogEnds = app.brokers().endOffsets(existingChangelogs(), new ListOffsetsOptions());
    }

    /** A table can have fewer partitions than its sub-topology has tasks. */
    private List<TopicPartition> existingChangelogs() {
        return Stream.concat(
                        app.ownChangelogs(local.id()).stream(),
                        app.sourceChangelogs(local.id()).stream().filter(inputs::contains))
                .toList();
    }

    /** Takes the next step towards running, without waiting for a broker. */
    void advance(RestoreThread restorer) {
        if (local.phase() == LocalTask.Phase.STANDBY) {
            if (changelogEnds != null && changelogEnds.isDone()) {
                beginRestore(restorer, changelogEnds);
            }
            requireStartInTime();
        }
        if (local.phase() != LocalTask.Phase.RESTORING) {
            return;
        }
        if (restorer.restored(local)) {
            offsets.committed().forEach(local.core()::resume);
            ran = true;
            changed = true;
            local.start();
        } else if (lagRefresh.due()) {
            // A restoring task fetches no input, but its lag is reported.
            inputs.forEach(input -> offsets.learnEnd(input, consumer.currentLag(input)));
        }
    }

    private void requireStartInTime() {
        long timeoutMs = Math.max(MIN_START_TIMEOUT_MS, app.settings().taskTimeoutMs());
        if (local.phase() == LocalTask.Phase.STANDBY && app.time().milliseconds() - createdMs > timeoutMs) {
            throw new StreamsException(
                    "Cannot read the offsets of "
                            + (needsOffsets() ? inputs : local.changelogs().keySet())
                            + " within task.timeout.ms; check the brokers",
                    local.id());
        }
    }

    private void beginRestore(RestoreThread restorer, Future<Map<TopicPartition, Long>> answer) {
        Map<TopicPartition, Long> ends;
        try {
            ends = new HashMap<>(Brokers.await(answer));
        } catch (RetriableException e) {
            requestChangelogEnds();
            return;
        }
        // An input that serves as a changelog counts up to its commit. After a truncation it can end before that.
        offsets.committedOffsets()
                .forEach((input, offset) -> ends.computeIfPresent(input, (same, end) -> Math.min(end, offset)));
        local.core().keepWindowsFor(offsets.committed().values());
        restorer.restore(local, ends);
    }

    void add(ConsumerRecords<byte[], byte[]> records) {
        idledInputs = 0;
        for (TopicPartition input : inputs) {
            var batch = records.records(input);
            if (!batch.isEmpty()) {
                local.core().add(input, batch);
                offsets.received(input, batch.get(batch.size() - 1));
                idling.received(input);
                awaitsSinceMs = NEVER;
                touched.add(input);
                changed = true;
            }
            OffsetAndMetadata next = records.nextOffsets().get(input);
            if (next != null) {
                offsets.fetchedUpTo(input, next);
                offsets.learnEnd(input, consumer.currentLag(input));
                changed = true;
            }
        }
    }

    /** Pauses the inputs whose buffers are full, and resumes the others. */
    void throttle(Set<TopicPartition> paused) {
        int limit = app.settings().bufferedPerPartition();
        long total = 0;
        for (TopicPartition input : inputs) {
            int buffered = local.core().buffered(input);
            total += buffered;
            if (buffered > limit && !paused.contains(input)) {
                consumer.pause(Set.of(input));
            } else if (buffered <= limit && paused.contains(input)) {
                consumer.resume(Set.of(input));
            }
        }
        local.core().meters().buffered.set(total);
    }

    /** The timestamp of the next record, if the task may process one now. */
    OptionalLong nextTime() {
        if (running() && mayProcess()) {
            return OptionalLong.of(local.core().nextTime());
        }
        noteIdle(app.time().milliseconds());
        return OptionalLong.empty();
    }

    /**
     * The time of the last record, if that is before the present and the task waits for more that the brokers have. Otherwise, or when
     * the patience of the others has ended, {@link Backlogs#NONE}.
     */
    long awaitedTime(long present) {
        long nowMs = app.time().milliseconds();
        if (lastTime >= present
                || (awaitsSinceMs != NEVER && Math.abs(nowMs - awaitsSinceMs) >= Backlogs.TASK_WAIT_TIMEOUT_MS)) {
            return Backlogs.NONE;
        }
        boolean awaits = needsOffsets()
                || inputs.stream()
                        .anyMatch(input -> !hasBuffered(input)
                                && consumer.currentLag(input).orElse(1) > 0);
        if (!awaits) {
            awaitsSinceMs = NEVER;
            return Backlogs.NONE;
        }
        awaitsSinceMs = awaitsSinceMs == NEVER ? nowMs : awaitsSinceMs;
        return lastTime;
    }

    /**
     * Processes buffered records up to this record time. It stops at the deadline, or when its uncommitted writes have grown by more
     * than the room, in bytes. Returns their number.
     */
    int process(long deadlineMs, long room, long untilTime) {
        Task core = local.core();
        long nowMs = app.time().milliseconds();
        long bytesBefore = uncommittedBytes();
        int count = 0;
        busySinceMs = nowMs;
        try {
            while (mayProcess() && core.nextTime() <= untilTime) {
                if (idledInputs > 0) {
                    core.meters().enforced.record();
                }
                ran = true;
                lastTime = core.nextTime();
                core.process();
                count++;
                core.punctuateStreamTime();
                if (core.commitRequested()
                        || uncommittedBytes() - bytesBefore > room
                        || app.time().milliseconds() >= deadlineMs) {
                    break;
                }
            }
        } finally {
            busySinceMs = NEVER;
        }
        if (count > 0) {
            idleSinceMs = NEVER;
            core.meters().busy.record((double) (app.time().milliseconds() - nowMs));
        } else {
            noteIdle(nowMs);
        }
        return count;
    }

    private void noteIdle(long nowMs) {
        if (idleSinceMs == NEVER && running()) {
            idleSinceMs = nowMs;
        }
    }

    long uncommittedBytes() {
        return local.core().transactions().uncommittedBytes();
    }

    /** Whether a record is buffered, and no empty input has or may soon have an earlier one. */
    private boolean mayProcess() {
        // Unreadable records leave the buffers first, or they would hide an empty input.
        local.core().decodeArrived();
        int empty = inputs.size() - local.core().readyInputs();
        boolean any = empty < inputs.size();
        long maxIdleMs = app.settings().maxIdleMs();
        if (empty == 0 || maxIdleMs < 0 || inputs.size() == 1 || (!any && maxIdleMs == 0)) {
            return any;
        }
        if ((empty != idledInputs && !waitedForEmptyInputs()) || !any) {
            return false;
        }
        idledInputs = empty;
        return true;
    }

    private boolean waitedForEmptyInputs() {
        long nowMs = app.time().milliseconds();
        boolean all = true;
        for (TopicPartition input : inputs) {
            if (local.core().buffered(input) == 0) {
                all &= idling.waitedFor(input, consumer.currentLag(input), nowMs);
            }
        }
        return all;
    }

    /** Returns whether a punctuator was due. */
    boolean punctuate() {
        boolean before = ran;
        ran = true;
        boolean fired = local.core().punctuateWallClock();
        ran = before || fired;
        return fired;
    }

    /** Closes the processors. Call right after a commit. */
    void stop() {
        offsets.rewind();
        local.core().stop();
    }

    /** The offsets to commit. Call after the caches are flushed. */
    Map<TopicPartition, OffsetAndMetadata> uncommitted(OffsetMetadata.Marks marks) {
        return changed ? offsets.uncommitted(local.core().offsets(), this::hasBuffered, marks) : Map.of();
    }

    private boolean hasBuffered(TopicPartition input) {
        return local.core().buffered(input) > 0;
    }

    Map<TopicPartition, OffsetAndMetadata> lastCommit() {
        return offsets.committed();
    }

    void onCommit(Map<TopicPartition, OffsetAndMetadata> done) {
        offsets.onCommit(done);
        offsets.committed().forEach((input, offset) -> local.setPosition(input, offset.offset()));
        touched.removeIf(input -> !hasBuffered(input));
        changed = !touched.isEmpty();
        ran = false;
        local.afterCommit();
    }

    /**
     * Whether the stores hold nothing but committed data. Writes to a built-in store with its own changelog are seen. For other
     * stores, and after a failure that may have interrupted a write, any call of a processor counts as a write.
     */
    boolean storesAreCommitted(boolean interrupted) {
        return !local.hasUncommittedChanges()
                && !(ran && (interrupted || !local.restorable() || local.core().hasForeignStores()))
                && Collections.disjoint(touched, local.changelogs().keySet());
    }

    /** How long the task has worked on the current batch. */
    long busyMs() {
        long sinceMs = busySinceMs;
        return sinceMs == NEVER ? 0 : app.time().milliseconds() - sinceMs;
    }

    long lag() {
        return offsets.lag();
    }

    @Override
    public TaskId taskId() {
        return local.id();
    }

    @Override
    public Set<TopicPartition> topicPartitions() {
        return Collections.unmodifiableSet(inputs);
    }

    @Override
    public Map<TopicPartition, Long> committedOffsets() {
        return offsets.committedOffsets();
    }

    @Override
    public Map<TopicPartition, Long> endOffsets() {
        return offsets.lastOffsets();
    }

    @Override
    public Optional<Long> timeCurrentIdlingStarted() {
        return Optional.of(idleSinceMs).filter(since -> since != NEVER);
    }
}
