package io.ottla.server.schedule;

import io.ottla.actors.time.Uptime;
import io.ottla.parts.worker.Threads;
import io.ottla.server.schedule.state.Timetable;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;

/** The log of scheduled records with its index, for one leader epoch. Thread-safe: its lock guards both. */
final class Schedule {
    private static final int ENTRIES_PER_MOVE = 4_000;
    private static final long TIMEOUT_MS = 10_000;

    final ScheduleLog log;

    /** Fair, so that a long read does not keep a move or a list out. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private final Timetable timetable = new Timetable(ENTRIES_PER_MOVE);

    Schedule(ScheduleLog log) {
        this.log = log;
    }

    /** Asks or changes the index. */
    <T> T ask(Function<Timetable, T> question) {
        lock.lock();
        try {
            return question.apply(timetable);
        } finally {
            lock.unlock();
        }
    }

    /** Changes the index. */
    void tell(Consumer<Timetable> change) {
        var _ = ask(index -> {
            change.accept(index);
            return true;
        });
    }

    /** Reads about one more MiB, unless it has read up to {@code end}. Returns whether it has read anything. */
    boolean readTowards(long end) {
        return ask(index -> {
            long before = log.position();
            if (before < end) {
                log.readInto(index);
            }
            return log.position() > before;
        });
    }

    /** Reads all that is committed now. */
    void catchUp() {
        long end = log.view().highWatermark();
        while (readTowards(end)) {
            Thread.onSpinWait();
        }
    }

    /** Reads the log up to and with this offset, and waits for it if need be. A deposed leader never gets there. */
    void readThrough(long offset) {
        long deadlineMs = Uptime.ms() + TIMEOUT_MS;
        for (catchUp(); ask(_ -> log.position()) <= offset; catchUp()) {
            if (Uptime.ms() > deadlineMs) {
                throw new KafkaException(
                        "this node's log lacks the offset " + offset + ", which its leader has acknowledged");
            }
            Threads.pause(1);
        }
    }
}
