package io.ottla.http.rest.stream;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a reader whose polls fail at once from occupying a core and from flooding the log. Used by one thread. */
final class PollFailures {
    private static final Logger log = LoggerFactory.getLogger(PollFailures.class);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

    private long nextWarningNanos = System.nanoTime();

    /** Warns, unless it has done so within a minute, and waits before the next poll. */
    void pauseAfter(KafkaException failure, Set<TopicPartition> partitions) {
        long now = System.nanoTime();
        if (now - nextWarningNanos >= 0) {
            nextWarningNanos = now + WARNING_INTERVAL.toNanos();
            log.warn("cannot read {} for streams; retrying", partitions, failure);
        }
        LockSupport.parkNanos(PAUSE.toNanos());
    }
}
