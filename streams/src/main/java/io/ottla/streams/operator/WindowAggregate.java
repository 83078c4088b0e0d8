package io.ottla.streams.operator;

import io.ottla.streams.store.Cursor;
import io.ottla.streams.store.ExpiryHold;
import io.ottla.streams.task.OperatorTimes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.Window;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.WindowStore;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the time of a windowed aggregation and decides when results are emitted.
 *
 * <p>Updates are emitted at once or from the cache. Final results are searched for at most once in each interval, and
 * the store keeps closed windows until then. They are also emitted before a commit if a restored store would lack them.
 */
abstract class WindowAggregate implements Consumer<Record<Object, Object>> {
    private static final long NEVER = -1;

    final TableWriter out;
    final Fold fold;
    final StateStore store;
    private final long delay;
    private final @Nullable Finals finals;
    final StoreClock clock;
    private final ExpiryHold hold;
    private long streamTime = -1;

    @SuppressWarnings("this-escape") // Finals calls back only once records arrive.
    WindowAggregate(TableWriter out, Fold fold, AggregateRole role, long reach, long delay) {
        this.out = out;
        this.fold = fold;
        this.delay = delay;
        store = Objects.requireNonNull(out.store);
        clock = new StoreClock(
                out.context,
                store,
                role.input(),
                new OperatorTimes.Windows(store.name(), reach, delay, role.finalResults()));
        hold = out.hold;
        finals = role.onClose() ? new Finals() : null;
        if (!role.onClose()) {
            out.context.task().progress().remove(store.name());
        }
    }

    abstract void add(Record<Object, Object> record, long closeTime);

    /** The smallest time by which the store files a window that is still open at this close time. */
    abstract long firstOpen(long closeTime);

    /** Reads the windows that the store files under these times, both included. A built-in store gives them by their end. */
    KeyValueIterator<Windowed<Object>, ValueAndTimestamp<Object>> read(long from, long to) {
        return Cursor.map(windowStore().fetchAll(from, to), (key, row) -> KeyValue.pair(key, stamped(row)));
    }

    /** Whether a record of this time starts a search for closed windows. */
    boolean triggersEmit(long time, long closeTime) {
        return true;
    }

    @Override
    public void accept(Record<Object, Object> record) {
        if (out.context.drop(record.key() == null, "its key is null")) {
            return;
        }
        streamTime = clock.advance(record.timestamp());
        if (finals == null) {
            add(record, streamTime - delay);
        } else {
            finals.accept(record);
        }
    }

    void updated(Record<Object, Object> cause, Window window, @Nullable Object value, @Nullable Object old, long time) {
        if (finals == null) {
            out.announce(cause, new Windowed<>(cause.key(), window), value, old, time, true);
        }
    }

    static <V> List<KeyValue<Windowed<Object>, V>> byEnd(KeyValueIterator<Windowed<Object>, V> found) {
        try (found) {
            List<KeyValue<Windowed<Object>, V>> rows = new ArrayList<>();
            found.forEachRemaining(rows::add);
            rows.sort(Comparator.comparingLong(row -> row.key.window().end()));
            return rows;
        }
    }

    @SuppressWarnings("unchecked") // The DSL has built the store for this operator.
    WindowStore<Object, Object> windowStore() {
        return (WindowStore<Object, Object>) store;
    }

    /** Value and timestamp of what the window store returned. */
    @Nullable
    ValueAndTimestamp<Object> stamped(@Nullable Object row) {
        return TableReader.stamped(out.format, row);
    }

    /** Stores the aggregate of a time window and announces it. */
    void put(Record<Object, Object> cause, Window window, Object value, @Nullable Object old, long time) {
        out.hold.writes(time);
        windowStore().put(cause.key(), out.format.wrap(value, time, null), window.start());
        updated(cause, window, value, old, time);
    }

    /** Adds a record to the aggregate of a time window, or to a new one. */
    void update(Record<Object, Object> record, Window window, @Nullable ValueAndTimestamp<Object> row) {
        Object old = fold.orInitial(TableReader.value(row));
        put(record, window, fold.add(record, fold.orInitial(old)), old, TableReader.later(row, record.timestamp()));
    }

    /** Emits one result for each closed window (KIP-825). The close time of the last search is committed with the offsets. */
    private final class Finals {
        private final OperatorContext context = out.context;
        private final long interval = context.emitInterval("windowed.aggregation");
        private final Sensor emitted = context.nodeMetrics().amounts("window-aggregate-final-emit");
        private final Sensor latency = context.nodeMetrics().spread("window-aggregate-final-emit-latency");
        private @Nullable Record<Object, Object> last;
        private @Nullable RecordContext lastSource;
        private long nextEmit;

        Finals() {
            context.beforeCommit(this::emitOverdue);
            context.task().afterCommit().add(this::letGo);
        }

        void accept(Record<Object, Object> record) {
            if (last == null) {
                keepFrom(emittedUntil());
            }
            last = record;
            lastSource = context.task().recordContext();
            hold.observe(streamTime);
            add(record, streamTime - delay);
            long now = context.api().currentSystemTimeMs();
            if (triggersEmit(record.timestamp(), streamTime - delay) && now >= nextEmit) {
                nextEmit = now + interval;
                emitClosed(record);
            }
        }

        private long emittedUntil() {
            return context.task().progress().getOrDefault(store.name(), NEVER);
        }

        private void keepFrom(long closeTime) {
            hold.keepFrom(firstOpen(closeTime));
        }

        private void letGo() {
            if (last != null) {
                keepFrom(emittedUntil());
            }
        }

        private boolean emitOverdue() {
            Record<Object, Object> cause = last;
            if (cause == null || emittedUntil() >= streamTime - delay || !hold.overdue()) {
                return false;
            }
            context.task().runWith(lastSource, () -> emitClosed(cause));
            return true;
        }

        private void emitClosed(Record<Object, Object> cause) {
            long closeTime = streamTime - delay;
            long previous = emittedUntil();
            if (previous >= closeTime) {
                return;
            }
            long from = Math.max(0, firstOpen(previous));
            long to = firstOpen(closeTime) - 1;
            if (from <= to) {
                long began = context.api().currentSystemTimeMs();
                long count = 0;
                try (var closed = hold.reveal(() -> read(from, to))) {
                    for (; closed.hasNext(); count++) {
                        var row = closed.next();
                        context.emit(cause, row.key, new Change(row.value.value(), null, true), row.value.timestamp());
                    }
                }
                emitted.record((double) count);
                latency.record((double) (context.api().currentSystemTimeMs() - began));
            }
            context.task().progress().put(store.name(), closeTime);
            // Files outlive a kill, and the replay from the last commit needs the windows that were open then.
            if (!store.persistent()) {
                letGo();
            }
        }
    }
}
