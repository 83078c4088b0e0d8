package io.ottla.mirror.link.watch;

import io.ottla.clients.ClusterClients;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.web.Json;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Reads the records of one cluster for a {@link SourceTail}, one range at a time. It connects at the first use. Blocks. */
final class TailReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(50);

    private final ClusterClients clients;
    private final IsolationLevel isolation;
    private final Duration timeout;
    private @Nullable Consumer<byte[], byte[]> consumer;

    TailReader(ClusterClients clients, IsolationLevel isolation, Duration timeout) {
        this.clients = clients;
        this.isolation = isolation;
        this.timeout = timeout;
    }

    /** The records before {@code end}, from the first one with at least this time. */
    Iterator<SourceTail.Entry> since(TopicPartition partition, long timeMs, long end) {
        OffsetAndTimestamp first = end <= 0
                ? null
                : consumer().offsetsForTimes(Map.of(partition, timeMs), timeout).get(partition);
        return first == null ? Collections.emptyIterator() : between(partition, first.offset(), end);
    }

    Iterator<SourceTail.Entry> between(TopicPartition partition, long from, long end) {
        if (from >= end) {
            return Collections.emptyIterator();
        }
        Consumer<byte[], byte[]> reading = consumer();
        reading.assign(List.of(partition));
        reading.seek(partition, from);
        return new Iterator<>() {
            private Iterator<SourceTail.Entry> polled = Collections.emptyIterator();
            private long position = from;

            @Override
            public boolean hasNext() {
                long movedNanos = System.nanoTime();
                while (!polled.hasNext() && position < end) {
                    polled = reading.poll(POLL).records(partition).stream()
                            .filter(record -> record.offset() < end && !changesNothing(record))
                            .map(TailReader::entry)
                            .toList()
                            .iterator();
                    long reached = reading.position(partition, timeout);
                    if (reached > position) {
                        position = reached;
                        movedNanos = System.nanoTime();
                    } else if (System.nanoTime() - movedNanos > timeout.toNanos()) {
                        throw new TimeoutException("cannot read " + partition + " from offset " + position);
                    }
                }
                return polled.hasNext();
            }

            @Override
            public SourceTail.Entry next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return polled.next();
            }
        };
    }

    /** A registry writes such a record whenever it elects a leader. */
    private static boolean changesNothing(ConsumerRecord<byte[], byte[]> record) {
        return record.topic().equals(LinkSettings.SCHEMAS)
                && Optional.ofNullable(record.key())
                        .flatMap(Json::parse)
                        .filter(key -> key.path("keytype").asText().equals("NOOP"))
                        .isPresent();
    }

    private static SourceTail.Entry entry(ConsumerRecord<byte[], byte[]> record) {
        return new SourceTail.Entry(
                record.offset(),
                record.timestamp(),
                record.timestampType() == TimestampType.LOG_APPEND_TIME,
                (hash(record.key()) << Integer.SIZE) | hash(record.value()));
    }

    private static long hash(byte @Nullable [] bytes) {
        return bytes == null ? 0 : Integer.toUnsignedLong(Utils.murmur2(bytes));
    }

    private Consumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            consumer = clients.consumer(
                    "ottla-link-watch",
                    Map.of(
                            "isolation.level",
                            isolation.toString(),
                            "auto.offset.reset",
                            "earliest",
                            "allow.auto.create.topics",
                            false,
                            "fetch.max.wait.ms",
                            10));
        }
        return consumer;
    }

    @Override
    public void close() {
        if (consumer != null) {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }
}
