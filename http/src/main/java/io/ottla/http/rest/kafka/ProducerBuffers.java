package io.ottla.http.rest.kafka;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.WorkMeters;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Metric;

/**
 * The heap that the users' producers hold together (safety rule X1). A producer takes a whole batch for each partition that it writes to,
 * and keeps it for reuse. Once the limit is reached, one that has its share sends what it holds before it takes more. Thread-safe.
 */
public final class ProducerBuffers {
    private final WorkMeters.Meter<?> meter;
    private final long shareBytes;
    private final AtomicLong total = new AtomicLong();

    /** So many producers may each take their share on top of the limit. */
    public ProducerBuffers(long limitBytes, int producers) {
        this.meter =
                HeapAccount.OF_PROCESS.work().meter(HeapShare.PRODUCER_BUFFERS, limitBytes, total, AtomicLong::get);
        this.shareBytes = limitBytes / producers;
    }

    /** Whether the limit is reached. */
    public boolean isFull() {
        return !meter.allows(total.get() + 1);
    }

    /** Counts the buffers of one producer, whose {@code buffer.memory} is {@code bytes}. */
    Of of(Producer<?, ?> producer, long bytes) {
        return new Of(producer, bytes);
    }

    final class Of {
        private final Producer<?, ?> producer;
        private final long bytes;
        private final Metric available;
        private final AtomicLong held = new AtomicLong();

        private Of(Producer<?, ?> producer, long bytes) {
            this.producer = producer;
            this.bytes = bytes;
            this.available = producer.metrics().values().stream()
                    .filter(metric -> metric.metricName().name().equals("buffer-available-bytes"))
                    .findFirst()
                    .orElseThrow();
        }

        /** Comes before each send, and may block like one. */
        void makeRoom() {
            if (wouldGrowBeyondShare() && isFull()) {
                producer.flush();
            }
        }

        private boolean wouldGrowBeyondShare() {
            long used = bytes - ((Number) available.metricValue()).longValue();
            long before = used > held.get() ? held.getAndAccumulate(used, Math::max) : held.get();
            if (used > before) {
                total.addAndGet(used - before);
            }
            return used >= before && used >= shareBytes;
        }

        void release() {
            total.addAndGet(-held.getAndSet(0));
        }
    }
}
