package io.ottla.streams.task;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.DeserializationExceptionHandler;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.LogAndFailProcessingExceptionHandler;
import org.apache.kafka.streams.errors.ProcessingExceptionHandler;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.errors.ProductionExceptionHandler;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TaskCorruptedException;
import org.apache.kafka.streams.errors.TaskMigratedException;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the error handlers, sends their dead letters, and throws unless they resume. */
final class RecordFailures {
    private static final Logger LOG = LoggerFactory.getLogger(RecordFailures.class);
    private static final String PRODUCTION = "production";

    private final TaskContext task;
    private final DeserializationExceptionHandler reading;
    private final ProcessingExceptionHandler processing;
    private final ProductionExceptionHandler writing;
    /** Passes through the upstream processors without being handled again. */
    private @Nullable RuntimeException fatal;

    RecordFailures(TaskContext task, StreamsConfig config) {
        this.task = task;
        reading = config.deserializationExceptionHandler();
        writing = config.productionExceptionHandler();
        processing = task.topology.global() && !config.getBoolean("processing.exception.handler.global.enabled")
                ? new LogAndFailProcessingExceptionHandler()
                : config.processingExceptionHandler();
    }

    void deserialization(String node, ConsumerRecord<byte[], byte[]> raw, Exception cause) {
        deserialization(new ErrorContext(Origin.of(raw, raw.timestamp()), node, task.taskId()), raw, cause);
    }

    void deserialization(ErrorContext where, ConsumerRecord<byte[], byte[]> raw, Exception cause) {
        var response = ask(where, () -> reading.handleError(where, raw, cause));
        settle(
                "deserialization",
                where,
                response.deadLetterQueueRecords(),
                response.result() == DeserializationExceptionHandler.Result.RESUME,
                cause);
    }

    void processing(String node, @Nullable Record<?, ?> record, Exception cause) {
        if (cause.equals(fatal) || cause instanceof TaskMigratedException || cause instanceof TaskCorruptedException) {
            throw (RuntimeException) cause;
        }
        ErrorContext where = new ErrorContext(task.current, node, task.taskId());
        if (Causes.of(cause).anyMatch(RecordFailures::ofStore)) {
            throw fatal(new StreamsException(
                    "A store failed (" + where + "): " + cause.getMessage(), cause, task.taskId()));
        }
        var response = ask(where, () -> processing.handleError(where, record, cause));
        settle(
                "processing",
                where,
                response.deadLetterQueueRecords(),
                response.result() == ProcessingExceptionHandler.Result.RESUME,
                cause);
    }

    /** A record is not at fault if a store is damaged or closed, so skipping it would lose it. */
    private static boolean ofStore(Throwable error) {
        return error instanceof ProcessorStateException || error.getClass() == InvalidStateStoreException.class;
    }

    /** As in Kafka, a failure that is not resumed here goes to the processing handler of the processor above the sink. */
    void serialization(
            String node,
            ProducerRecord<?, ?> record,
            Exception cause,
            ProductionExceptionHandler.SerializationExceptionOrigin part) {
        ErrorContext where = new ErrorContext(task.current, node, task.taskId());
        if (cause instanceof ClassCastException) {
            throw new StreamsException(
                    "The " + part + " serializer does not fit the record (" + where
                            + "); pass the right serde or change the default serde",
                    cause);
        }
        var response = ask(where, () -> writing.handleSerializationError(where, record, cause, part));
        settle(
                PRODUCTION,
                where,
                response.deadLetterQueueRecords(),
                response.result() == ProductionExceptionHandler.Result.RESUME,
                cause);
    }

    RuntimeException fatal(RuntimeException failure) {
        fatal = failure;
        return failure;
    }

    private <T> T ask(ErrorContext where, Supplier<T> handler) {
        try {
            return Objects.requireNonNull(handler.get(), "The handler returned null");
        } catch (RuntimeException e) {
            throw fatal(new StreamsException("The error handler failed (" + where + ")", e));
        }
    }

    private void settle(
            String stage,
            ErrorContext where,
            List<ProducerRecord<byte[], byte[]>> letters,
            boolean resume,
            Exception cause) {
        for (ProducerRecord<byte[], byte[]> letter : letters) {
            if (task.topology.global()) {
                LOG.warn("The global thread sends no records, so {} gets no dead letter ({})", letter.topic(), where);
            } else {
                task.send(letter, where.processorNodeId());
            }
        }
        if (!resume) {
            StreamsException failure = new StreamsException(
                    "Failure in " + stage + " (" + where + "); set " + stage
                            + ".exception.handler to skip such records",
                    cause,
                    task.taskId());
            throw stage.equals(PRODUCTION) ? failure : fatal(failure);
        }
        dropped(where, "the " + stage + " exception handler chose so");
    }

    /** Counts and logs a record that goes no further. */
    void dropped(ErrorContext where, String reason) {
        LOG.warn("A record is dropped ({}) because {}", where, reason);
        task.dropped();
    }
}
