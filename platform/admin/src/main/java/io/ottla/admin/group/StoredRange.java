package io.ottla.admin.group;

import io.ottla.clients.ClusterClients;
import io.ottla.clients.read.FetchingReader;
import io.ottla.clients.read.RecordReader;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** The records of a partition from one offset to just before another, which its log has reached. */
record StoredRange(TopicPartition partition, long from, long end) {
    private static final RecordReader.Options READING = new RecordReader.Options(
            IsolationLevel.READ_UNCOMMITTED, RecordReader.Reset.EARLIEST, 1 << 20, 1 << 20, 100);
    private static final Duration SILENCE = Duration.ofSeconds(20);

    static RecordReader reader(ClusterClients clients, String clientId) {
        return new FetchingReader(clients.connections(clientId), READING);
    }

    /** Visits them as long as the visitor returns true, and returns whether it always has. Blocks. */
    boolean visit(RecordReader reader, Predicate<ConsumerRecord<byte[], byte[]>> visitor) {
        reader.seek(partition, from, end);
        try {
            long movedNs = System.nanoTime();
            for (long position = reader.position(partition); position < end; position = reader.position(partition)) {
                if (!reader.poll(Duration.ofSeconds(1), _ -> true).stream().allMatch(visitor)) {
                    return false;
                }
                if (reader.position(partition) != position) {
                    movedNs = System.nanoTime();
                } else if (System.nanoTime() - movedNs > SILENCE.toNanos()) {
                    throw new TimeoutException("the records in " + partition + " cannot be read");
                }
            }
            return true;
        } finally {
            reader.remove(List.of(partition));
        }
    }
}
