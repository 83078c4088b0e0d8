package io.ottla.connect.sink;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.ottla.connect.pipeline.Converters;
import io.ottla.connect.pipeline.FailedRecords;
import io.ottla.connect.pipeline.RecordFailure;
import io.ottla.connect.pipeline.RecordWriter;
import io.ottla.connect.task.TaskScope;
import io.ottla.parts.worker.Threads;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.InternalSinkRecord;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Writes a sink's failed records to its dead letter queue, including those that the task reports (KIP-610). Thread-safe. */
final class SinkErrors implements ErrantRecordReporter {
    private final FailedRecords failed;
    private final Converters converters;
    private final @Nullable RecordWriter writer;
    private final Queue<CompletableFuture<Void>> replacing = new ConcurrentLinkedQueue<>();
    /** A send can block, so it must not run on the producer's own thread. */
    private final ExecutorService replacer = Threads.pool("connect-dead-letters", 1, 100_000);

    private volatile @Nullable ConnectException fatal;

    SinkErrors(TaskScope scope, Converters converters) {
        this.converters = converters;
        scope.control().atEnd(replacer::shutdown);
        failed = new FailedRecords(scope);
        writer = failed.hasQueue()
                ? new RecordWriter(scope, scope.connector().producerSettings("connector-dlq-producer-" + scope.spec()))
                : null;
    }

    boolean isOffered() {
        return failed.hasQueue() || failed.logs();
    }

    @Override
    public Future<Void> report(SinkRecord record, Throwable error) {
        try {
            return reject(consumed(record), new RecordFailure(RecordFailure.Stage.TASK_PUT, SinkTask.class, error));
        } catch (ConnectException e) {
            // The task fails even if the plugin swallows the exception.
            fatal = e;
            throw e;
        }
    }

    Future<Void> reject(ConsumerRecord<byte[], byte[]> record, RecordFailure failure) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        failed.report(record, failure)
                .ifPresentOrElse(
                        letter -> requireNonNull(writer).send(letter, (metadata, error) -> {
                            if (error instanceof RecordTooLargeException) {
                                replace(failed.withoutData(record, failure), written);
                            } else {
                                finish(written, error);
                            }
                        }),
                        () -> written.complete(null));
        if (!failed.tolerates()) {
            flush();
            throw FailedRecords.intolerable(failure);
        }
        return written;
    }

    private void replace(ProducerRecord<byte[], byte[]> letter, CompletableFuture<Void> written) {
        replacing.add(written);
        try {
            replacer.execute(() -> {
                try {
                    requireNonNull(writer).send(letter, (metadata, error) -> finish(written, error));
                } catch (RuntimeException closed) {
                    finish(written, closed);
                }
            });
        } catch (RejectedExecutionException full) {
            finish(written, full);
        }
    }

    private void finish(CompletableFuture<Void> written, @Nullable Exception error) {
        if (error == null) {
            written.complete(null);
        } else {
            fatal = failed.unwritten(error);
            written.completeExceptionally(error);
        }
        replacing.removeIf(CompletableFuture::isDone);
    }

    /** Waits until all dead letters are written. Offsets may be committed only if it returns. */
    void flush() {
        if (writer != null) {
            writer.producer().flush();
            replacing.forEach(
                    written -> written.exceptionally(seenByCheck -> null).join());
        }
        check();
    }

    void check() {
        ConnectException error = fatal;
        if (error != null) {
            throw error;
        }
    }

    private ConsumerRecord<byte[], byte[]> consumed(SinkRecord record) {
        if (record instanceof InternalSinkRecord known) {
            return known.context().original();
        }
        var bytes = converters.write(new SourceRecord(
                null,
                null,
                record.topic(),
                null,
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                null,
                record.headers()));
        return new ConsumerRecord<>(
                record.topic(),
                record.kafkaPartition(),
                record.kafkaOffset(),
                requireNonNullElse(record.timestamp(), ConsumerRecord.NO_TIMESTAMP),
                record.timestampType(),
                -1,
                -1,
                bytes.key(),
                bytes.value(),
                bytes.headers(),
                Optional.empty());
    }
}
