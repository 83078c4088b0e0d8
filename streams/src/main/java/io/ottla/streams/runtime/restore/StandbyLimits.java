package io.ottla.streams.runtime.restore;

import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Interval;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The application's commits, as standbys need them. A standby of an input that serves as a changelog must stop at the
 * commit, because later records are unprocessed. One of a window store must keep the windows that were open at the commit.
 */
final class StandbyLimits {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyLimits.class);
    private static final long REFRESH_MS = 1000;

    private final Instance app;
    private final Interval refresh;
    private @Nullable Future<Map<TopicPartition, OffsetAndMetadata>> request;
    private @Nullable Map<TopicPartition, OffsetAndMetadata> commits;

    StandbyLimits(Instance app) {
        this.app = app;
        refresh = new Interval(app.time(), REFRESH_MS);
    }

    /** Sends a request or takes its answer, without waiting. Returns whether an answer has come. */
    boolean update() {
        Future<Map<TopicPartition, OffsetAndMetadata>> pending = request;
        if (pending == null && (commits == null || refresh.due())) {
            request = app.brokers().commits(new ListConsumerGroupOffsetsOptions());
        } else if (pending != null && pending.isDone()) {
            request = null;
            try {
                commits = Brokers.await(pending);
                return true;
            } catch (RetriableException e) {
                LOG.warn("Standbys wait for the committed offsets: {}", e.getMessage());
            }
        }
        return false;
    }

    /** Makes a new standby wait for an answer that is not older than itself. */
    void forget() {
        commits = null;
    }

    boolean known() {
        return commits != null;
    }

    /** The commits for the inputs of a task. */
    List<OffsetAndMetadata> commitsOf(LocalTask task) {
        return Objects.requireNonNull(commits).entrySet().stream()
                .filter(commit -> commit.getKey().partition() == task.id().partition()
                        && task.part().reads(commit.getKey().topic()))
                .map(Map.Entry::getValue)
                .toList();
    }

    long limit(TopicPartition input) {
        OffsetAndMetadata commit = commits == null ? null : commits.get(input);
        return commit == null ? 0 : commit.offset();
    }

    long lag(TopicPartition input, long position) {
        return commits == null ? LocalTask.UNKNOWN_LAG : Math.max(0, limit(input) - position);
    }
}
