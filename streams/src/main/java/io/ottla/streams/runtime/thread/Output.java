package io.ottla.streams.runtime.thread;

import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.ClientDefaults;
import io.ottla.streams.runtime.Failures;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.restore.LocalTask;
import io.ottla.streams.runtime.restore.TaskOutput;
import io.ottla.streams.task.ErrorContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.ProductionExceptionHandler;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TaskMigratedException;
import org.apache.kafka.streams.processor.RecordContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The producer of one thread and its transaction. The first failed send blocks every later commit. */
final class Output implements TaskOutput, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Output.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private volatile @Nullable Producer<byte[], byte[]> producer;
    private AtomicReference<RuntimeException> failure = new AtomicReference<>();
    private Queue<Runnable> rejected = new ConcurrentLinkedQueue<>();
    private Bystanders bystanders = new Bystanders();
    private boolean pending;
    private final Instance app;
    private final String thread;
    private final int index;
    private final ProductionExceptionHandler handler;
    private final BooleanSupplier maySend;
    private long allowedAtMs = -1;

    Output(Instance app, String thread, int index, ProductionExceptionHandler handler, BooleanSupplier maySend) {
        this.app = app;
        this.thread = thread;
        this.index = index;
        this.handler = handler;
        this.maySend = maySend;
    }

    /** Under exactly once, creating the producer also ends the transaction that its predecessor left open. */
    Producer<byte[], byte[]> connect() {
        Producer<byte[], byte[]> current = producer;
        if (current == null) {
            Map<String, Object> settings = ClientDefaults.producer(app.config(), thread + "-producer");
            if (app.settings().exactlyOnce()) {
                settings.put("transactional.id", app.settings().applicationId() + "-" + app.processId() + "-" + index);
            }
            current = app.clients().getProducer(settings);
            producer = current;
            if (app.settings().exactlyOnce()) {
                current.initTransactions();
            }
        }
        return current;
    }

    @Override
    public int partitionCount(String topic) {
        return guarded(() -> partitionCounts.computeIfAbsent(
                topic, name -> connect().partitionsFor(name).size()));
    }

    /** Remembers a failure, so that a processor or handler that swallows it cannot cause a commit. */
    private <T> T guarded(Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            failure.compareAndSet(null, e);
            throw e;
        }
    }

    private Producer<byte[], byte[]> begin() {
        if (!pending && app.settings().exactlyOnce()) {
            connect().beginTransaction();
        }
        pending = true;
        return connect();
    }

    @Override
    public void send(
            ProducerRecord<byte[], byte[]> record, LocalTask from, String node, @Nullable RecordContext source) {
        Queue<Runnable> errors = rejected;
        Bystanders others = bystanders;
        guarded(() -> sendChecked(record, (written, error) -> {
            // A transaction cannot go on after a refusal.
            if (others.concern(error) && !app.settings().exactlyOnce()) {
                others.note(record, error == null, () -> send(record, from, node, source));
                if (error != null) {
                    return;
                }
            }
            if (error != null) {
                errors.add(() -> handle(record, error, from, new ErrorContext(source, node, from.id())));
            } else if (record.partition() != null) {
                from.acknowledged(new TopicPartition(written.topic(), written.partition()), written.offset());
            }
        }));
    }

    /** An earlier failure is reported first: it is the reason why this send would block or throw. */
    private Future<?> sendChecked(ProducerRecord<byte[], byte[]> record, Callback callback) {
        check();
        requireTasks();
        try {
            return begin().send(record, callback);
        } catch (KafkaException e) {
            check();
            throw e;
        }
    }

    /** A process can pause anywhere, also within a record or a flush. The answer holds for the millisecond in which it was given. */
    private void requireTasks() {
        long nowMs = app.time().milliseconds();
        if (nowMs != allowedAtMs && !maySend.getAsBoolean()) {
            throw new TaskMigratedException("The thread was out of touch with its group, and may have lost its tasks");
        }
        allowedAtMs = nowMs;
    }

    private void handle(
            ProducerRecord<byte[], byte[]> record, Exception error, LocalTask from, ErrorHandlerContext context) {
        String message = "Cannot send to topic " + record.topic() + " for the record at topic " + context.topic()
                + ", partition " + context.partition() + ", offset " + context.offset() + ": " + error.getMessage();
        if (Failures.fenced(error)) {
            throw new TaskMigratedException(message, error);
        }
        if (error instanceof AuthorizationException
                || error instanceof AuthenticationException
                || error instanceof InvalidTopicException) {
            throw new StreamsException(message, error, from.id());
        }
        var response = handler.handleError(context, record, error);
        try {
            response.deadLetterQueueRecords().forEach(letter -> Brokers.await(begin().send(letter)));
        } catch (KafkaException e) {
            throw new StreamsException(message + "; its dead letter failed too", e, from.id());
        }
        if (response.result() == ProductionExceptionHandler.Result.RETRY && error instanceof RetriableException) {
            throw new TimeoutException(message, error);
        }
        if (response.result() != ProductionExceptionHandler.Result.RESUME) {
            throw new StreamsException(message, error, from.id());
        }
        LOG.warn("Task {} drops a record, as its handler chose: {}", from.id(), message);
        from.core().meters().dropped.record();
    }

    /** Asks the handler about failed sends, on the stream thread. If it lets the wrong records go, the others of their batches are written. */
    void check() {
        handleRejected();
        while (bystanders.areWaiting()) {
            connect().flush();
            handleRejected();
            bystanders.take().forEach(Runnable::run);
            connect().flush();
            handleRejected();
        }
    }

    private void handleRejected() {
        for (Runnable next = rejected.poll(); next != null; next = rejected.poll()) {
            next.run();
        }
        RuntimeException first = failure.get();
        if (first != null) {
            throw first;
        }
    }

    boolean pending() {
        return pending;
    }

    /** Waits until the brokers have every record, and throws if one was not written. */
    void flush() {
        connect().flush();
        check();
    }

    /** The group generation in the request fences a thread that has lost its tasks. */
    void commitTransaction(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
        begin().sendOffsetsToTransaction(offsets, group);
        connect().commitTransaction();
    }

    /** Notes that all that was sent is committed. */
    void committed() {
        pending = false;
        partitionCounts.clear();
    }

    Optional<Producer<byte[], byte[]>> client() {
        return Optional.ofNullable(producer);
    }

    /** Closing the producer sends what is buffered, such as dead letters, and aborts an open transaction. */
    @Override
    public void close() {
        client().ifPresent(open -> open.close(CLOSE_TIMEOUT));
        producer = null;
        pending = false;
        failure = new AtomicReference<>();
        rejected = new ConcurrentLinkedQueue<>();
        bystanders = new Bystanders();
    }
}
