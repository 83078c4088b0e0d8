package io.ottla.streams.runtime.restore;

import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Interval;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The committed offsets of inputs that serve as changelogs. A standby must stop there, because later records are unprocessed. */
final class StandbyLimits {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyLimits.class);
    private static final long REFRESH_MS = 1000;

    private final Instance app;
    private final Interval refresh;
    private @Nullable Future<Map<TopicPartition, Long>> request;
    private @Nullable Map<TopicPartition, Long> committed;

    StandbyLimits(Instance app) {
        this.app = app;
        refresh = new Interval(app.time(), REFRESH_MS);
    }

    /** Sends a request or takes its answer, without waiting. */
    void update() {
        Future<Map<TopicPartition, Long>> pending = request;
        if (pending == null && refresh.due()) {
            request = app.brokers().committedOffsets(new ListConsumerGroupOffsetsOptions());
        } else if (pending != null && pending.isDone()) {
            request = null;
            try {
                committed = Brokers.await(pending);
            } catch (RetriableException e) {
                LOG.warn("Standbys wait for the committed offsets: {}", e.getMessage());
            }
        }
    }

    long limit(TopicPartition input) {
        return committed == null ? 0 : committed.getOrDefault(input, 0L);
    }

    long lag(TopicPartition input, long position) {
        return committed == null ? LocalTask.UNKNOWN_LAG : Math.max(0, limit(input) - position);
    }
}
