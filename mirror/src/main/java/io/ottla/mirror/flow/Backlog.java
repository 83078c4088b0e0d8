package io.ottla.mirror.flow;

import static java.util.Objects.requireNonNull;

import io.ottla.parts.stall.Stall;
import io.ottla.parts.stall.StallRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * What the tasks of one process have not copied yet, and whether that stands still. It outlives streams and failed tasks.
 * Times are wall times in ms. Thread-safe.
 */
final class Backlog {
    private static final long UNKNOWN = -1;

    /** No answer that is older shows a lag of 0. */
    private static final long LEAST_FRESH_MS = 5_000;

    /** Tasks ask for the source's ends every two seconds. An older answer than this says nothing about the lag. */
    private final long freshMs;

    private final long limitMs;
    private final Map<TopicPartition, Partition> partitions = new HashMap<>();
    private final Map<String, Task> tasks = new HashMap<>();

    /** The lag of one partition, in source offsets and as the age of the record that the copy has reached. */
    record Lag(long records, double seconds) {}

    private static final class Task {
        final StallRule rule = new StallRule();
        long plannedMs = UNKNOWN;
        long workedMs;
        String waitsFor = "has not started";
    }

    private static final class Partition {
        final StallRule rule = new StallRule();
        String task = "";
        long end = UNKNOWN;
        /** Everything before this offset is committed. */
        long copied = UNKNOWN;
        /** The offset after the last record that was read. */
        long handedOut;
        /** The reader's position, which also passes markers and aborted records. */
        long position;
        /** A retry passes the same markers again, which is no progress. */
        long furthest;

        long seenMs;
        long timestampMs;

        long next() {
            return copied >= handedOut ? position : copied;
        }

        long lag() {
            return end == UNKNOWN || (copied == UNKNOWN && end > 0) ? UNKNOWN : Math.max(0, end - next());
        }

        void judge(long nowMs) {
            if (lag() == 0) {
                rule.idle();
                timestampMs = 0;
            } else {
                rule.waiting(nowMs);
                timestampMs = timestampMs > 0 ? timestampMs : nowMs;
            }
        }
    }

    Backlog(long limitMs) {
        this.limitMs = limitMs;
        freshMs = Math.max(LEAST_FRESH_MS, Math.min(10_000, limitMs));
    }

    /** Adds a task. Until it works, it is unknown whether it has work. */
    synchronized void expect(String task, long nowMs) {
        tasks.computeIfAbsent(task, _ -> new Task()).workedMs = nowMs;
    }

    /** Says what a task is about to wait for, such as "waits for east". */
    synchronized void waits(String task, String waitsFor) {
        task(task).waitsFor = waitsFor;
    }

    /** The task has just committed records, or its stream runs and has nothing to copy. */
    synchronized void works(String task, long nowMs) {
        task(task).workedMs = nowMs;
        task(task).rule.idle();
    }

    /** Sets the partitions of a task, and returns those that have left this process. */
    synchronized List<TopicPartition> own(String task, Set<TopicPartition> owned, long nowMs) {
        task(task).plannedMs = nowMs;
        List<TopicPartition> gone = partitions.entrySet().stream()
                .filter(entry -> entry.getValue().task.equals(task) && !owned.contains(entry.getKey()))
                .map(Map.Entry::getKey)
                .toList();
        gone.forEach(partitions::remove);
        for (TopicPartition partition : owned) {
            Partition state = partitions.computeIfAbsent(partition, _ -> new Partition());
            state.task = task;
            if (state.end == UNKNOWN) {
                state.rule.waiting(nowMs);
            }
        }
        return gone;
    }

    /** The source's high watermark. */
    synchronized void ends(TopicPartition partition, long end, long nowMs) {
        Partition state = partitions.get(partition);
        if (state != null) {
            state.end = end;
            state.seenMs = nowMs;
            state.judge(nowMs);
        }
    }

    /** A stream begins at this offset. */
    synchronized void starts(TopicPartition partition, long offset, long nowMs) {
        Partition state = partitions.get(partition);
        if (state != null) {
            state.copied = offset;
            state.handedOut = offset;
            state.position = offset;
            state.judge(nowMs);
        }
    }

    /** The reader has reached the position. The records may be none. */
    synchronized void read(
            TopicPartition partition,
            List<ConsumerRecord<byte[], byte[]>> records,
            long position,
            long unread,
            long nowMs) {
        Partition state = partitions.get(partition);
        if (state == null) {
            return;
        }
        if (state.copied >= state.handedOut) {
            state.copied = records.isEmpty() ? position : records.get(0).offset();
            if (!records.isEmpty()) {
                state.timestampMs = records.get(0).timestamp();
            } else if (position > state.furthest) {
                state.furthest = position;
                state.rule.progressed(nowMs);
            }
        }
        if (!records.isEmpty()) {
            state.handedOut = records.get(records.size() - 1).offset() + 1;
        } else if (state.copied == position) {
            state.handedOut = position;
        }
        state.position = position;
        state.end = Math.max(state.end, position + unread);
        state.judge(nowMs);
    }

    /** Everything up to this record is committed. */
    synchronized void copied(TopicPartition partition, ConsumerRecord<byte[], byte[]> last, long nowMs) {
        Partition state = partitions.get(partition);
        if (state != null) {
            state.copied = last.offset() + 1;
            state.furthest = state.copied;
            state.timestampMs = last.timestamp();
            state.seenMs = nowMs;
            state.rule.progressed(nowMs);
            state.judge(nowMs);
            task(state.task).plannedMs = nowMs;
            works(state.task, nowMs);
        }
    }

    /** Empty if the source has not answered lately, or if it is unknown where copying stands. */
    synchronized Optional<Lag> lag(TopicPartition partition, long nowMs) {
        Partition state = partitions.get(partition);
        if (state == null
                || state.lag() == UNKNOWN
                || nowMs - state.seenMs > (state.lag() == 0 ? LEAST_FRESH_MS : freshMs)) {
            return Optional.empty();
        }
        long ageMs = state.lag() == 0 ? 0 : Math.max(0, nowMs - state.timestampMs);
        return Optional.of(new Lag(state.lag(), (double) ageMs / 1000));
    }

    /** The sum over all partitions; empty if one of them, or the share of a task, is unknown. */
    synchronized OptionalLong lag(long nowMs) {
        if (tasks.values().stream().anyMatch(task -> task.plannedMs == UNKNOWN || nowMs - task.plannedMs > freshMs)) {
            return OptionalLong.empty();
        }
        long sum = 0;
        for (TopicPartition partition : partitions.keySet()) {
            Optional<Lag> lag = lag(partition, nowMs);
            if (lag.isEmpty()) {
                return OptionalLong.empty();
            }
            sum += lag.get().records();
        }
        return OptionalLong.of(sum);
    }

    synchronized boolean isCaughtUp(TopicPartition partition, long nowMs) {
        return lag(partition, nowMs).filter(lag -> lag.records() == 0).isPresent();
    }

    synchronized Set<TopicPartition> partitions() {
        return Set.copyOf(partitions.keySet());
    }

    /** The next offset to copy of a partition that has been stalled with a known lag; else empty. */
    synchronized OptionalLong stalledAt(TopicPartition partition, long nowMs) {
        Partition state = partitions.get(partition);
        return state != null
                        && state.lag() > 0
                        && state.rule.stall(nowMs, limitMs, "").isPresent()
                ? OptionalLong.of(state.next())
                : OptionalLong.empty();
    }

    /** The oldest stall. One that a problem explains goes before the others. */
    synchronized Optional<Stall> stall(Map<String, String> problems, long nowMs) {
        List<Stall> explained = new ArrayList<>();
        List<Stall> others = new ArrayList<>();
        tasks.forEach((name, task) -> {
            if (nowMs - task.workedMs > freshMs) {
                task.rule.waiting(task.workedMs);
            }
            Optional<String> problem = first(problems, List.of(name));
            task.rule
                    .stall(nowMs, limitMs, problem.orElse(name + " " + task.waitsFor))
                    .ifPresent((problem.isPresent() ? explained : others)::add);
        });
        partitions.forEach((partition, state) -> {
            boolean unknown = nowMs - state.seenMs > freshMs;
            if (unknown && state.seenMs > 0) {
                state.rule.waiting(state.seenMs);
            }
            state.rule.stall(nowMs, limitMs, "").ifPresent(stall -> {
                List<String> subjects = new ArrayList<>(subjects(partition));
                subjects.addAll(List.of("topic " + partition.topic(), state.task, "topics"));
                Optional<String> problem = first(problems, subjects);
                String waitsFor = unknown
                        ? "the end of " + partition + " is unknown: " + state.task + " " + task(state.task).waitsFor
                        : partition + " has records that wait for the source or the target";
                (problem.isPresent() ? explained : others).add(new Stall(stall.sinceMs(), problem.orElse(waitsFor)));
            });
        });
        return (explained.isEmpty() ? others : explained).stream().min(Comparator.comparingLong(Stall::sinceMs));
    }

    /** The subjects of the problems that hold up one partition. */
    static List<String> subjects(TopicPartition partition) {
        return List.of("partition " + partition, "leader of " + partition, "transaction in " + partition);
    }

    private static Optional<String> first(Map<String, String> problems, List<String> subjects) {
        return subjects.stream()
                .filter(problems::containsKey)
                .findFirst()
                .map(subject -> subject + ": " + problems.get(subject));
    }

    private Task task(String name) {
        return requireNonNull(tasks.get(name), name);
    }
}
