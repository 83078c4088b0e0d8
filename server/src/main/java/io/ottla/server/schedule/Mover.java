package io.ottla.server.schedule;

import io.ottla.clients.KafkaResults;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.parts.ContractPreview;
import io.ottla.parts.PartContext;
import io.ottla.protocol.Broker;
import io.ottla.server.schedule.state.Entry;
import io.ottla.server.schedule.state.Move;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedCompressionTypeException;
import org.jspecify.annotations.Nullable;

/** Carries out moves with one transactional producer, in the steps that {@link Timetable} lists. It blocks. One thread at a time. */
final class Mover implements AutoCloseable {
    /** A transaction cannot end while one of its partitions is offline. Its id is then of no use, so the mover takes the next. */
    private static final int IDS = 8;

    private static final int TRANSACTION_TIMEOUT_MS = 20_000;

    private final String name;
    private final Schedule schedule;
    private final PartContext node;
    private final Broker broker;

    private int id;
    private volatile @Nullable Producer<byte[], byte[]> producer;

    Mover(String name, Schedule schedule, PartContext node, Broker broker) {
        this.name = name;
        this.schedule = schedule;
        this.node = node;
        this.broker = broker;
    }

    /** Starts the producer unless it runs. That ends the last transaction of its id, also one of a former leader. */
    Producer<byte[], byte[]> open() {
        Producer<byte[], byte[]> current = producer;
        if (current != null) {
            return current;
        }
        // Throws when the term is over, because nobody would close the producer then.
        var _ = schedule.log.view();
        current = node.clients()
                .producer(
                        ScheduledTopic.MOVER,
                        Map.of(
                                ProducerConfig.TRANSACTIONAL_ID_CONFIG, ScheduledTopic.MOVER + "-" + name + "-" + id,
                                ProducerConfig.TRANSACTION_TIMEOUT_CONFIG,
                                        Math.min(
                                                TRANSACTION_TIMEOUT_MS,
                                                broker.settings().get().getInt("transaction.max.timeout.ms")),
                                ProducerConfig.MAX_BLOCK_MS_CONFIG, 5_000,
                                ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, 3_000,
                                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 8_000,
                                ProducerConfig.RETRY_BACKOFF_MS_CONFIG, 20,
                                ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG, 250,
                                ProducerConfig.BATCH_SIZE_CONFIG, Cargo.BATCH_BYTES,
                                ProducerConfig.MAX_REQUEST_SIZE_CONFIG, 2 * Intake.MAX_BATCH_BYTES));
        producer = current;
        try {
            current.initTransactions();
            return current;
        } catch (RuntimeException failure) {
            id = (id + 1) % IDS;
            close();
            throw failure;
        }
    }

    /**
     * Carries out a move, and finishes it in the index whatever happens.
     *
     * @param delivers false for a move that cancels
     * @return the claimed entries that were pending until it committed
     * @throws KafkaException if it has not committed, or if that is unknown
     */
    List<Entry> carry(Move move, Function<String, Target> targets, boolean delivers) {
        boolean committed = false;
        try {
            Cargo cargo = new Cargo(schedule, targets, ContractPreview.of(node));
            cargo.load(move, delivers);
            if (cargo.tombstones.isEmpty()) {
                return List.of();
            }
            List<Entry> ended = transact(move, cargo);
            committed = true;
            return ended;
        } finally {
            boolean outcome = committed;
            schedule.tell(timetable -> timetable.finish(move, outcome));
        }
    }

    private List<Entry> transact(Move move, Cargo cargo) {
        Producer<byte[], byte[]> transaction = open();
        try {
            transaction.beginTransaction();
            List<Future<RecordMetadata>> tombstones =
                    cargo.tombstones.stream().map(transaction::send).toList();
            transaction.flush();
            schedule.readThrough(KafkaResults.result(tombstones.getLast()).offset());
            List<Entry> won = schedule.ask(timetable -> timetable.won(move))
                    .orElseThrow(() -> new KafkaException("another transaction has claimed one of the records"));
            Set<Long> offsets = won.stream().map(Entry::offset).collect(Collectors.toSet());
            deliver(
                    transaction,
                    cargo.deliveries.stream()
                            .filter(one -> offsets.contains(one.entry().offset()))
                            .toList());
            transaction.commitTransaction();
            return won;
        } catch (RuntimeException failure) {
            abort(transaction, failure);
            throw failure;
        }
    }

    private void deliver(Producer<byte[], byte[]> transaction, List<Cargo.Delivery> deliveries) {
        Queue<Map.Entry<Cargo.Delivery, Exception>> failures = new ConcurrentLinkedQueue<>();
        try {
            for (Cargo.Delivery delivery : deliveries) {
                var _ = transaction.send(delivery.record(), (_, failure) -> {
                    if (failure != null) {
                        failures.add(Map.entry(delivery, failure));
                    }
                });
            }
        } finally {
            transaction.flush();
            failures.forEach(failed -> holdIfRefused(failed.getKey(), failed.getValue()));
        }
    }

    /** The first failure of a transaction also fails its other records. Those are not held back. */
    private void holdIfRefused(Cargo.Delivery delivery, Exception failure) {
        if (failure instanceof RetriableException
                || failure instanceof InvalidRecordException
                || failure instanceof InvalidTimestampException
                || failure instanceof InvalidTopicException
                || failure instanceof PolicyViolationException
                || failure instanceof RecordTooLargeException
                || failure instanceof RecordBatchTooLargeException
                || failure instanceof UnsupportedCompressionTypeException
                || failure instanceof TopicAuthorizationException) {
            String why = "Partition " + delivery.record().topic() + "-"
                    + delivery.record().partition() + " has not taken the record: " + failure.getMessage();
            schedule.tell(timetable ->
                    timetable.hold(delivery.entry(), why, true, delivery.target(), System.currentTimeMillis()));
        }
    }

    /** A producer that cannot abort is replaced, and its successor ends the transaction. */
    private void abort(Producer<byte[], byte[]> transaction, RuntimeException cause) {
        try {
            transaction.abortTransaction();
        } catch (RuntimeException failure) {
            cause.addSuppressed(failure);
        } finally {
            close();
        }
    }

    /** Ends the producer, and with it a call that blocks. Thread-safe. */
    @Override
    public void close() {
        Producer<byte[], byte[]> current = producer;
        producer = null;
        if (current != null) {
            current.close(Duration.ZERO);
        }
    }
}
