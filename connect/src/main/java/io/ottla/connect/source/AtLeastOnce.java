package io.ottla.connect.source;

import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.offsets.SourceOffsets;
import io.ottla.connect.offsets.state.SourceProgress;
import io.ottla.connect.offsets.state.SourceProgress.Ticket;
import io.ottla.connect.pipeline.FailedRecords;
import io.ottla.connect.pipeline.RecordFailure;
import io.ottla.connect.pipeline.RecordWriter;
import io.ottla.connect.task.PluginTimer;
import io.ottla.connect.task.TaskMeter.Measure;
import io.ottla.connect.task.TaskScope;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the offsets of acknowledged records at intervals. Commits have their own thread, because plugins may wait in
 * {@code poll} until more data arrives or until {@code commit} is called.
 */
final class AtLeastOnce implements Delivery {
    private static final Logger log = LoggerFactory.getLogger(AtLeastOnce.class);
    private static final int MAX_PENDING_RECORDS = 200_000;
    private static final long BLOCKED_POLL_MS = 1_000;
    private static final long RETRY_COMMIT_MS = 1_000;
    private final SourceProgress<Map<String, ?>, Map<String, ?>> progress = new SourceProgress<>();
    private final Queue<Runnable> refusals = new ConcurrentLinkedQueue<>();

    /** The tickets of the polled records that are not sent yet. */
    private final Queue<Ticket<Map<String, ?>, Map<String, ?>>> unsent = new ArrayDeque<>();

    private final Bystanders bystanders = new Bystanders();
    private final AtomicInteger written = new AtomicInteger();
    private final TaskScope scope;
    private final SourceCallbacks task;
    private final SourceOffsets offsets;
    private final FailedRecords failed;
    private final RecordWriter writer;
    private final Producer<byte[], byte[]> producer;
    private final ScheduledExecutorService committer;
    private final InFlight inFlight;
    private long passedAtCommit;

    AtLeastOnce(SourceCallbacks task, SourceOffsets offsets, FailedRecords failed, RecordWriter writer) {
        this.scope = task.scope();
        this.task = task;
        this.offsets = offsets;
        this.failed = failed;
        this.writer = writer;
        producer = writer.producer();
        inFlight = new InFlight(scope);
        committer = Executors.newSingleThreadScheduledExecutor(work -> {
            Thread thread = new Thread(work, "connect-commit-" + task.scope().spec());
            thread.setDaemon(true);
            return thread;
        });
        long interval = scope.worker().commitIntervalMs();
        scope.pulse().commitsEvery(interval);
        committer.scheduleWithFixedDelay(this::commit, interval, interval, TimeUnit.MILLISECONDS);
        if (scope.control().isRetry() && interval > RETRY_COMMIT_MS) {
            // The process may crash again. Early commits keep the same records from repeating at each restart.
            long endMs = PluginTimer.nowMs() + interval;
            committer.scheduleWithFixedDelay(
                    () -> {
                        if (PluginTimer.nowMs() < endMs) {
                            commit();
                        }
                    },
                    RETRY_COMMIT_MS,
                    RETRY_COMMIT_MS,
                    TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void polled(List<SourceRecord> records) {
        synchronized (progress) {
            unsent.addAll(Delivery.submit(records, offsets, progress));
        }
    }

    @Override
    public void send(SourceRecord source, @Nullable ProducerRecord<byte[], byte[]> record) {
        handleRefusals();
        var ticket = unsent.remove();
        if (record == null) {
            acknowledge(ticket, source, null);
            return;
        }
        write(ticket, source, record);
    }

    private void write(
            Ticket<Map<String, ?>, Map<String, ?>> ticket, SourceRecord source, ProducerRecord<byte[], byte[]> record) {
        inFlight.sending(record.topic());
        writer.send(record, (metadata, error) -> {
            if (bystanders.keeps(record, error, () -> write(ticket, source, record))) {
                inFlight.complete(false);
                return;
            }
            if (error == null) {
                written.incrementAndGet();
                scope.memory().sent();
                // An Error from the plugin would end the producer's thread without failing the task.
                try {
                    acknowledge(ticket, source, metadata);
                } catch (Error e) {
                    refusals.add(() -> {
                        throw e;
                    });
                }
            } else {
                refusals.add(() -> refused(ticket, source, error));
            }
            if (inFlight.complete(error == null) == 0) {
                measure();
            }
        });
    }

    @Override
    public void reject(SourceRecord source, RecordFailure failure) {
        skip(unsent.remove(), source, failure);
    }

    private void refused(Ticket<Map<String, ?>, Map<String, ?>> ticket, SourceRecord source, Exception error) {
        // Any other error would meet the next record too. The restarted task sends this one again.
        if (!Delivery.blamesRecord(error) || scope.control().isAbandoned()) {
            throw new ConnectException("cannot write a record: " + error, error);
        }
        skip(ticket, source, new RecordFailure(RecordFailure.Stage.KAFKA_PRODUCE, Producer.class, error));
    }

    private void skip(Ticket<Map<String, ?>, Map<String, ?>> ticket, SourceRecord source, RecordFailure failure) {
        failed.report(source, failure).ifPresent(letter -> {
            try {
                String action = "send a failed record";
                if (BrokerCalls.awaitUnless(RecordTooLargeException.class, producer.send(letter), action)
                        .isEmpty()) {
                    BrokerCalls.await(producer.send(failed.withoutData(source, failure)), action);
                }
            } catch (ConnectException e) {
                throw failed.unwritten(e);
            }
        });
        if (!failed.tolerates()) {
            throw FailedRecords.intolerable(failure);
        }
        acknowledge(ticket, source, null);
    }

    @Override
    public void endBatch() {
        handleRefusals();
        measure();
        while (pending() > MAX_PENDING_RECORDS && !scope.control().isStopping()) {
            scope.control().await(5);
            measure();
            handleRefusals();
        }
    }

    @Override
    public boolean isSettled() {
        return inFlight.count() == 0;
    }

    @Override
    public void finish(boolean clean) {
        committer.shutdown();
        // Half of the time is left for the commit and the plugin's stop.
        long untilMs = PluginTimer.nowMs() + scope.worker().commitTimeout().toMillis() / 2;
        try {
            if (clean) {
                settle(untilMs);
            }
        } finally {
            producer.close(Duration.ofMillis(Math.max(0, untilMs - PluginTimer.nowMs())));
            commit();
        }
    }

    /** A refused record holds the offset back, so the next run would repeat all that were written after it. */
    private void settle(long untilMs) {
        try {
            while (PluginTimer.nowMs() < untilMs && !scope.control().isAbandoned()) {
                if (inFlight.count() > 0) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
                } else if (refusals.isEmpty() && bystanders.isEmpty()) {
                    return;
                } else {
                    handleRefusals();
                }
            }
        } catch (ConnectException e) {
            log.warn("task {} stops before a record that has failed: {}", scope.spec(), e.getMessage());
        }
    }

    private synchronized void commit() {
        if (!scope.awaitLease()) {
            return;
        }
        long began = PluginTimer.nowMs();
        Map<Map<String, ?>, Map<String, ?>> ready;
        Optional<Ticket<Map<String, ?>, Map<String, ?>>> overdue;
        boolean hasWritten;
        synchronized (progress) {
            hasWritten = progress.passed() > passedAtCommit;
            passedAtCommit = progress.passed();
            if (scope.timer().isIn("poll", BLOCKED_POLL_MS)) {
                progress.endPoll();
            } else if (scope.timer().isIn("poll", WAITING_POLL_MS)) {
                progress.pollWaits();
            }
            ready = progress.take();
            overdue = progress.overdue();
        }
        try {
            offsets.write(ready);
            scope.meter().committed(began, null);
            if (overdue.isPresent()) {
                // Other source partitions may flow, and would hide this one.
                scope.pulse()
                        .commitProblem("the broker has not acknowledged a record of source partition "
                                + overdue.get().partition());
            } else if (hasWritten || !ready.isEmpty() || (pending() == 0 && scope.mayRest())) {
                scope.pulse().commitStep();
            }
            task.commit();
        } catch (DataException | Error e) {
            refusals.add(() -> {
                throw e;
            });
        } catch (RuntimeException e) {
            synchronized (progress) {
                progress.restore(ready);
            }
            scope.meter().committed(began, e);
            log.warn("task {}: the offset commit failed: {}", scope.spec(), e.getMessage());
        }
    }

    private void handleRefusals() {
        boolean sendsAgain = !bystanders.isEmpty();
        if (sendsAgain) {
            producer.flush();
        }
        for (Runnable next = refusals.poll(); next != null; next = refusals.poll()) {
            next.run();
        }
        if (sendsAgain) {
            bystanders.take().forEach(Runnable::run);
        }
    }

    private void measure() {
        scope.meter().add(Measure.DELIVERED, written.getAndSet(0));
        scope.meter().set(Measure.ACTIVE, inFlight.count());
    }

    private int pending() {
        synchronized (progress) {
            return progress.size();
        }
    }

    private void acknowledge(
            Ticket<Map<String, ?>, Map<String, ?>> ticket, SourceRecord source, @Nullable RecordMetadata metadata) {
        synchronized (progress) {
            progress.acknowledge(ticket);
        }
        task.commitRecord(source, metadata);
    }
}
