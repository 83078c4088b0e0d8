package io.ottla.streams.operator;

import org.apache.kafka.streams.kstream.Window;
import org.apache.kafka.streams.kstream.Windows;
import org.apache.kafka.streams.processor.api.Record;

/**
 * Aggregates in tumbling, hopping and unlimited windows.
 *
 * <p>A record is added to each window that contains it. A window closes when stream time is the grace period past its
 * end; a record counts as dropped once for each closed window.
 */
public final class TimeAggregate extends WindowAggregate {
    private final Windows<?> windows;

    /** Emits final results or updates, as its role says. */
    public TimeAggregate(TableWriter out, Fold fold, AggregateRole role, Windows<?> windows) {
        super(out, fold, role, windows.size(), windows.gracePeriodMs());
        this.windows = windows;
    }

    @Override
    void add(Record<Object, Object> record, long closeTime) {
        for (Window window : windows.windowsFor(record.timestamp()).values()) {
            if (!out.context.drop(window.end() <= closeTime, "its window has closed")) {
                update(record, window, stamped(windowStore().fetch(record.key(), window.start())));
            }
        }
    }

    @Override
    long firstOpen(long closeTime) {
        return closeTime - windows.size() + 1;
    }
}
