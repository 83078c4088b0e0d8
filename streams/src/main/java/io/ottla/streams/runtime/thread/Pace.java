package io.ottla.streams.runtime.thread;

import io.ottla.streams.runtime.Instance;
import io.ottla.streams.topology.Feeders;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;

/**
 * Gives the tasks of one thread their turns. {@link Feeders} have theirs together, in the order of their record times: none leads
 * another with a backlog by more than half the grace. The earliest task of the instance is never held back, so they cannot all wait.
 */
final class Pace {
    /** How long a task processes before the next has its turn. */
    static final long SLICE_MS = 20;

    /** Threads learn of each other's progress only after a round trip to the brokers, so a smaller lead would throttle them. */
    private static final long MIN_LEAD_OF_THREADS_MS = 1000;

    /** One task, or all tasks of the thread that belong to these feeders. */
    record Turn(List<ActiveTask> tasks, @Nullable Feeders feeders) {
        long uncommittedBytes() {
            return tasks.stream()
                    .filter(ActiveTask::running)
                    .mapToLong(ActiveTask::uncommittedBytes)
                    .sum();
        }
    }

    private record Next(ActiveTask task, long time) {}

    private final Instance app;
    private final Backlogs backlogs;
    private final Output output;
    private final String thread;

    /** Null until there are tasks, because the layout of the topology can change before. */
    private @Nullable List<Feeders> allFeeders;

    private boolean waitsForThread;

    /** When the thread got its first assignment, or -1. */
    private long assignedMs = -1;

    Pace(Instance app, Backlogs backlogs, Output output, String thread) {
        this.thread = thread;
        backlogs.joining().add(thread);
        this.app = app;
        this.backlogs = backlogs;
        this.output = output;
    }

    /** Whether a record of this round had to wait for another thread. */
    boolean waitsForThread() {
        return waitsForThread;
    }

    /** Call with each assignment. The other threads then wait for its new tasks, whose files can be slow to open. */
    void expect(Set<TaskId> assigned, Set<TaskId> active) {
        long nowMs = app.time().milliseconds();
        assigned.stream().filter(id -> !active.contains(id)).forEach(id -> backlogs.report(id, -1, nowMs));
        if (assignedMs < 0) {
            assignedMs = nowMs;
            close();
        }
    }

    /** Ends the wait of the other threads for this one's first assignment. */
    void close() {
        backlogs.joining().remove(thread);
    }

    /** Begins a round. Feeders that do not run yet are included, because the others wait for them. */
    List<Turn> turns(Collection<ActiveTask> active) {
        waitsForThread = false;
        if (active.isEmpty()) {
            return List.of();
        }
        if (allFeeders == null) {
            allFeeders = Feeders.of(app.plan());
        }
        List<ActiveTask> others = new ArrayList<>(active);
        List<Turn> turns = new ArrayList<>();
        long nowMs = app.time().milliseconds();
        for (Feeders feeders : allFeeders) {
            List<ActiveTask> own = others.stream()
                    .filter(task ->
                            feeders.subtopologies().contains(task.taskId().subtopology()))
                    .toList();
            if (others.removeAll(own)) {
                turns.add(new Turn(own, feeders));
            }
            if (app.isPaused()) {
                // The threads go on together when the pause ends.
                own.forEach(task -> backlogs.report(task.taskId(), -1, nowMs));
            }
        }
        others.stream().filter(ActiveTask::running).forEach(task -> turns.add(new Turn(List.of(task), null)));
        return turns;
    }

    /** Processes for a slice of time for each task, or until their uncommitted writes have grown by these bytes. Returns the number of records. */
    int process(Turn turn, long room) {
        long nowMs = app.time().milliseconds();
        long deadlineMs = nowMs + SLICE_MS * turn.tasks().size();
        Feeders feeders = turn.feeders();
        if (feeders == null) {
            return turn.tasks().getFirst().process(deadlineMs, room, Backlogs.NONE);
        }
        Set<TaskId> own = turn.tasks().stream().map(ActiveTask::taskId).collect(Collectors.toSet());
        boolean othersJoin = Math.abs(nowMs - assignedMs) < Backlogs.TASK_WAIT_TIMEOUT_MS
                && !backlogs.joining().isEmpty();
        OptionalLong beside = othersJoin
                ? OptionalLong.of(-1)
                : backlogs.beside(own, feeders, nowMs).min();
        long lead = Math.max(MIN_LEAD_OF_THREADS_MS, feeders.graceMs() / 2);
        // Records of the present are no backlog, so that tasks which keep up never wait for each other.
        long present = nowMs - lead;
        int count = merge(
                turn.tasks(),
                feeders.graceMs() / 2,
                plus(beside.orElse(Backlogs.NONE), lead),
                present,
                deadlineMs,
                room);
        report(turn.tasks(), beside.isPresent(), lead, present);
        return count;
    }

    /** The limit is the latest record time that the other threads allow. */
    private int merge(List<ActiveTask> tasks, long lead, long limit, long present, long deadlineMs, long room) {
        Queue<Next> ready = new PriorityQueue<>(Comparator.comparingLong(Next::time));
        long awaited = Backlogs.NONE;
        for (ActiveTask task : tasks) {
            awaited = Math.min(awaited, enqueue(task, ready, present));
        }
        int count = 0;
        long left = room;
        for (Next next = ready.poll(); next != null && next.time() <= plus(awaited, lead); next = ready.poll()) {
            if (next.time() > limit) {
                waitsForThread = true;
                break;
            }
            ActiveTask task = next.task();
            long earliest = ready.isEmpty()
                    ? awaited
                    : Math.min(awaited, ready.element().time());
            long before = task.uncommittedBytes();
            count += task.process(deadlineMs, left, Math.min(limit, plus(earliest, lead)));
            left -= task.uncommittedBytes() - before;
            if (left < 0 || task.local().core().commitRequested() || app.time().milliseconds() >= deadlineMs) {
                break;
            }
            awaited = Math.min(awaited, enqueue(task, ready, present));
        }
        return count;
    }

    /** Queues a task that has a record. Otherwise returns the time at which it waits for more of its backlog. */
    private static long enqueue(ActiveTask task, Queue<Next> ready, long present) {
        OptionalLong time = task.nextTime();
        time.ifPresent(next -> ready.add(new Next(task, next)));
        return time.isPresent() ? Backlogs.NONE : task.awaitedTime(present);
    }

    /** Each thread has its own producer, so an advance counts only once the brokers have the records. Small ones are saved up. */
    private void report(List<ActiveTask> tasks, boolean othersWatch, long lead, long present) {
        boolean delivered = !othersWatch || !output.pending();
        for (ActiveTask task : tasks) {
            long next = task.nextTime().orElseGet(() -> task.awaitedTime(present));
            long time = next < present ? next : Backlogs.NONE;
            long last = backlogs.timeOf(task.taskId());
            if (!delivered && time > plus(last, lead / 2)) {
                output.flush();
                delivered = true;
            }
            backlogs.report(
                    task.taskId(),
                    delivered ? time : Math.min(time, last),
                    app.time().milliseconds());
        }
    }

    private static long plus(long time, long duration) {
        return time > Backlogs.NONE - duration ? Backlogs.NONE : time + duration;
    }
}
