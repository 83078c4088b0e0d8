package io.ottla.mirror.link.watch;

import io.ottla.clients.ClusterClients;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.web.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Looks for committed records in the source's partitions, one range at a time. It connects at the first use. Blocks. */
final class CommittedSearch implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(50);

    private final ClusterClients clients;
    private final Duration timeout;
    private @Nullable Consumer<byte[], byte[]> consumer;

    CommittedSearch(ClusterClients clients, Duration timeout) {
        this.clients = clients;
        this.timeout = timeout;
    }

    /**
     * How far a source partition is known to have nothing that is missing here (safety rule L17).
     *
     * @param missing whether a record is at that offset
     */
    record Checked(long offset, boolean missing) {}

    /** Reads up to the first record, the end, or until there is no more time. */
    Checked firstRecord(TopicPartition partition, long from, long end, BooleanSupplier mayGoOn) {
        Consumer<byte[], byte[]> reading = consumer();
        reading.assign(List.of(partition));
        reading.seek(partition, from);
        long position = from;
        long movedNanos = System.nanoTime();
        while (position < end && (position == from || mayGoOn.getAsBoolean())) {
            for (ConsumerRecord<byte[], byte[]> record : reading.poll(POLL)) {
                if (!changesNothing(record)) {
                    return new Checked(record.offset(), true);
                }
            }
            long reached = reading.position(partition, timeout);
            if (reached > position) {
                position = reached;
                movedNanos = System.nanoTime();
            } else if (System.nanoTime() - movedNanos > timeout.toNanos()) {
                throw new TimeoutException("cannot read " + partition + " from offset " + position);
            }
        }
        return new Checked(position, false);
    }

    /** A registry writes such a record whenever it elects a leader. */
    private static boolean changesNothing(ConsumerRecord<byte[], byte[]> record) {
        return record.topic().equals(LinkSettings.SCHEMAS)
                && Optional.ofNullable(record.key())
                        .flatMap(Json::parse)
                        .filter(key -> key.path("keytype").asText().equals("NOOP"))
                        .isPresent();
    }

    private Consumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            consumer = clients.consumer(
                    "ottla-link-watch",
                    Map.of(
                            "isolation.level",
                            "read_committed",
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
