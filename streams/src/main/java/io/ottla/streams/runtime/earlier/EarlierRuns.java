package io.ottla.streams.runtime.earlier;

import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.TopicLookup;
import io.ottla.streams.runtime.restore.StateDirectory;
import io.ottla.streams.task.OffsetMetadata;
import io.ottla.streams.topology.Layout;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.streams.errors.StreamsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes an instance place its keys and lay out its topology as the application did before, because its state is only
 * found that way. An instance that finds no evidence does not guess. Thread-safe.
 */
public final class EarlierRuns {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierRuns.class);

    /** Longer than the default session timeout, after which a rebalance ends without a dead member. */
    private static final long REBALANCE_MS = 15_000;

    private final Instance app;
    private final StateDirectory directory;
    private boolean layoutKnown;

    /** Asks the cluster only about what matters for the topology and is not configured. */
    public EarlierRuns(Instance app, StateDirectory directory) {
        this.app = app;
        this.directory = directory;
        layoutKnown =
                !app.plan().layoutsDiffer() || Layout.configured(app.config()).isPresent();
    }

    /** Call before a thread joins its group. The first call may wait for the brokers. */
    public synchronized void findLayout() {
        if (layoutKnown) {
            return;
        }
        List<OffsetAndMetadata> commits = PastCommits.of(app);
        Layout found =
                named(commits).orElseGet(() -> commits.isEmpty() ? withoutCommits() : withUnmarkedCommits(commits));
        if (found == Layout.EARLIER) {
            LOG.warn(
                    "Application {} keeps the optimized topology of Ottla 0.1.0, because its state and its unread records fit that one."
                            + " Kafka Streams would not find that state. To change over, stop all instances and run 'ottla streams reset',"
                            + " or use a new application.id. topology.layout=0.1.0 keeps the topology without this warning",
                    app.settings().applicationId());
        }
        app.setPlan(app.plan().in(found));
        layoutKnown = true;
    }

    private static Optional<Layout> named(List<OffsetAndMetadata> commits) {
        return commits.stream()
                .flatMap(commit -> OffsetMetadata.marks(commit.metadata()).layout().stream())
                .reduce((first, second) -> first == second ? first : Layout.EARLIER);
    }

    /** Kafka Streams commits a leader epoch since 4.0. Its earlier commits look like those of Ottla 0.1.0. */
    private Layout withUnmarkedCommits(List<OffsetAndMetadata> commits) {
        if (commits.stream().anyMatch(commit -> commit.leaderEpoch().isPresent())) {
            return Layout.KAFKA;
        }
        if (directory.ranLast() || runsInGroup()) {
            return Layout.EARLIER;
        }
        // A wrong guess would leave the state of a processor in other partitions than its keys.
        throw new StreamsException(
                "The commits of " + app.settings().applicationId()
                        + " do not tell which library made them, and its topology depends on that."
                        + " Set topology.layout on all instances: kafka after Kafka Streams, 0.1.0 after that release of Ottla");
    }

    /** Whether instances of this engine are in a classic group, as in a rolling upgrade. It names no assignor while it rebalances. */
    private boolean runsInGroup() {
        try {
            ConsumerGroupDescription group = TopicLookup.untilFound(
                    app.time(),
                    REBALANCE_MS,
                    this::describeGroup,
                    found -> found.members().isEmpty()
                            || !found.partitionAssignor().isEmpty());
            return !group.members().isEmpty() && group.partitionAssignor().equals(Instance.ASSIGNOR);
        } catch (GroupIdNotFoundException streamsGroup) {
            return false;
        }
    }

    private ConsumerGroupDescription describeGroup() {
        String id = app.settings().applicationId();
        var groups = Brokers.await(
                app.brokers().admin().describeConsumerGroups(List.of(id)).all());
        return Objects.requireNonNull(groups.get(id));
    }

    private Layout withoutCommits() {
        Set<String> existing =
                app.brokers().partitionCounts(app.changelogTopics()).keySet();
        if (!existing.isEmpty()) {
            LOG.warn(
                    "Application {} has the changelogs {} but no commits yet, and gets the topology of Kafka Streams. If Ottla 0.1.0 wrote"
                            + " its state, stop it and set topology.layout=0.1.0",
                    app.settings().applicationId(),
                    existing);
        }
        return Layout.KAFKA;
    }

    /** Call before a task starts. The first call waits for the brokers if a sink depends on the placement. */
    public void findPlacement() {
        if (app.placement().isEmpty()) {
            synchronized (this) {
                app.setPlacement(app.placement().orElseGet(() -> WindowedKeys.find(app)));
            }
        }
    }
}
