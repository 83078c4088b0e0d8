package io.ottla.streams.runtime;

import io.ottla.streams.task.OffsetMetadata;
import io.ottla.streams.task.Task;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TaskMetadata;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;

/** The input side of an active task: buffering, idling and the offsets to commit. */
final class ActiveTask implements TaskMetadata {
    private static final long MIN_START_TIMEOUT_MS = 60_000;
    private final Map<TopicPartition, OffsetAndMetadata> committed = new ConcurrentHashMap<>();
    private final Map<TopicPartition, Long> fetched = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new ConcurrentHashMap<>();
    private volatile long idleSince = -1;
    private boolean changed;
    private @Nullable Future<Map<TopicPartition, Long>> changelogEnds;
    private final long createdMs;
    private final long maxIdleMs;
    /** How many empty inputs this batch has stopped waiting for. Buffers only shrink during a batch. */
    private int idledInputs;

    private final Optional<Handover> handover;
    private volatile long busySinceMs = -1;
    private final Instance app;
    private final LocalTask local;
    private final Set<TopicPartition> inputs;
    private final Consumer<byte[], byte[]> consumer;

    ActiveTask(Instance app, LocalTask local, Set<TopicPartition> inputs, Consumer<byte[], byte[]> consumer) {
        this.app = app;
        this.local = local;
        this.inputs = inputs;
        this.consumer = consumer;
        createdMs = app.time.milliseconds();
        maxIdleMs = app.config.getLong(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG);
        handover = app.host.map(host -> new Handover(host.drive(local.id)));
    }

    LocalTask local() {
        return local;
    }

    /** Takes the next step towards running, without waiting for a broker. */
    void advance(Restorer restorer) {
        if (local.phase == LocalTask.Phase.STANDBY) {
            if (changelogEnds != null && changelogEnds.isDone()) {
                beginRestore(restorer, changelogEnds);
            } else if (app.time.milliseconds() - createdMs
                    > Math.max(MIN_START_TIMEOUT_MS, app.config.getLong(StreamsConfig.TASK_TIMEOUT_MS_CONFIG))) {
                throw new StreamsException(
                        "Cannot read the offsets of " + (needsOffsets() ? inputs : local.changelogs.keySet())
                                + " within task.timeout.ms; check the brokers",
                        local.id);
            }
        }
        if (local.phase == LocalTask.Phase.RESTORING && handover.isPresent()) {
            learnInputEnds();
        }
        if (local.phase == LocalTask.Phase.RESTORING && restorer.finished(local)) {
            committed.forEach((input, offset) -> local.core().resume(input, offset.metadata()));
            local.start();
            changed = true;
        }
    }

    /** A restoring task fetches no input, but its host reports the lag. */
    private void learnInputEnds() {
        fetched.forEach((input, offset) -> {
            if (!ends.containsKey(input)) {
                consumer.currentLag(input).ifPresent(lag -> ends.put(input, offset + lag));
            }
        });
    }

    private void beginRestore(Restorer restorer, Future<Map<TopicPartition, Long>> answer) {
        Map<TopicPartition, Long> limits;
        try {
            limits = new HashMap<>(Instance.await(answer));
        } catch (RetriableException e) {
            requestChangelogEnds();
            return;
        }
        for (TopicPartition changelog : local.changelogs.keySet()) {
            limits.putIfAbsent(changelog, fetched.getOrDefault(changelog, 0L));
        }
        restorer.restore(local, limits);
        local.phase = LocalTask.Phase.RESTORING;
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
                consumer.seek(input, offset.offset());
            }
            committed.put(
                    input,
                    new OffsetAndMetadata(
                            offset.offset(), OffsetMetadata.withPlacement(offset.metadata(), local.placement())));
            fetched.put(input, offset.offset());
        }
        requestChangelogEnds();
    }

    private void requestChangelogEnds() {
        changelogEnds = app.endOffsets(app.ownChangelogs(local.id), new ListOffsetsOptions());
    }

    void add(ConsumerRecords<byte[], byte[]> records) {
        for (TopicPartition input : inputs) {
            var batch = records.records(input);
            if (!batch.isEmpty()) {
                local.core().add(input, batch);
                fetched.put(input, batch.get(batch.size() - 1).offset() + 1);
            }
            OffsetAndMetadata next = records.nextOffsets().get(input);
            if (next != null) {
                fetched.put(input, next.offset());
                changed = true;
                consumer.currentLag(input).ifPresent(lag -> ends.put(input, next.offset() + lag));
            }
        }
    }

    void throttle() {
        int limit = app.config.getInt(StreamsConfig.BUFFERED_RECORDS_PER_PARTITION_CONFIG);
        Set<TopicPartition> paused = consumer.paused();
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

    /** Processes buffered records until the deadline, and returns their number. */
    int process(long deadlineMs) {
        if (handover.isEmpty() || inputs.stream().allMatch(input -> local.core().buffered(input) == 0)) {
            return processBatch(deadlineMs);
        }
        busySinceMs = app.time.milliseconds();
        try {
            return handover.get().run(() -> processBatch(deadlineMs));
        } finally {
            busySinceMs = -1;
        }
    }

    /** How long the host's driver has worked on the current batch. */
    long busyMs() {
        long sinceMs = busySinceMs;
        return sinceMs < 0 ? 0 : app.time.milliseconds() - sinceMs;
    }

    long lag() {
        return committed.entrySet().stream()
                .mapToLong(input -> Math.max(
                        0,
                        ends.getOrDefault(input.getKey(), 0L) - input.getValue().offset()))
                .sum();
    }

    void stopDriver() {
        handover.ifPresent(Handover::stop);
    }

    private int processBatch(long deadlineMs) {
        Task core = local.core();
        int count = 0;
        idledInputs = 0;
        while (mayProcess() && core.process()) {
            count++;
            core.punctuateStreamTime();
            if (core.commitRequested() || app.time.milliseconds() >= deadlineMs) {
                break;
            }
        }
        changed |= count > 0;
        return count;
    }

    /** Waits for an empty input that has, or may soon have, an earlier record. */
    private boolean mayProcess() {
        if (inputs.size() == 1) {
            return true;
        }
        int empty = 0;
        for (TopicPartition input : inputs) {
            empty += local.core().buffered(input) == 0 ? 1 : 0;
        }
        if (maxIdleMs < 0 || empty == 0 || empty == inputs.size()) {
            idleSince = -1;
            return true;
        }
        if (empty != idledInputs && !idledEnough()) {
            return false;
        }
        idledInputs = empty;
        local.core().meters().enforced.record();
        return true;
    }

    private boolean idledEnough() {
        if (inputs.stream()
                .anyMatch(input -> local.core().buffered(input) == 0
                        && consumer.currentLag(input).orElse(1) > 0)) {
            return false;
        }
        long nowMs = app.time.milliseconds();
        if (idleSince < 0 || idleSince > nowMs) {
            idleSince = nowMs;
        }
        return nowMs - idleSince >= maxIdleMs;
    }

    /** Call right after a commit. Buffered records are discarded, so they no longer count as fetched. */
    void stop() {
        fetched.putAll(committedOffsets());
        local.core().stop();
    }

    boolean changed() {
        return changed;
    }

    /** One offset for every input, so that even a transaction of punctuation results is fenced by the group. */
    Map<TopicPartition, OffsetAndMetadata> offsets() {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(committed);
        offsets.putAll(local.core().offsets());
        offsets.replaceAll((input, offset) -> local.core().buffered(input) > 0
                ? offset
                : new OffsetAndMetadata(Objects.requireNonNull(fetched.get(input)), offset.metadata()));
        return offsets;
    }

    void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        committed.replaceAll(offsets::getOrDefault);
        committed.forEach((input, offset) -> local.positions.replace(input, offset.offset()));
        changed = false;
    }

    @Override
    public TaskId taskId() {
        return local.id;
    }

    @Override
    public Set<TopicPartition> topicPartitions() {
        return Collections.unmodifiableSet(inputs);
    }

    @Override
    public Map<TopicPartition, Long> committedOffsets() {
        return committed.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    @Override
    public Map<TopicPartition, Long> endOffsets() {
        return Map.copyOf(ends);
    }

    @Override
    public Optional<Long> timeCurrentIdlingStarted() {
        return Optional.of(idleSince).filter(since -> since >= 0);
    }
}
