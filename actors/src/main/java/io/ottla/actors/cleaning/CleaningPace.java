package io.ottla.actors.cleaning;

import io.ottla.actors.health.WorkWatch;
import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.compaction.Throttle;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Keeps a cleaner's thread below its bound of bytes a second, and ends its work when the node stops. Never interrupts: that would close files in use. */
final class CleaningPace implements IoThrottle {
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Throttle throttle;
    private final BooleanSupplier stopped;
    private final WorkWatch watch;

    /** A pace that shows {@code watch} that the work goes on, also while the throttle holds it. */
    CleaningPace(double bytesPerSecond, BooleanSupplier stopped, WorkWatch watch) {
        this.throttle = new Throttle(bytesPerSecond, System.nanoTime());
        this.stopped = stopped;
        this.watch = watch;
    }

    @Override
    public void moved(long bytes) {
        watch.progressed();
        long waitNanos = throttle.moved(bytes, System.nanoTime());
        while (!stopped.getAsBoolean() && waitNanos > 0) {
            LockSupport.parkNanos(Math.min(waitNanos, LONGEST_PAUSE_NANOS));
            watch.progressed();
            waitNanos = throttle.moved(0, System.nanoTime());
        }
        if (stopped.getAsBoolean()) {
            throw new CancellationException("the node stops");
        }
    }
}
