package io.ottla.connect.sink;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.ottla.connect.pipeline.Converters;
import io.ottla.connect.pipeline.FailedRecords;
import io.ottla.connect.pipeline.RecordFailure;
import io.ottla.connect.task.TaskScope;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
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
    private final @Nullable Producer<byte[], byte[]> producer;
    private volatile @Nullable ConnectException fatal;

    SinkErrors(TaskScope scope, Converters converters) {
        this.converters = converters;
        failed = new FailedRecords(scope);
        producer = failed.hasQueue()
                ? scope.newProducer(scope.connector().producerSettings("connector-dlq-producer-" + scope.spec()))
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
                        letter -> requireNonNull(producer).send(letter, (metadata, error) -> {
                            if (error == null) {
                                written.complete(null);
                            } else {
                                fatal = failed.unwritten(error);
                                written.completeExceptionally(error);
                            }
                        }),
                        () -> written.complete(null));
        if (!failed.tolerates()) {
            flush();
            throw FailedRecords.intolerable(failure);
        }
        return written;
    }
    /** Waits until all dead letters are written. Offsets may be committed only if it returns. */
    void flush() {
        if (producer != null) {
            producer.flush();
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
