package io.ottla.streams.runtime.thread;

import io.ottla.streams.topology.Feeders;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.apache.kafka.streams.processor.TaskId;

/** Tells the threads of an instance up to which record time the brokers have the output of each task with a backlog. Thread-safe. */
final class Backlogs {
    /** The time of a task without a backlog. */
    static final long NONE = Long.MAX_VALUE;

    /** For so long others wait for a task that starts, that gets no records despite its lag, that has moved, or whose thread is stuck. */
    static final long TASK_WAIT_TIMEOUT_MS = 5000;

    private record Report(long time, long atMs) {}

    /** Has at most one entry for each task of the application. */
    private final Map<TaskId, Report> reports = new ConcurrentHashMap<>();

    /** The threads that have not had an assignment yet. Their tasks are not known. */
    private final Set<String> joining = ConcurrentHashMap.newKeySet();

    Set<String> joining() {
        return joining;
    }

    void report(TaskId task, long time, long nowMs) {
        reports.put(task, new Report(time, nowMs));
    }

    /** The time in a task's last report, or -1. */
    long timeOf(TaskId task) {
        Report last = reports.get(task);
        return last == null ? -1 : last.time();
    }

    /** The times of these feeders' other tasks. */
    LongStream beside(Set<TaskId> own, Feeders feeders, long nowMs) {
        return reports.entrySet().stream()
                .filter(report ->
                        feeders.subtopologies().contains(report.getKey().subtopology())
                                && !own.contains(report.getKey())
                                && Math.abs(nowMs - report.getValue().atMs()) < TASK_WAIT_TIMEOUT_MS)
                .mapToLong(report -> report.getValue().time());
    }
}
