package io.ottla.clients.read;

import io.ottla.clients.BrokerConnections;
import io.ottla.limits.records.BatchRecords;
import io.ottla.limits.records.RecordLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InterruptException;

/** The {@link RecordReader} of a cluster. */
public final class FetchingReader implements RecordReader {
    private static final long STEP_BYTES = 1 << 20;

    /** What a record takes on the heap beside its bytes. */
    private static final int RECORD_BYTES = 200;

    /** How soon a waiting poll retries a broker, or asks again for a large record. */
    private static final long TICK_MS = 50;

    private final BrokerConnections connections;
    private final Fetches fetches;
    private final AtomicBoolean woken = new AtomicBoolean();

    /** A reader that owns these connections. */
    public FetchingReader(BrokerConnections connections, Options options) {
        this.connections = connections;
        this.fetches = new Fetches(connections, options);
    }

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void seek(TopicPartition partition, long from, long until) {
        ReadPartition read = fetches.partitions.get(partition);
        if (read == null) {
            read = new ReadPartition(partition, from);
            fetches.partitions.put(partition, read);
            fetches.leaders.forgetMisses(partition.topic());
        } else if (read.position() != from) {
            fetches.drop(read);
            read.moveTo(from);
        }
        read.until = until;
    }

    @Override
    public void expect(String topic, Uuid id) {
        fetches.leaders.expect(topic, id);
    }

    @Override
    public void confirm(TopicPartition partition, int epoch) {
        fetches.drop(read(partition));
        read(partition).doubt(epoch);
    }

    @Override
    public int epoch(TopicPartition partition) {
        return read(partition).epoch();
    }

    @Override
    public Optional<Uuid> topicId(String topic) {
        return fetches.leaders.topicId(topic);
    }

    @Override
    public void remove(Collection<TopicPartition> partitions) {
        for (TopicPartition partition : List.copyOf(partitions)) {
            Optional.ofNullable(fetches.partitions.remove(partition)).ifPresent(fetches::drop);
        }
        fetches.leaders.expectOnly(fetches.partitions.keySet());
        if (fetches.partitions.isEmpty()) {
            var _ = fetches.takeFailure();
        }
    }

    @Override
    public Set<TopicPartition> partitions() {
        return Set.copyOf(fetches.partitions.keySet());
    }

    @Override
    public long position(TopicPartition partition) {
        return read(partition).position();
    }

    @Override
    public OptionalLong lag(TopicPartition partition) {
        ReadPartition read = read(partition);
        return read.end.isEmpty() ? read.end : OptionalLong.of(Math.max(0, read.end.getAsLong() - read.position()));
    }

    private ReadPartition read(TopicPartition partition) {
        return Objects.requireNonNull(fetches.partitions.get(partition), () -> partition + " is not being read");
    }

    @Override
    public List<ConsumerRecord<byte[], byte[]>> poll(Duration wait, LongPredicate admits) {
        long deadlineMs = nowMs() + wait.toMillis();
        for (long waitMs = 0; ; waitMs = Math.min(TICK_MS, deadlineMs - nowMs())) {
            if (Thread.interrupted()) {
                throw new InterruptException(new InterruptedException());
            }
            if (fetches.arrived.isEmpty() || waitMs > 0) {
                fetches.drive(nowMs());
                connections.poll(Math.max(0, waitMs));
            }
            fetches.takeFailure().ifPresent(failure -> {
                throw failure;
            });
            List<ConsumerRecord<byte[], byte[]>> records = step(admits);
            boolean hasNews = fetches.hasNews;
            fetches.hasNews = false;
            if (woken.getAndSet(false) || !records.isEmpty() || hasNews || nowMs() >= deadlineMs) {
                return records;
            }
        }
    }

    private List<ConsumerRecord<byte[], byte[]>> step(LongPredicate admits) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        boolean hasEndedFetch = false;
        for (long room = STEP_BYTES; room > 0 && !fetches.arrived.isEmpty(); ) {
            ReadPartition partition = fetches.arrived.element();
            try {
                room = give(partition, room, records, admits);
            } catch (KafkaException damaged) {
                fetches.drop(partition);
                partition.dueMs = nowMs() + Leaders.RETRY_MS;
                fetches.fail(new KafkaException(
                        "Cannot read " + partition.id + " at offset " + partition.position() + ": "
                                + damaged.getMessage(),
                        damaged));
                return records;
            }
            hasEndedFetch |= partition.fetched == null;
        }
        if (hasEndedFetch) {
            // The next fetch runs while the caller works on these records.
            fetches.drive(nowMs());
            connections.poll(0);
        }
        return records;
    }

    /** Adds the partition's records while they fit. Returns the room that is left; none if a large record is next or last. */
    private long give(
            ReadPartition partition, long room, List<ConsumerRecord<byte[], byte[]>> records, LongPredicate admits) {
        FetchedBatches batches = Objects.requireNonNull(partition.fetched);
        long left = room;
        while (left > 0) {
            BatchRecords next = batches.peek();
            if (next == null || next.offset() >= partition.until) {
                batches.passTo(next == null ? 0 : partition.until);
                fetches.hasNews |= partition.follow(batches);
                fetches.drop(partition);
                return left;
            }
            long bytes = next.bytesToRead();
            boolean large = bytes > RecordLimit.LARGE_BYTES;
            if (large && !(records.isEmpty() && admits.test(bytes))) {
                return 0;
            }
            ConsumerRecord<byte[], byte[]> record = next.read(Optional.empty());
            records.add(record);
            batches.passTo(record.offset() + 1);
            partition.follow(batches);
            left -= large
                    ? left
                    : RECORD_BYTES
                            + bytes
                            + (long) RecordLimit.HEADER_BYTES * record.headers().toArray().length;
        }
        return 0;
    }

    @Override
    public void onMove(ObjLongConsumer<TopicPartition> listener) {
        fetches.moved = listener;
    }

    @Override
    public boolean isMissing(String topic) {
        return fetches.leaders.isMissing(topic);
    }

    @Override
    public int partitionCount(String topic) {
        return fetches.leaders.partitionCount(topic, nowMs());
    }

    @Override
    public boolean isThrottled() {
        return fetches.isThrottled(nowMs());
    }

    @Override
    public long heldBytes() {
        return fetches.arrived.stream()
                .mapToLong(partition -> Objects.requireNonNull(partition.fetched).bytes)
                .sum();
    }

    @Override
    public void wakeup() {
        woken.set(true);
        connections.wakeup();
    }

    @Override
    public void close() {
        remove(partitions());
        connections.close();
    }
}
