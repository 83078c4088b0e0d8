package io.ottla.streams.simulation;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A producer whose records linger for a while. Its public methods are those of {@link Producer} that the engine calls. */
final class SimulatedProducer {
    private record Waiting(ProducerRecord<byte[], byte[]> record, Callback callback) {}

    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private final SimulatedLog log;
    private final Coordinator group;
    private final Random random;
    private final @Nullable String transactionalId;
    private final BooleanSupplier alive;
    private SimulatedLog.@Nullable Transaction transaction;

    SimulatedProducer(
            SimulatedLog log, Coordinator group, Random random, Map<String, Object> settings, BooleanSupplier alive) {
        this.log = log;
        this.group = group;
        this.random = random;
        this.alive = alive;
        transactionalId = (String) settings.get("transactional.id");
    }

    public void initTransactions() {
        log.requireBroker();
        Optional.ofNullable(log.producers.put(transactionalId, this)).ifPresent(SimulatedProducer::abort);
    }

    private void abort() {
        if (transaction != null) {
            log.end(transaction, false);
        }
    }

    public void beginTransaction() {
        transaction = log.begin();
    }

    private boolean fenced() {
        return transaction != null && (transaction.aborted || log.producers.get(transactionalId) != this);
    }

    private void requireTransaction() {
        log.requireBroker();
        if (fenced()) {
            throw new ProducerFencedException("The transaction was aborted");
        }
    }

    public List<PartitionInfo> partitionsFor(String topic) {
        return log.describe(topic);
    }

    public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback callback) {
        waiting.add(new Waiting(record, callback));
        if (!log.absent && random.nextInt(4) == 0) {
            flush();
        }
        return new CompletableFuture<>();
    }

    public void flush() {
        for (Waiting next = waiting.poll(); next != null; next = waiting.poll()) {
            if (log.absent) {
                next.callback().onCompletion(null, new TimeoutException("The record has expired"));
            } else if (fenced()) {
                next.callback().onCompletion(null, new InvalidProducerEpochException("The transaction was aborted"));
            } else {
                next.callback().onCompletion(log.append(next.record(), transaction), null);
            }
        }
    }

    public void sendOffsetsToTransaction(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata member) {
        requireTransaction();
        group.requireCurrent(member.memberId(), member.generationId());
        transaction.offsets.putAll(offsets);
    }

    public void commitTransaction() {
        requireTransaction();
        log.end(transaction, true);
        transaction = null;
    }

    public void close(Duration timeout) {
        if (alive.getAsBoolean() && !log.absent) {
            flush();
            abort();
        }
    }

    public Map<MetricName, Metric> metrics() {
        return Map.of();
    }
}
