package io.ottla.streams.runtime.restore;

import io.ottla.streams.runtime.ClientDefaults;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Interval;
import io.ottla.streams.runtime.Settings;
import io.ottla.streams.runtime.Worker;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.StandbyUpdateListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the active tasks of one stream thread and keeps its standbys up to date. A task belongs to this thread from
 * {@link #follow} or {@link #restore} until it is {@link #restored} or {@link #takeBack} returns. Only the stream
 * thread calls these methods.
 */
public final class RestoreThread extends Worker {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreThread.class);

    /** The longest time that a command waits behind a fetch. */
    private static final Duration FETCH_WAIT = Duration.ofMillis(50);

    private final Instance app;
    private final Consumer<byte[], byte[]> consumer;
    private final ChangelogReader reader;
    private final RestoreMetrics meters;

    /** Holds at most one command for each task, and one that the stream thread waits for. */
    private final BlockingQueue<Runnable> commands = new LinkedBlockingQueue<>();

    /** The stream thread's view: the tasks that it has handed over. */
    private final Set<LocalTask> handedOver = new HashSet<>();

    /** This thread's view: the tasks whose changelogs it reads. */
    private final Set<LocalTask> reading = ConcurrentHashMap.newKeySet();

    private final Set<LocalTask> finished = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final AtomicLong records = new AtomicLong();
    private final Interval checkpoints;
    private long recordsAtCheckpoint;
    private boolean stopping;

    /** Creates the restore consumer of the stream thread that has this name. */
    public RestoreThread(Instance app, LocalState state, String streamThread) {
        super(app.scheduler(), streamThread.replace("-StreamThread-", "-StateUpdater-"));
        this.app = app;
        consumer = app.clients()
                .getRestoreConsumer(ClientDefaults.consumer(
                        app.config().getRestoreConsumerConfigs(streamThread + "-restore-consumer")));
        reader = new ChangelogReader(app, state.listeners(), consumer);
        checkpoints = new Interval(app.time(), Settings.CHECKPOINT_MS);
        meters = new RestoreMetrics(app.metrics(), getName(), this::count);
    }

    /** For its metrics and its instance id alone. */
    public Consumer<byte[], byte[]> consumer() {
        return consumer;
    }

    /** Keeps a standby up to date. */
    public void follow(LocalTask task) {
        task.setLag(LocalTask.UNKNOWN_LAG, true);
        handOver(task, () -> reader.follow(task));
    }

    /** Restores an active task up to these ends of its changelogs. */
    public void restore(LocalTask task, Map<TopicPartition, Long> ends) {
        task.beginRestore();
        if (!ends.isEmpty()) {
            handOver(task, () -> reader.restore(task, ends));
        }
    }

    private void handOver(LocalTask task, Runnable open) {
        if (!hasBegun()) {
            begin();
        }
        handedOver.add(task);
        commands.add(() -> {
            reading.add(task);
            open.run();
        });
    }

    /** Whether the stream thread must leave the task alone. */
    public boolean holds(LocalTask task) {
        return handedOver.contains(task);
    }

    /** Whether the restore of an active task has ended. The task then belongs to the stream thread again. */
    public boolean restored(LocalTask task) {
        if (finished.remove(task)) {
            handedOver.remove(task);
        }
        return !holds(task);
    }

    /** Stops reading for those of the tasks that were handed over. Waits for the batch in progress. */
    public void takeBack(Collection<LocalTask> tasks, StandbyUpdateListener.SuspendReason reason) {
        List<LocalTask> held = tasks.stream().filter(handedOver::remove).toList();
        if (held.isEmpty()) {
            return;
        }
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        commands.add(() -> {
            guarded(() -> held.forEach(task -> reader.remove(task, reason)));
            held.forEach(reading::remove);
            held.forEach(finished::remove);
            done.complete(true);
        });
        app.scheduler().await(this, done);
    }

    /** Whether {@link #check} would throw. */
    public boolean failed() {
        return failure.get() != null;
    }

    /** Throws what went wrong here. Nothing is read after a failure until the tasks are handed over anew. */
    public void check() {
        Throwable error = failure.getAndSet(null);
        if (error instanceof Error fatal) {
            throw fatal;
        }
        if (error != null) {
            throw error instanceof RuntimeException unchecked ? unchecked : new StreamsException(error);
        }
    }

    /** How many changelog records have been read since the start. */
    public long records() {
        return records.get();
    }

    @Override
    public boolean step() {
        guarded(this::read);
        return !stopping;
    }

    private void guarded(Runnable action) {
        try {
            action.run();
        } catch (Throwable e) {
            failure.compareAndSet(null, e);
            reading.clear();
            Utils.closeQuietly(reader::clear, "changelog reader");
        }
    }

    private void read() {
        long startMs = app.time().milliseconds();
        for (Runnable next = nextCommand(); next != null; next = commands.poll()) {
            next.run();
        }
        // A restore that has nothing to read must not wait for a fetch.
        handBackRestored();
        var fetched = reader.fetch(FETCH_WAIT);
        long fetchedMs = app.time().milliseconds();
        boolean restoring = count(LocalTask.Phase.RESTORING) > 0;
        int count = reader.apply(fetched);
        records.addAndGet(count);
        if (count == 0) {
            meters.idled(fetchedMs - startMs);
        } else {
            meters.read(count, app.time().milliseconds() - startMs, restoring);
        }
        handBackRestored();
        if (checkpoints.due()) {
            checkpoint();
        }
    }

    private @Nullable Runnable nextCommand() {
        try {
            return reading.isEmpty() ? app.scheduler().awaitCommand(commands) : commands.poll();
        } catch (InterruptedException e) {
            throw new StreamsException(getName() + " was interrupted", e);
        }
    }

    private void handBackRestored() {
        for (LocalTask task : List.copyOf(reading)) {
            boolean standby = task.phase() == LocalTask.Phase.STANDBY;
            task.setLag(reader.lag(task), standby);
            if (!standby && reader.finished(task)) {
                task.flushStores();
                reading.remove(task);
                finished.add(task);
            }
        }
    }

    /** A restore or standby that is interrupted later goes on from here. */
    private void checkpoint() {
        long startMs = app.time().milliseconds();
        boolean progress = records.get() > recordsAtCheckpoint;
        recordsAtCheckpoint = records.get();
        for (LocalTask task : reading) {
            task.checkpoint();
            if (task.phase() == LocalTask.Phase.RESTORING && progress) {
                LOG.info("Task {} is restoring and has {} changelog offsets left", task.id(), task.lag());
            } else if (task.phase() == LocalTask.Phase.RESTORING) {
                LOG.warn(
                        "Task {} lacks {} offsets of {} and has received none lately; check the brokers, and open transactions",
                        task.id(),
                        task.lag(),
                        task.changelogs().keySet());
            }
        }
        meters.checkpointed(app.time().milliseconds() - startMs);
    }

    private int count(LocalTask.Phase phase) {
        return (int) reading.stream().filter(task -> task.phase() == phase).count();
    }

    /** Ends the thread and closes its consumer. Take all tasks back first. */
    public void close() {
        commands.add(() -> stopping = true);
        try {
            app.scheduler().join(this, 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Utils.closeQuietly(consumer, "restore consumer");
        meters.remove();
    }
}
