package io.ottla.streams.operator;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.internals.TimeWindow;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates in sliding windows (KIP-450).
 *
 * <p>Each record has a left window that ends at it and a right window that starts just after it. A window exists only
 * while it contains a record. Its stored timestamp is that of its latest record, which is how neighbours are found.
 */
public final class SlidingAggregate extends WindowAggregate {
    private final long size;

    /** Emits final results or updates, as its role says. */
    public SlidingAggregate(TableWriter out, Fold fold, AggregateRole role, SlidingWindows windows) {
        super(out, fold, role, windows.timeDifferenceMs(), windows.gracePeriodMs());
        size = windows.timeDifferenceMs();
    }

    @Override
    public void accept(Record<Object, Object> record) {
        if (!out.context.drop(record.value() == null, "its value is null")) {
            super.accept(record);
        }
    }

    @Override
    void add(Record<Object, Object> record, long closeTime) {
        long time = record.timestamp();
        if (out.context.drop(time + size < closeTime, "its window has closed")) {
            return;
        }
        NavigableMap<Long, ValueAndTimestamp<Object>> near = new TreeMap<>();
        try (var found = windowStore().fetch(record.key(), Math.max(0, time - 2 * size), time + 1)) {
            found.forEachRemaining(row -> near.put(row.key, stamped(row.value)));
        }
        ValueAndTimestamp<Object> later = laterRecords(record, near);
        boolean mayBeReplayed = out.context.task().keepsUncommittedWrites() && out.hold.mayHaveSeen(time);
        if (mayBeReplayed) {
            repeatRight(record, near.get(time + 1));
        }
        if (time < size) {
            addEarly(record, near, later, closeTime);
            return;
        }
        long leftStart = time - size;
        addToContaining(record, near.subMap(leftStart, true, time, true).descendingMap(), closeTime);
        var left = near.get(leftStart);
        boolean repeatsTimestamp = left != null && left.timestamp() >= time;
        // A kill can leave the left window of a record without the others that it had opened.
        if (repeatsTimestamp && !mayBeReplayed) {
            return;
        }
        var before = near.lowerEntry(leftStart) == null ? near.floorEntry(leftStart) : near.lowerEntry(leftStart);
        ValueAndTimestamp<Object> previous = before == null ? null : before.getValue();
        if (previous != null && previous.timestamp() < time && previous.timestamp() + 1 + size >= time) {
            openRightOfPrevious(record, previous, near, closeTime);
        }
        if (left == null) {
            openLeft(record, previous, closeTime);
        }
        openRight(record, later);
    }

    private void addToContaining(
            Record<Object, Object> record, Map<Long, ValueAndTimestamp<Object>> containing, long closeTime) {
        containing.forEach((start, row) -> addTo(record, start, row, closeTime));
    }

    /** The record is the first in the right window of the previous record, unless that window exists. */
    private void openRightOfPrevious(
            Record<Object, Object> record,
            ValueAndTimestamp<Object> previous,
            NavigableMap<Long, ValueAndTimestamp<Object>> near,
            long closeTime) {
        if (!near.containsKey(previous.timestamp() + 1)) {
            addTo(record, previous.timestamp() + 1, null, closeTime);
        }
    }

    /** The left window starts from the aggregate of the earlier records, if they lie in it. */
    private void openLeft(Record<Object, Object> record, @Nullable ValueAndTimestamp<Object> previous, long closeTime) {
        long start = record.timestamp() - size;
        addTo(record, start, previous != null && previous.timestamp() >= start ? previous : null, closeTime);
    }
    /** Records before the first full window share the window that starts at zero. */
    private void addEarly(
            Record<Object, Object> record,
            NavigableMap<Long, ValueAndTimestamp<Object>> near,
            @Nullable ValueAndTimestamp<Object> later,
            long closeTime) {
        var first = near.get(0L);
        addToContaining(record, near.subMap(0L, false, record.timestamp(), true), closeTime);
        openRight(record, later);
        if (first != null && first.timestamp() < record.timestamp()) {
            openRightOfPrevious(record, first, near, closeTime);
        }
        addTo(record, 0, first, closeTime);
    }

    /** The aggregate of the later records of a record's right window. It is read again, since an aggregator may change its argument. */
    private @Nullable ValueAndTimestamp<Object> laterRecords(
            Record<Object, Object> record, NavigableMap<Long, ValueAndTimestamp<Object>> near) {
        var last = near.lastEntry();
        if (last == null
                || last.getKey() > record.timestamp()
                || last.getValue().timestamp() <= record.timestamp()) {
            return null;
        }
        return Objects.requireNonNullElse(stamped(windowStore().fetch(record.key(), last.getKey())), last.getValue());
    }

    /** A record that arrives out of order gets a right window with the later records. */
    private void openRight(Record<Object, Object> record, @Nullable ValueAndTimestamp<Object> later) {
        long start = record.timestamp() + 1;
        if (later != null) {
            put(record, new TimeWindow(start, start + size), later.value(), null, later.timestamp());
        }
    }

    /** A record may have opened its right window before a kill, and the update may be lost. No other record need touch that window. */
    private void repeatRight(Record<Object, Object> record, @Nullable ValueAndTimestamp<Object> row) {
        long start = record.timestamp() + 1;
        if (row != null) {
            put(record, new TimeWindow(start, start + size), row.value(), row.value(), row.timestamp());
        }
    }

    private void addTo(
            Record<Object, Object> record, long start, @Nullable ValueAndTimestamp<Object> row, long closeTime) {
        if (!out.context.drop(start + size < closeTime, "its window has closed")) {
            update(record, new TimeWindow(start, start + size), row);
        }
    }

    @Override
    long firstOpen(long closeTime) {
        return closeTime - size;
    }

    @Override
    boolean triggersEmit(long time, long closeTime) {
        return time >= size && time + size >= closeTime;
    }
}
