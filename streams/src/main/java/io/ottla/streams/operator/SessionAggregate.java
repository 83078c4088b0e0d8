package io.ottla.streams.operator;

import io.ottla.streams.store.Cursor;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Window;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.ValueAndTimestamp;

/**
 * Aggregates in sessions.
 *
 * <p>A record merges all sessions of its key within the gap into one, and deletes them. It is dropped if even the merged
 * session has closed, which is when stream time is more than gap and grace period past its end.
 */
public final class SessionAggregate extends WindowAggregate {
    private final long gap;

    /** Sessions that end before this time had their final result from a time that a restart has taken back. */
    private final long finalBefore;

    private final SessionStore<Object, Object> sessions;

    /** Emits final results or updates, as its role says. */
    @SuppressWarnings("unchecked") // The DSL has built the store for this operator.
    public SessionAggregate(TableWriter out, Fold fold, AggregateRole role, SessionWindows windows) {
        super(out, fold, role, 0, windows.gracePeriodMs() + windows.inactivityGap());
        gap = windows.inactivityGap();
        finalBefore = role.finalResults() ? clock.fellBackTo() - windows.gracePeriodMs() - gap : -1;
        sessions = (SessionStore<Object, Object>) store;
    }

    @Override
    void add(Record<Object, Object> record, long closeTime) {
        long start = record.timestamp();
        long end = start;
        Object sum = fold.initial();
        var near = byEnd(sessions.findSessions(record.key(), start - gap, start + gap));
        near.removeIf(row -> row.key.window().end() < finalBefore);
        for (var row : near) {
            if (!out.context.task().keepsUncommittedWrites() || !isMerged(row.key.window(), near)) {
                sum = Objects.requireNonNull(fold.merger()).apply(record.key(), sum, out.format.valueOf(row.value));
            }
            start = Math.min(start, row.key.window().start());
            end = Math.max(end, row.key.window().end());
        }
        if (out.context.drop(end < closeTime, "its window has closed")) {
            return;
        }
        out.hold.writes(end);
        // Session updates carry no headers, as in Kafka Streams.
        Record<Object, Object> bare = record.withHeaders(new RecordHeaders());
        if (start != end) {
            for (var row : near) {
                sessions.remove(row.key);
                updated(
                        bare,
                        row.key.window(),
                        null,
                        out.format.valueOf(row.value),
                        row.key.window().end());
            }
        }
        sum = fold.add(record, sum);
        Window window = new SessionWindow(start, end);
        sessions.put(new Windowed<>(record.key(), window), out.format.wrap(sum, end, null));
        updated(bare, window, sum, null, end);
    }

    /** A crash can leave a session beside the one that it was merged into, which has its records. */
    private static boolean isMerged(Window window, List<KeyValue<Windowed<Object>, Object>> sessions) {
        for (var row : sessions) {
            Window other = row.key.window();
            if (!other.equals(window) && other.start() <= window.start() && window.end() <= other.end()) {
                return true;
            }
        }
        return false;
    }

    @Override
    long firstOpen(long closeTime) {
        return closeTime;
    }

    @Override
    KeyValueIterator<Windowed<Object>, ValueAndTimestamp<Object>> read(long from, long to) {
        return Cursor.map(
                sessions.findSessions(from, to),
                (key, row) -> KeyValue.pair(
                        key,
                        ValueAndTimestamp.makeAllowNullable(
                                out.format.valueOf(row), key.window().end())));
    }
}
