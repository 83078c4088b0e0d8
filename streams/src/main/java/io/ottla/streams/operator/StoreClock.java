package io.ottla.streams.operator;

import io.ottla.streams.store.ExpiryHold;
import io.ottla.streams.task.OperatorTimes;
import org.apache.kafka.streams.processor.StateStore;

/** The committed stream time of an operator that writes windows. Its store expires by that time, and keeps what a restart needs. */
final class StoreClock {
    private final OperatorContext context;
    private final OperatorTimes.Time time;
    private final ExpiryHold hold;

    StoreClock(OperatorContext context, StateStore store, int input, OperatorTimes.Windows windows) {
        this.context = context;
        time = context.task().times().of(input, windows);
        hold = ExpiryHold.on(store);
        hold.resumeAt(time.ms());
        hold.keepForFallback(time::keptAt);
        context.closers().add(hold::stop);
        keepForReplay(store);
        context.task().afterCommit().add(() -> keepForReplay(store));
    }

    /** Files outlive a kill, and may by then have received writes that no commit covers. */
    private void keepForReplay(StateStore store) {
        if (store.persistent() && context.task().keepsUncommittedWrites()) {
            hold.keepForReplay();
        }
    }

    /** The clock of one side of a join. */
    static StoreClock ofJoin(OperatorContext context, StateStore store, long retentionMs) {
        StoreClock clock =
                new StoreClock(context, store, 0, new OperatorTimes.Windows(store.name(), retentionMs, 0, false));
        clock.hold.joinFrom(clock.time.ms());
        return clock;
    }

    /** The time with which the operator starts if the committed one was ahead of the wall clock, or else -1. Ask at the start. */
    long fellBackTo() {
        return context.task().times().fellBack() ? time.ms() : -1;
    }

    /** Call before a record is written. Returns the stream time. */
    long advance(long timestamp) {
        long streamTime = time.advance(timestamp, context.api().currentSystemTimeMs());
        hold.advanceTo(streamTime);
        return streamTime;
    }
}
