package io.ottla.streams.runtime;

import io.ottla.streams.metrics.TaskMetrics;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.streams.errors.TaskCorruptedException;
import org.apache.kafka.streams.processor.StandbyUpdateListener;

/** Reads changelogs into stores, one batch between two rounds of processing. */
final class Restorer {
    private static final long ENDLESS = Long.MAX_VALUE;

    private record Reading(LocalTask task, String store, long end, AtomicLong count) {}

    private final Map<TopicPartition, Reading> readings = new HashMap<>();
    /** The inputs that standbys follow. */
    private final Set<TopicPartition> limited = new HashSet<>();

    private final StandbyLimits limits;
    private final ChangelogLags lags;
    private final Instance app;
    private final Consumer<byte[], byte[]> consumer;

    Restorer(Instance app, Consumer<byte[], byte[]> consumer) {
        this.app = app;
        limits = new StandbyLimits(app);
        lags = new ChangelogLags(app.time, consumer::currentLag);
        this.consumer = consumer;
    }

    /** Keeps a standby up to date. */
    void follow(LocalTask task) {
        limited.addAll(app.sourceChangelogs(task.id));
        task.changelogs.keySet().forEach(changelog -> add(task, changelog, ENDLESS));
    }

    void restore(LocalTask task, Map<TopicPartition, Long> ends) {
        ends.forEach((changelog, end) -> add(task, changelog, end));
    }

    private void add(LocalTask task, TopicPartition changelog, long end) {
        long from = task.position(changelog);
        if (from > end) {
            throw new TaskCorruptedException(Set.of(task.id));
        }
        String store = Objects.requireNonNull(task.changelogs.get(changelog));
        readings.put(changelog, new Reading(task, store, end, new AtomicLong()));
        consumer.assign(Set.copyOf(readings.keySet()));
        if (from == 0) {
            consumer.seekToBeginning(Set.of(changelog));
        } else {
            consumer.seek(changelog, from);
        }
        if (end == ENDLESS) {
            app.standbyListener.ifPresent(listener -> listener.onUpdateStart(changelog, store, from));
        } else {
            app.restoreListener.ifPresent(listener -> listener.onRestoreStart(changelog, store, from, end));
        }
    }

    void remove(LocalTask task, StandbyUpdateListener.SuspendReason reason) {
        for (TopicPartition changelog : task.changelogs.keySet()) {
            limited.remove(changelog);
            lags.forget(changelog);
            Reading reading = readings.remove(changelog);
            if (reading == null) {
                continue;
            }
            long end = knownEnd(task, changelog);
            consumer.assign(Set.copyOf(readings.keySet()));
            if (reading.end() == ENDLESS) {
                app.standbyListener.ifPresent(listener -> listener.onUpdateSuspended(
                        changelog, reading.store(), task.position(changelog) - 1, end, reason));
            } else {
                app.restoreListener.ifPresent(listener -> listener.onRestoreSuspended(
                        changelog, reading.store(), reading.count().get()));
            }
        }
    }

    private long knownEnd(LocalTask task, TopicPartition changelog) {
        return task.position(changelog) + consumer.currentLag(changelog).orElse(0);
    }

    boolean finished(LocalTask task) {
        return Collections.disjoint(readings.keySet(), task.changelogs.keySet());
    }

    long lag(LocalTask task) {
        return task.changelogs.keySet().stream()
                .filter(readings::containsKey)
                .mapToLong(changelog -> limited.contains(changelog)
                        ? limits.lag(changelog, task.position(changelog))
                        : lags.of(changelog).orElse(Integer.MAX_VALUE))
                .sum();
    }

    /** Whether a changelog has records left to read. An unknown lag counts as behind. */
    boolean behind() {
        if (readings.isEmpty()) {
            return false;
        }
        Set<TopicPartition> paused = consumer.paused();
        return readings.keySet().stream()
                .filter(changelog -> !paused.contains(changelog))
                .anyMatch(changelog -> lags.of(changelog).orElse(1) > 0);
    }

    /** Returns the number of records read. */
    int poll(Duration wait) {
        if (readings.isEmpty()) {
            return 0;
        }
        pauseAtLimits();
        try {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(wait);
            Map.copyOf(readings).forEach((changelog, reading) -> apply(changelog, reading, records.records(changelog)));
            return records.count();
        } catch (InvalidOffsetException e) {
            throw new TaskCorruptedException(
                    e.partitions().stream()
                            .map(changelog -> Objects.requireNonNull(readings.get(changelog))
                                    .task()
                                    .id)
                            .collect(Collectors.toSet()),
                    e);
        }
    }

    private void pauseAtLimits() {
        for (TopicPartition input : limited) {
            limits.update();
            if (Objects.requireNonNull(readings.get(input)).task().position(input) < limits.limit(input)) {
                consumer.resume(Set.of(input));
            } else {
                consumer.pause(Set.of(input));
            }
        }
    }

    private void apply(TopicPartition changelog, Reading reading, List<ConsumerRecord<byte[], byte[]>> fetched) {
        LocalTask task = reading.task();
        long limit = limited.contains(changelog) ? limits.limit(changelog) : reading.end();
        var records = fetched.stream()
                .filter(record -> record.offset() < limit && record.key() != null)
                .toList();
        if (app.plan.reprocesses(reading.store())) {
            task.core().add(changelog, records);
            while (task.core().buffered(changelog) > 0) {
                task.core().process();
            }
        } else {
            records.forEach(record -> task.core().restore(reading.store(), record));
        }
        if (!records.isEmpty()) {
            lags.forget(changelog);
            long last = records.get(records.size() - 1).offset();
            task.positions.put(changelog, last + 1);
            reading.count().addAndGet(records.size());
            TaskMetrics meters = task.core().meters();
            (reading.end() == ENDLESS ? meters.updated : meters.restored).record(records.size());
            if (reading.end() == ENDLESS) {
                app.standbyListener.ifPresent(listener -> listener.onBatchLoaded(
                        changelog, reading.store(), task.id, last, records.size(), knownEnd(task, changelog)));
            } else {
                app.restoreListener.ifPresent(
                        listener -> listener.onBatchRestored(changelog, reading.store(), last, records.size()));
            }
        }
        task.positions.merge(changelog, Math.min(limit, consumerPosition(changelog)), Math::max);
        if (limited.contains(changelog)) {
            fetched.stream()
                    .filter(record -> record.offset() >= limit)
                    .findFirst()
                    .ifPresent(record -> consumer.seek(changelog, record.offset()));
        }
        if (reading.end() != ENDLESS) {
            task.core().meters().restoreRemaining.set(remaining(task));
        }
        if (task.position(changelog) >= reading.end()) {
            readings.remove(changelog);
            consumer.assign(Set.copyOf(readings.keySet()));
            app.restoreListener.ifPresent(listener -> listener.onRestoreEnd(
                    changelog, reading.store(), reading.count().get()));
        }
    }

    private long remaining(LocalTask task) {
        long offsets = 0;
        for (TopicPartition changelog : task.changelogs.keySet()) {
            Reading reading = readings.get(changelog);
            offsets += reading == null ? 0 : reading.end() - task.position(changelog);
        }
        return offsets;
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
