package io.ottla.coordinators.delivery.state;

import io.ottla.limits.conventions.KeyWaits;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished jobs of each key, in their order (safety rule G7). It is not stored: a new leader reads the keys from the log again.
 *
 * <p>A job leaves its line when its end is stored. Otherwise the next leader could deliver it after its successor.
 */
final class KeyOrder {
    /** Of a longer key, a line keeps so many bytes and a hash. Two keys that agree in both only wait for each other. */
    private static final int KEPT_KEY_BYTES = KeyWaits.NAMED_BYTES;

    private static final int JOB_BYTES = 100;
    private static final int LINE_BYTES = 200;

    private final NavigableMap<Long, Job> jobs = new TreeMap<>();
    private final Map<ByteBuffer, Line> lines = new HashMap<>();
    private final Deque<Ending> endings = new ArrayDeque<>();
    private long end;

    /** These offsets were finished by the change of this number. */
    private record Ending(long first, long last, long change) {}

    private static final class Line {
        final byte[] key;

        @Nullable
        Job first;

        @Nullable
        Job last;

        int size;

        Line(byte[] key) {
            this.key = key;
        }
    }

    private static final class Job {
        final long offset;
        final Line line;

        @Nullable
        Job before;

        @Nullable
        Job after;

        Job(long offset, Line line) {
            this.offset = offset;
            this.line = line;
        }
    }

    /** It knows the keys of all unfinished jobs below this offset. */
    long end() {
        return end;
    }

    void knowsBelow(long offset) {
        end = Math.max(end, offset);
    }

    /** Adds a job behind all others. */
    void add(long offset, byte[] key) {
        byte[] kept = kept(key);
        Line line = lines.computeIfAbsent(ByteBuffer.wrap(kept), _ -> new Line(kept));
        Job job = new Job(offset, line);
        job.before = line.last;
        if (line.last == null) {
            line.first = job;
        } else {
            line.last.after = job;
        }
        line.last = job;
        line.size++;
        jobs.put(offset, job);
    }

    private static byte[] kept(byte[] key) {
        if (key.length <= KEPT_KEY_BYTES) {
            return key;
        }
        byte[] kept = Arrays.copyOf(key, KEPT_KEY_BYTES + Integer.BYTES);
        ByteBuffer.wrap(kept).putInt(KEPT_KEY_BYTES, Utils.murmur2(key));
        return kept;
    }

    /** How many jobs wait for an earlier one. */
    int waiting() {
        return jobs.size() - lines.size();
    }

    /** The first of these offsets whose job waits; {@code last + 1} if none does. */
    long firstWaiting(long first, long last) {
        for (Job job : jobs.tailMap(first, true).values()) {
            if (job.offset > last) {
                break;
            }
            if (job.before != null) {
                return job.offset;
            }
        }
        return last + 1;
    }

    /** These offsets are finished, by the change of this number. */
    void finished(long first, long last, long change) {
        Long any = jobs.ceilingKey(first);
        if (any != null && any <= last) {
            endings.add(new Ending(first, last, change));
        }
    }

    /** So many changes are stored. {@code freed} gets the offset of each job that waits no longer. */
    void stored(long changes, LongConsumer freed) {
        List<Job> heads = new ArrayList<>();
        while (!endings.isEmpty() && endings.element().change() <= changes) {
            Ending ending = endings.remove();
            for (Iterator<Job> ended = jobs.subMap(ending.first(), true, ending.last(), true)
                            .values()
                            .iterator();
                    ended.hasNext(); ) {
                Job job = ended.next();
                ended.remove();
                unlink(job);
                if (job.before == null && job.after != null) {
                    heads.add(job.after);
                }
            }
        }
        heads.forEach(job -> freed.accept(job.offset));
    }

    private void unlink(Job job) {
        Line line = job.line;
        if (job.before == null) {
            line.first = job.after;
        } else {
            job.before.after = job.after;
        }
        if (job.after == null) {
            line.last = job.before;
        } else {
            job.after.before = job.before;
        }
        if (--line.size == 0) {
            lines.remove(ByteBuffer.wrap(line.key));
        }
    }

    /** What it takes on the heap. */
    long bytes() {
        return (long) JOB_BYTES * jobs.size() + (long) LINE_BYTES * lines.size();
    }

    KeyWaits waits() {
        return new KeyWaits(
                waiting(),
                lines.values().stream()
                        .filter(line -> line.size > 1)
                        .sorted(Comparator.comparingInt((Line line) -> -line.size)
                                .thenComparingLong(KeyOrder::head))
                        .limit(KeyWaits.MAX_KEYS)
                        .map(line -> new KeyWaits.Key(KeyWaits.name(line.key), line.size - 1L, head(line)))
                        .toList());
    }

    private static long head(Line line) {
        return Objects.requireNonNull(line.first).offset;
    }
}
