package io.ottla.streams.runtime.restore;

import io.ottla.streams.metrics.TaskMetrics;
import io.ottla.streams.runtime.Instance;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.streams.errors.TaskCorruptedException;
import org.apache.kafka.streams.processor.StandbyUpdateListener;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.WindowStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads changelogs into stores: up to given ends for an active task, and without end for a standby. Not thread-safe. */
final class ChangelogReader {
    private static final Logger LOG = LoggerFactory.getLogger(ChangelogReader.class);
    private static final long ENDLESS = Long.MAX_VALUE;

    /** One changelog that is being read. */
    private static final class Reading {
        final LocalTask task;
        final TopicPartition changelog;
        final String store;
        final long end;

        /** Whether a standby follows an input, where it must stop at the committed offset. */
        final boolean limited;

        /** Whether a standby must learn from the commits which windows to keep. */
        final boolean windowed;

        long count;

        Reading(LocalTask task, TopicPartition changelog, long end, boolean limited) {
            this.task = task;
            this.changelog = changelog;
            this.end = end;
            this.limited = limited;
            store = Objects.requireNonNull(task.changelogs().get(changelog));
            StateStore target = task.core().stores().get(store);
            windowed = standby() && (target instanceof WindowStore<?, ?> || target instanceof SessionStore<?, ?>);
        }

        boolean standby() {
            return end == ENDLESS;
        }

        long position() {
            return task.position(changelog);
        }
    }

    private final Map<TopicPartition, Reading> readings = new HashMap<>();
    private final Instance app;
    private final RestoreListeners listeners;
    private final Consumer<byte[], byte[]> consumer;
    private final StandbyLimits limits;
    private final ChangelogLags lags;

    /** Takes over the consumer's assignment. The caller closes the consumer. */
    ChangelogReader(Instance app, RestoreListeners listeners, Consumer<byte[], byte[]> consumer) {
        this.app = app;
        this.listeners = listeners;
        this.consumer = consumer;
        limits = new StandbyLimits(app);
        lags = new ChangelogLags(app.time(), consumer::currentLag);
    }

    /** Keeps a standby up to date. */
    void follow(LocalTask task) {
        List<TopicPartition> inputs = app.sourceChangelogs(task.id());
        limits.forget();
        task.changelogs()
                .keySet()
                .forEach(changelog -> add(new Reading(task, changelog, ENDLESS, inputs.contains(changelog))));
    }

    /** Begins to read each changelog up to its end. Throws {@link TaskCorruptedException} if a store is ahead of it. */
    void restore(LocalTask task, Map<TopicPartition, Long> ends) {
        ends.forEach((changelog, end) -> add(new Reading(task, changelog, end, false)));
        for (TopicPartition changelog : ends.keySet()) {
            finishAtEnd(Objects.requireNonNull(readings.get(changelog)));
        }
    }

    private void add(Reading reading) {
        long from = reading.position();
        if (from > reading.end) {
            LOG.warn(
                    "Task {} is restored anew: its files reach offset {} of {}, which ends at {}",
                    reading.task.id(),
                    from,
                    reading.changelog,
                    reading.end);
            reading.task.foundAhead();
            throw new TaskCorruptedException(Set.of(reading.task.id()));
        }
        readings.put(reading.changelog, reading);
        consumer.assign(Set.copyOf(readings.keySet()));
        if (from == 0) {
            consumer.seekToBeginning(Set.of(reading.changelog));
        } else {
            consumer.seek(reading.changelog, from);
        }
        if (reading.standby()) {
            listeners.tellStandby(reading.store, to -> to.onUpdateStart(reading.changelog, reading.store, from));
        } else {
            listeners.tellRestore(
                    reading.store, to -> to.onRestoreStart(reading.changelog, reading.store, from, reading.end));
        }
    }

    void remove(LocalTask task, StandbyUpdateListener.SuspendReason reason) {
        for (TopicPartition changelog : task.changelogs().keySet()) {
            Reading reading = readings.get(changelog);
            if (reading == null) {
                continue;
            }
            long end = knownEnd(reading);
            drop(reading);
            if (reading.standby()) {
                listeners.tellStandby(
                        reading.store,
                        to -> to.onUpdateSuspended(changelog, reading.store, reading.position() - 1, end, reason));
            } else {
                listeners.tellRestore(
                        reading.store, to -> to.onRestoreSuspended(changelog, reading.store, reading.count));
            }
        }
    }

    /** Forgets all tasks without a call to a listener. */
    void clear() {
        List.copyOf(readings.values()).forEach(this::drop);
    }

    private void drop(Reading reading) {
        readings.remove(reading.changelog);
        lags.forget(reading.changelog);
        consumer.assign(Set.copyOf(readings.keySet()));
    }

    private long knownEnd(Reading reading) {
        return reading.position() + lags.of(reading.changelog).orElse(0);
    }

    /** Whether no changelog of the task is being read. */
    boolean finished(LocalTask task) {
        return Collections.disjoint(readings.keySet(), task.changelogs().keySet());
    }

    /** The offsets that the task's stores lack. It is at least {@link LocalTask#UNKNOWN_LAG} while an end is unknown. */
    long lag(LocalTask task) {
        long sum = 0;
        for (TopicPartition changelog : task.changelogs().keySet()) {
            Reading reading = readings.get(changelog);
            sum += reading == null ? 0 : lag(reading);
        }
        return sum;
    }

    private long lag(Reading reading) {
        if (!reading.standby()) {
            return reading.end - reading.position();
        }
        return reading.limited
                ? limits.lag(reading.changelog, reading.position())
                : lags.of(reading.changelog).orElse(LocalTask.UNKNOWN_LAG);
    }

    ConsumerRecords<byte[], byte[]> fetch(Duration wait) {
        if (readings.isEmpty()) {
            return ConsumerRecords.empty();
        }
        followCommits();
        pauseStandbys();
        try {
            return consumer.poll(wait);
        } catch (InvalidOffsetException e) {
            LOG.warn(
                    "The tasks of {} drop their files, which do not fit those changelogs: {}",
                    e.partitions(),
                    e.getMessage());
            throw new TaskCorruptedException(
                    e.partitions().stream()
                            .map(changelog -> Objects.requireNonNull(readings.get(changelog))
                                    .task
                                    .id())
                            .collect(Collectors.toSet()),
                    e);
        }
    }

    private void followCommits() {
        if (readings.values().stream().anyMatch(reading -> reading.limited || reading.windowed) && limits.update()) {
            readings.values().stream()
                    .filter(reading -> reading.windowed)
                    .map(reading -> reading.task)
                    .distinct()
                    .forEach(task -> task.core().keepWindowsFor(limits.commitsOf(task)));
        }
    }

    /** Standbys wait while an active task restores, because processing waits for that. */
    private void pauseStandbys() {
        boolean restoring = readings.values().stream().anyMatch(reading -> !reading.standby());
        Set<TopicPartition> paused = consumer.paused();
        for (Reading reading : readings.values()) {
            boolean wait = (reading.standby() && restoring)
                    || (reading.windowed && !limits.known())
                    || (reading.limited && reading.position() >= limits.limit(reading.changelog));
            if (wait && !paused.contains(reading.changelog)) {
                consumer.pause(Set.of(reading.changelog));
            } else if (!wait && paused.contains(reading.changelog)) {
                consumer.resume(Set.of(reading.changelog));
            }
        }
    }

    int apply(ConsumerRecords<byte[], byte[]> records) {
        for (Reading reading : List.copyOf(readings.values())) {
            apply(reading, records.records(reading.changelog));
        }
        return records.count();
    }

    private void apply(Reading reading, List<ConsumerRecord<byte[], byte[]>> fetched) {
        long limit = reading.limited ? limits.limit(reading.changelog) : reading.end;
        var records = fetched.stream()
                .filter(record -> record.offset() < limit && record.key() != null)
                .toList();
        if (!records.isEmpty()) {
            reading.task.core().restore(reading.store, records);
            report(reading, records.get(records.size() - 1).offset(), records.size());
        }
        long reached = Math.min(limit, consumerPosition(reading.changelog));
        reading.task.setPosition(reading.changelog, Math.max(reading.position(), reached));
        if (reading.limited) {
            fetched.stream()
                    .filter(record -> record.offset() >= limit)
                    .findFirst()
                    .ifPresent(record -> consumer.seek(reading.changelog, record.offset()));
        }
        finishAtEnd(reading);
    }

    private void report(Reading reading, long last, int count) {
        LocalTask task = reading.task;
        lags.forget(reading.changelog);
        task.setPosition(reading.changelog, last + 1);
        reading.count += count;
        TaskMetrics meters = task.core().meters();
        if (reading.standby()) {
            meters.updated.record(count);
            listeners.tellStandby(
                    reading.store,
                    to -> to.onBatchLoaded(
                            reading.changelog, reading.store, task.id(), last, count, knownEnd(reading)));
        } else {
            meters.restored.record(count);
            listeners.tellRestore(
                    reading.store, to -> to.onBatchRestored(reading.changelog, reading.store, last, count));
        }
    }

    private void finishAtEnd(Reading reading) {
        if (reading.standby()) {
            return;
        }
        reading.task.core().meters().restoreRemaining.set(lag(reading.task));
        if (reading.position() >= reading.end) {
            drop(reading);
            listeners.tellRestore(
                    reading.store, to -> to.onRestoreEnd(reading.changelog, reading.store, reading.count));
        }
    }

    /** Also passes transaction markers and aborted records. It is 0 while unknown. */
    private long consumerPosition(TopicPartition changelog) {
        try {
            return consumer.position(changelog, Duration.ZERO);
        } catch (TimeoutException e) {
            return 0;
        }
    }
}
