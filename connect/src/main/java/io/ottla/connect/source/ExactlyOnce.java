package io.ottla.connect.source;

import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.offsets.SourceOffsets;
import io.ottla.connect.offsets.state.SourceProgress;
import io.ottla.connect.offsets.state.SourceProgress.Ticket;
import io.ottla.connect.pipeline.Culprits;
import io.ottla.connect.pipeline.FailedRecords;
import io.ottla.connect.pipeline.RecordFailure;
import io.ottla.connect.pipeline.RecordWriter;
import io.ottla.connect.source.TransactionRequests.Request;
import io.ottla.connect.task.PluginTimer;
import io.ottla.connect.task.RunControl;
import io.ottla.connect.task.TaskMeter.Measure;
import io.ottla.connect.task.TaskScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes records, dead letters and offsets in one transaction (KIP-618). A second thread writes the {@link HeldRecords} that have waited
 * too long, because a plugin may wait in {@code poll}.
 */
final class ExactlyOnce implements Delivery {
    private static final Logger log = LoggerFactory.getLogger(ExactlyOnce.class);
    /** An interval ends early at this size, because its records are kept for {@code commitRecord}. */
    private static final int MAX_INTERVAL_RECORDS = 100_000;

    /** What a record counts for while it is held, if nothing is written for it. */
    private static final long DROPPED_RECORD_BYTES = 1_000;

    private static final long MAX_HOLD_MS = 5_000;
    private static final long CHECK_HOLD_MS = 50;

    private final SourceProgress<Map<String, ?>, Map<String, ?>> progress = new SourceProgress<>();
    private final HeldRecords held = new HeldRecords(progress);
    private final List<Sent> open = new ArrayList<>();
    private final TaskScope scope;
    private final SourceCallbacks task;
    private final SourceOffsets offsets;
    private final FailedRecords failed;
    private final RecordWriter writer;
    private final Producer<byte[], byte[]> producer;
    private final TransactionRequests requests;
    private final InFlight inFlight;
    private final boolean taskDecides;
    private final long intervalMs;
    private final ScheduledExecutorService watcher;

    /** From the watcher; the task's thread throws it. */
    private @Nullable Throwable failure;

    private long committedMs = PluginTimer.nowMs();

    private record Sent(
            Ticket<Map<String, ?>, Map<String, ?>> ticket,
            SourceRecord source,
            @Nullable Future<RecordMetadata> result) {}

    ExactlyOnce(
            SourceCallbacks task,
            SourceOffsets offsets,
            FailedRecords failed,
            RecordWriter writer,
            TransactionRequests requests) {
        this.scope = task.scope();
        this.task = task;
        this.offsets = offsets;
        this.failed = failed;
        this.writer = writer;
        producer = writer.producer();
        inFlight = new InFlight(scope);
        this.requests = requests;
        taskDecides = scope.connector().is("transaction.boundary", "connector");
        intervalMs = intervalMs(scope);
        scope.pulse().commitsEvery(taskDecides ? scope.worker().commitIntervalMs() : intervalMs);
        watcher = Executors.newSingleThreadScheduledExecutor(work -> {
            Thread thread = new Thread(work, "connect-commit-" + task.scope().spec());
            thread.setDaemon(true);
            return thread;
        });
        watcher.scheduleWithFixedDelay(this::writeOverdue, CHECK_HOLD_MS, CHECK_HOLD_MS, TimeUnit.MILLISECONDS);
    }

    static long intervalMs(TaskScope scope) {
        if (!scope.connector().is("transaction.boundary", "interval")) {
            return 0;
        }
        String own = scope.connector().text("transaction.boundary.interval.ms");
        return own.isEmpty() ? scope.worker().commitIntervalMs() : Math.max(0, Long.parseLong(own));
    }

    @Override
    public synchronized void polled(List<SourceRecord> records) {
        throwFailure();
        var tickets = Delivery.submit(records, offsets, progress);
        if (taskDecides) {
            // The task ends its transactions where it can go on.
            progress.rest();
            tickets.forEach(progress::split);
        }
        held.polled(tickets, PluginTimer.nowMs());
        if (open.isEmpty()) {
            // This poll may have ended a shared offset, or shown that a committed one has further records.
            Map<Map<String, ?>, Map<String, ?>> changed = progress.take();
            if (!changed.isEmpty()) {
                scope.requireLease();
                producer.beginTransaction();
                commitTransaction(changed);
            }
        }
    }

    @Override
    public synchronized void retrying() {
        throwFailure();
        held.retrying();
        if (!taskDecides && !open.isEmpty()) {
            commit();
        }
    }

    @Override
    public synchronized boolean holdsRecords() {
        return !held.isEmpty();
    }

    @Override
    public synchronized void send(SourceRecord source, @Nullable ProducerRecord<byte[], byte[]> record) {
        hold(source, record, false);
    }

    @Override
    public synchronized void reject(SourceRecord source, RecordFailure failure) {
        var letter = failed.report(source, failure);
        if (!failed.tolerates()) {
            throw FailedRecords.intolerable(failure);
        }
        hold(
                source,
                letter.map(record -> fits(record) ? record : failed.withoutData(source, failure))
                        .orElse(null),
                true);
    }

    private void hold(SourceRecord source, @Nullable ProducerRecord<byte[], byte[]> record, boolean isLetter) {
        throwFailure();
        held.add(
                ticket -> {
                    begin();
                    Future<RecordMetadata> result = record == null ? null : write(source, record);
                    open.add(new Sent(ticket, source, isLetter ? null : result));
                    obey(requests.after(source));
                },
                record == null ? DROPPED_RECORD_BYTES : RecordWriter.size(record),
                PluginTimer.nowMs());
    }

    private synchronized void writeOverdue() {
        long limitMs = PluginTimer.nowMs()
                - Math.min(MAX_HOLD_MS, scope.worker().commitTimeout().toMillis());
        if (watcher.isShutdown() || scope.control().isPaused() || held.isEmpty()) {
            return;
        }
        try {
            scope.requireLease();
            boolean overdue = held.waitsSince(limitMs);
            if (overdue) {
                held.writeAll();
            }
            if (overdue || (intervalMs == 0 && scope.timer().isIn("poll", WAITING_POLL_MS) && held.pollWaits())) {
                commitOpen();
                confirm();
            }
        } catch (RuntimeException | Error e) {
            failure = e;
            watcher.shutdown();
        }
    }

    private void throwFailure() {
        if (failure instanceof Error fatal) {
            throw fatal;
        } else if (failure instanceof RuntimeException unchecked) {
            throw unchecked;
        }
    }

    @Override
    public synchronized void endBatch() {
        throwFailure();
        if (scope.control().isPaused()) {
            held.paused(PluginTimer.nowMs());
        }
        held.writeWholeGroups();
        long elapsed = PluginTimer.nowMs() - committedMs;
        if (taskDecides) {
            obey(requests.afterBatch());
        } else if (open.isEmpty()
                ? elapsed >= scope.worker().commitIntervalMs()
                : (elapsed >= intervalMs
                        || open.size() >= MAX_INTERVAL_RECORDS
                        || scope.control().isPaused())) {
            commit();
        }
        if (open.isEmpty() && scope.mayRest()) {
            scope.pulse().commitStep();
        }
        scope.meter().set(Measure.ACTIVE, open.size());
    }

    @Override
    public boolean isSettled() {
        return inFlight.count() == 0;
    }

    @Override
    public synchronized void finish(boolean clean) {
        watcher.shutdown();
        if (scope.control().isAbandoned()) {
            return;
        }
        if (clean && failure == null && !taskDecides) {
            commit();
            return;
        }
        if (open.isEmpty()) {
            return;
        }
        try {
            producer.abortTransaction();
        } catch (KafkaException | IllegalStateException e) {
            log.info("task {}: the next start aborts the open transaction: {}", scope.spec(), e.toString());
        }
    }

    /** A refused letter would abort the transaction. If the topic's limit is unknown, the next run learns from that. */
    private boolean fits(ProducerRecord<byte[], byte[]> letter) {
        return RecordWriter.size(letter) < scope.memory().refusedLetterBytes() && writer.fits(letter);
    }

    private Future<RecordMetadata> write(SourceRecord source, ProducerRecord<byte[], byte[]> record) {
        inFlight.sending(record.topic());
        return writer.send(record, (metadata, error) -> {
            inFlight.complete(error == null);
            if (Delivery.blamesRecord(error)) {
                scope.memory().blame(Culprits.of(source));
            }
            if (error instanceof RecordTooLargeException && failed.isLetter(record)) {
                scope.memory().letterRefused(RecordWriter.size(record));
            }
        });
    }

    private void begin() {
        if (open.isEmpty()) {
            producer.beginTransaction();
        }
    }

    private void obey(Request request) {
        if (request == Request.COMMIT) {
            commit();
        } else if (request == Request.ABORT
                && !open.isEmpty()) { // The task discards these records. Their offsets are committed, so that they are
            // not read again.
            producer.abortTransaction();
            open.replaceAll(sent -> new Sent(sent.ticket(), sent.source(), null));
            producer.beginTransaction();
            commit();
        }
    }

    private void commit() {
        commitOpen();
        scope.timer().run("commit", this::confirm);
    }

    private void commitOpen() {
        if (scope.control().isAbandoned()) {
            throw new RunControl.Stopped();
        }
        committedMs = PluginTimer.nowMs();
        if (!open.isEmpty()) {
            // A commit that fails ends the run, and its progress with it.
            open.forEach(sent -> progress.acknowledge(sent.ticket()));
            commitTransaction(progress.take());
            scope.memory().sent();
            scope.meter().add(Measure.TRANSACTION_SIZE, open.size());
        }
    }

    private void commitTransaction(Map<Map<String, ?>, Map<String, ?>> reached) {
        long began = PluginTimer.nowMs();
        try {
            offsets.commitTransaction(reached, producer);
        } catch (KafkaException e) {
            scope.meter().committed(began, e);
            throw new ConnectException(
                    "cannot commit the transaction: " + e
                            + "; if it timed out, raise producer.override.transaction.timeout.ms",
                    e);
        }
        scope.meter().committed(began, null);
        scope.pulse().commitStep();
    }

    private void confirm() {
        scope.meter()
                .add(
                        Measure.DELIVERED,
                        open.stream().filter(sent -> sent.result() != null).count());
        List<Sent> written = List.copyOf(open);
        open.clear();
        for (Sent sent : written) {
            Future<RecordMetadata> result = sent.result();
            task.commitRecord(sent.source(), result == null ? null : BrokerCalls.await(result, "write a record"));
        }
        task.commit();
    }
}
