package io.ottla.connect.source;

import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.offsets.SourceOffsets;
import io.ottla.connect.pipeline.Culprits;
import io.ottla.connect.pipeline.FailedRecords;
import io.ottla.connect.pipeline.RecordFailure;
import io.ottla.connect.pipeline.RecordWriter;
import io.ottla.connect.source.TransactionRequests.Request;
import io.ottla.connect.task.PluginTimer;
import io.ottla.connect.task.RunControl;
import io.ottla.connect.task.TaskMeter.Measure;
import io.ottla.connect.task.TaskScope;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.stream.Stream;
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

/** Writes records, dead letters and offsets in one transaction (KIP-618). */
final class ExactlyOnce implements Delivery {
    private static final Logger log = LoggerFactory.getLogger(ExactlyOnce.class);
    /** An interval ends early at this size, because its records are kept for {@code commitRecord}. */
    private static final int MAX_INTERVAL_RECORDS = 100_000;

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
    private final CommittedOffsets committed;

    /** The polled records that are not sent yet. */
    private final Queue<SourceRecord> unsent = new ArrayDeque<>();

    private long committedMs = PluginTimer.nowMs();

    private record Sent(SourceRecord source, @Nullable Future<RecordMetadata> result) {}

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
        committed = new CommittedOffsets(scope.memory());
        this.requests = requests;
        taskDecides = scope.connector().is("transaction.boundary", "connector");
        intervalMs = intervalMs(scope);
        scope.pulse().commitsEvery(taskDecides ? scope.worker().commitIntervalMs() : intervalMs);
    }

    static long intervalMs(TaskScope scope) {
        if (!scope.connector().is("transaction.boundary", "interval")) {
            return 0;
        }
        String own = scope.connector().text("transaction.boundary.interval.ms");
        return own.isEmpty() ? scope.worker().commitIntervalMs() : Math.max(0, Long.parseLong(own));
    }

    @Override
    public void polled(List<SourceRecord> records) {
        unsent.addAll(records);
    }

    @Override
    public void send(SourceRecord source, @Nullable ProducerRecord<byte[], byte[]> record) {
        begin();
        open.add(new Sent(source, record == null ? null : write(source, record)));
        unsent.remove();
        obey(requests.after(source));
    }

    @Override
    public void reject(SourceRecord source, RecordFailure failure) {
        var letter = failed.report(source, failure);
        if (!failed.tolerates()) {
            throw FailedRecords.intolerable(failure);
        }
        begin();
        open.add(new Sent(source, null));
        unsent.remove();
        letter.ifPresent(record -> write(source, fits(record) ? record : failed.withoutData(source, failure)));
        obey(requests.after(source));
    }

    @Override
    public void endBatch() {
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
    public void finish(boolean clean) {
        if (scope.control().isAbandoned()) {
            return;
        }
        if (!clean) {
            Map<Map<String, ?>, Map<String, ?>> unwritten = new HashMap<>();
            Stream.concat(open.stream().map(Sent::source), unsent.stream())
                    .forEach(source -> unwritten.putIfAbsent(source.sourcePartition(), source.sourceOffset()));
            committed.failedBefore(unwritten);
        }
        if (clean && !taskDecides) {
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
            open.replaceAll(sent -> new Sent(sent.source(), null));
            producer.beginTransaction();
            commit();
        }
    }

    private void commit() {
        if (scope.control().isAbandoned()) {
            throw new RunControl.Stopped();
        }
        committedMs = PluginTimer.nowMs();
        if (!open.isEmpty()) {
            Map<Map<String, ?>, Map<String, ?>> latest = new HashMap<>();
            open.forEach(sent ->
                    latest.put(sent.source().sourcePartition(), sent.source().sourceOffset()));
            try {
                offsets.commitTransaction(latest, producer);
                committed.committed(latest);
            } catch (KafkaException e) {
                scope.meter().committed(committedMs, e);
                throw new ConnectException(
                        "cannot commit the transaction: " + e
                                + "; if it timed out, raise producer.override.transaction.timeout.ms",
                        e);
            }
            scope.meter().committed(committedMs, null);
            scope.pulse().commitStep();
            scope.memory().sent();
            scope.meter().add(Measure.TRANSACTION_SIZE, open.size());
        }
        scope.timer().run("commit", this::confirm);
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
