package io.ottla.tier;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.time.Uptime;
import io.ottla.tier.work.Lane;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The threads that wait for the store. They exist only while they have work. Their queues are bounded by those who fill them. They are
 * never interrupted, because that would close the files of a log.
 */
final class Lanes implements AutoCloseable {
    private static final long IDLE_SECONDS = 30;
    private static final long STOP_MS = 2_000;
    private static final int ADMIN_THREADS = 2;
    private static final int AHEAD_PER_READER = 3;
    private static final int RELAY_THREADS = 32;

    private final Supplier<BrokerSettings> settings;
    private final Map<Lane, ThreadPoolExecutor> pools = new EnumMap<>(Lane.class);

    Lanes(Supplier<BrokerSettings> settings) {
        this.settings = settings;
        for (Lane lane : Lane.values()) {
            AtomicInteger started = new AtomicInteger();
            String name = "tier-" + lane.name().toLowerCase(Locale.ROOT) + "-";
            ThreadPoolExecutor pool = new ThreadPoolExecutor(
                    threads(lane), threads(lane), IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
                        Thread thread = new Thread(work, name + started.incrementAndGet());
                        thread.setDaemon(true);
                        return thread;
                    });
            pool.allowCoreThreadTimeOut(true);
            pools.put(lane, pool);
        }
    }

    int threads(Lane lane) {
        return switch (lane) {
            case BINDING -> 1;
            case COPY, PIECES, BACKUP -> settings.get().getInt("remote.log.manager.copier.thread.pool.size");
            case DELETE -> settings.get().getInt("remote.log.manager.expiration.thread.pool.size");
            case READ, LOAD -> settings.get().getInt("remote.log.reader.threads");
            case READ_AHEAD -> AHEAD_PER_READER * threads(Lane.READ);
            case REBUILD -> settings.get().getInt("remote.log.manager.follower.thread.pool.size");
            case RELAY -> RELAY_THREADS;
            case ADMIN -> ADMIN_THREADS;
        };
    }

    /** Runs a job. After {@link #close} it is dropped, unless a round waits for it. */
    void execute(Lane lane, Runnable job) {
        try {
            Objects.requireNonNull(pools.get(lane)).execute(job);
        } catch (RejectedExecutionException closed) {
            if (lane == Lane.PIECES) {
                job.run();
            }
        }
    }

    /** Follows the dynamic settings. */
    void resize() {
        pools.forEach((lane, pool) -> {
            int wanted = threads(lane);
            if (wanted != pool.getCorePoolSize()) {
                pool.setMaximumPoolSize(Math.max(wanted, pool.getMaximumPoolSize()));
                pool.setCorePoolSize(wanted);
                pool.setMaximumPoolSize(wanted);
            }
        });
    }

    /** Waits a moment for the jobs under way, which fail at their next request. */
    @Override
    public void close() {
        pools.values().forEach(ThreadPoolExecutor::shutdown);
        long untilMs = Uptime.ms() + STOP_MS;
        try {
            for (ThreadPoolExecutor pool : pools.values()) {
                var _ = pool.awaitTermination(untilMs - Uptime.ms(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
