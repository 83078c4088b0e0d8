package io.ottla.http.rest.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.junit.jupiter.api.Test;

class ProducerBuffersTest {
    private static final long MIB = 1 << 20;
    private static final long BATCH = 64 << 10;

    private final ProducerBuffers buffers = new ProducerBuffers(128 * MIB, 100);

    /** Each of its records begins a batch, and only a flush frees them. */
    private final class Wide extends MockProducer<byte[], byte[]> implements Metric {
        private final ProducerBuffers.Of held;
        private long used;
        private long most;
        private int flushes;

        Wide() {
            setMockMetrics(metricName(), this);
            held = buffers.of(this, KafkaClients.BUFFER_BYTES);
        }

        Wide write(int partitions) {
            for (int partition = 0; partition < partitions; partition++) {
                held.makeRoom();
                used += BATCH;
                most = Math.max(most, used);
            }
            used = 0;
            return this;
        }

        @Override
        public synchronized void flush() {
            flushes++;
            used = 0;
        }

        @Override
        public MetricName metricName() {
            return new MetricName("buffer-available-bytes", "producer-metrics", "", Map.of());
        }

        @Override
        public Object metricValue() {
            return (double) (KafkaClients.BUFFER_BYTES - used);
        }
    }

    @Test
    void aHundredUsersOfAWideTopicHoldLittleMoreThanTwiceTheLimit() {
        List<Wide> users =
                Stream.generate(() -> new Wide().write(300)).limit(100).toList();

        assertThat(users.stream().mapToLong(user -> user.most).sum()).isLessThan(260 * MIB);
        assertThat(users.get(0).flushes).isZero();
        assertThat(new Wide().write(10).flushes)
                .as("flushes of a user within the share")
                .isZero();
    }

    @Test
    void closedProducersMakeRoom() {
        List<Wide> users =
                Stream.generate(() -> new Wide().write(300)).limit(10).toList();
        assertThat(buffers.isFull()).isTrue();

        users.forEach(user -> user.held.release());

        assertThat(new Wide().write(300).flushes).isZero();
    }
}
